import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import { streams } from './streams.ts';

/** The initial state: the ID of a stream in `streams.ts`, the number of completed requests, and the capacity. */
export interface Start {
  stream?: string;
  at?: number;
  capacity?: number;
}

/** The state of the controls. Any change replays all requests. */
export interface FigureModel {
  stream: ReadonlySignal<string>;
  keys: ReadonlySignal<readonly string[]>;
  /** The number of completed requests. */
  position: ReadonlySignal<number>;
  capacity: ReadonlySignal<number>;
  /** The completed requests. */
  requested: ReadonlySignal<readonly string[]>;
  /** Runs the next request. Returns whether any remain. */
  step(): boolean;
  /** Inserts a request for `key` at the current position and runs it. */
  request(key: string): void;
  restart(): void;
  /** Shows the cache after this many requests. */
  goTo(position: number): void;
  selectStream(stream: string): void;
  resize(capacity: number): void;
}

const streamKeys = (id: string): readonly string[] => streams.find((stream) => stream.id === id)?.keys ?? [];

export function createModel({
  stream: id = 'sets',
  at = 0,
  capacity: initialCapacity = 5,
}: Start): FigureModel {
  const stream = signal(id);
  const keys = signal(streamKeys(id));
  const position = signal(Math.min(at, keys.value.length));
  const capacity = signal(initialCapacity);
  const restart = () =>
    batch(() => {
      keys.value = streamKeys(stream.value);
      position.value = 0;
    });
  return {
    stream,
    keys,
    position,
    capacity,
    requested: computed(() => keys.value.slice(0, position.value)),
    step() {
      if (position.value < keys.value.length) position.value += 1;
      return position.value < keys.value.length;
    },
    request: (key) =>
      batch(() => {
        keys.value = keys.value.toSpliced(position.value, 0, key);
        position.value += 1;
      }),
    restart,
    goTo: (next) => {
      position.value = next;
    },
    selectStream: (next) =>
      batch(() => {
        stream.value = next;
        restart();
      }),
    resize: (next) => {
      capacity.value = next;
    },
  };
}
