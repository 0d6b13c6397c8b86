import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import { membersAfter, type Change, type Input } from './trace.ts';

/** The initial state: node names (one letter each), virtual nodes per node, and the number of keys. */
export interface Start {
  nodes?: string;
  vnodes?: number;
  keys?: number;
}

const NODE_NAMES = [...'ABCDEFGH'];

/** The state of the controls. Any change replays the scene from the start. */
export interface FigureModel {
  input: ReadonlySignal<Input>;
  /** The name of the next node to join; undefined when all names are in use. */
  nextNode: ReadonlySignal<string | undefined>;
  canUndo: ReadonlySignal<boolean>;
  join(): void;
  leave(node: string): void;
  setWeight(node: string, weight: number): void;
  undo(): void;
  restart(): void;
  setVnodes(vnodes: number): void;
  setKeys(keys: number): void;
  setBounded(bounded: boolean): void;
}

const addNode = (node: string, weight = 1): Change => ({ act: 'add', node, weight });

export function createModel({ nodes = 'ABCD', vnodes = 1, keys = 1000 }: Start): FigureModel {
  const initialChanges = [...nodes].map((node) => addNode(node));
  const changes = signal<readonly Change[]>(initialChanges);
  const vnodeCount = signal(vnodes);
  const keyCount = signal(keys);
  const bounded = signal(false);
  const pushChange = (change: Change) => {
    changes.value = [...changes.value, change];
  };
  const nextNode = computed(() => {
    const members = membersAfter(changes.value).map(({ node }) => node);
    return NODE_NAMES.find((name) => !members.includes(name));
  });
  return {
    input: computed(() => ({
      vnodes: vnodeCount.value,
      keys: keyCount.value,
      changes: changes.value,
      ...(bounded.value && { placedAfter: initialChanges.length - 1 }),
    })),
    nextNode,
    canUndo: computed(() => changes.value.length > initialChanges.length),
    join: () => nextNode.value !== undefined && pushChange(addNode(nextNode.value)),
    leave: (node) => pushChange({ act: 'remove', node }),
    setWeight: (node, weight) => pushChange(addNode(node, weight)),
    undo: () => {
      changes.value = changes.value.slice(0, Math.max(initialChanges.length, changes.value.length - 1));
    },
    restart: () =>
      batch(() => {
        changes.value = initialChanges;
        vnodeCount.value = vnodes;
        keyCount.value = keys;
        bounded.value = false;
      }),
    setVnodes: (value) => {
      vnodeCount.value = value;
    },
    setKeys: (value) => {
      keyCount.value = value;
    },
    setBounded: (value) => {
      bounded.value = value;
    },
  };
}
