import type { ComponentState, Contents, Instance } from '../../engine/core/state.ts';
import type { ComponentOf } from '../../model/components.ts';
import type { Trail } from '../trail.ts';
import { hashText, type Sized } from '../values.ts';

export interface Entry extends Sized {
  expiresAt: number;
  writer: readonly Trail[];
}

/** The entries of a cache component. */
export class CacheNodes implements Contents {
  readonly component: ComponentState;
  /** In the order of use, the oldest first. */
  readonly #nodes: Map<string, Entry>[];

  constructor(component: ComponentState) {
    this.component = component;
    this.#nodes = component.instances.map(() => new Map());
  }

  crashed({ index }: Instance): void {
    this.#nodes[index]?.clear();
  }

  nodeOf(key: string): number {
    return hashText(key) % this.#nodes.length;
  }

  get(key: string, now: number): Entry | undefined {
    const entry = this.#nodes[this.nodeOf(key)]?.get(key);
    const live = entry && entry.expiresAt > now ? entry : undefined;
    if (entry) this.set(key, live);
    return live;
  }

  set(key: string, entry: Entry | undefined): void {
    const node = this.#nodes[this.nodeOf(key)] as Map<string, Entry>;
    node.delete(key);
    if (entry) node.set(key, entry);
    if (node.size > (this.component.config as ComponentOf<'cache'>).entries)
      node.delete(node.keys().next().value as string);
  }
}
