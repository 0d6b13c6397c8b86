/** A character with a permanent ID, attached before or after its parent. */
interface Item {
  readonly id: string;
  readonly parent: string;
  readonly side: 'before' | 'after';
  /** Null for a tombstone, which keeps only its position. */
  readonly char: string | null;
}

export type TextState = Item[];

/** An item with its left and right children. */
interface Node extends Item {
  char: string | null;
  readonly before: Node[];
  readonly after: Node[];
}

const toNode = (item: Item): Node => ({ ...item, before: [], after: [] });

const checkRange = (value: number, max: number): void => {
  if (Number.isInteger(value) && value >= 0 && value <= max) return;
  throw new RangeError(`expected an integer from 0 to ${max}, not ${value}`);
};

/**
 * The Fugue list CRDT, by Weidner and Kleppmann: the text is the in-order traversal of a tree. A run typed at
 * one position forms a subtree, so concurrent runs cannot interleave.
 */
export class SharedText {
  readonly #replica: string;
  /** A sentinel for the start of the text. */
  readonly #root = toNode({ id: '', parent: '', side: 'after', char: null });
  readonly #nodes = new Map<string, Node>();

  constructor(replica: string) {
    this.#replica = replica;
  }

  insert(at: number, text: string): void {
    const all = this.#traverse();
    const visible = all.filter(({ char }) => char !== null);
    checkRange(at, visible.length);
    const left = visible[at - 1] ?? this.#root;
    const next = all[all.indexOf(left) + 1];
    // If the left neighbour has a right child, the next node has no left child.
    let [parent, side]: [Node, Item['side']] =
      next && left.after.length > 0 ? [next, 'before'] : [left, 'after'];
    for (const char of text) {
      // The number of nodes only grows, so a replica never reuses an ID.
      parent = this.#attach({ id: `${this.#nodes.size} ${this.#replica}`, parent: parent.id, side, char });
      side = 'after';
    }
  }

  delete(at: number, count: number): void {
    const visible = this.#traverse().filter(({ char }) => char !== null);
    checkRange(at, visible.length);
    checkRange(count, visible.length - at);
    for (const node of visible.slice(at, at + count)) node.char = null;
  }

  toString(): string {
    return this.#traverse()
      .map(({ char }) => char ?? '')
      .join('');
  }

  state(): TextState {
    return [...this.#nodes.values()].map(({ id, parent, side, char }) => ({ id, parent, side, char }));
  }

  merge(state: TextState): void {
    for (const item of state) {
      const known = this.#nodes.get(item.id) ?? this.#attach(item);
      if (item.char === null) known.char = null;
    }
  }

  /** Attaches an item to its parent, which comes earlier in every state. */
  #attach(item: Item): Node {
    const node = toNode(item);
    this.#nodes.set(node.id, node);
    const siblings = (this.#nodes.get(node.parent) ?? this.#root)[node.side];
    siblings.push(node);
    siblings.sort((a, b) => (a.id < b.id ? -1 : 1));
    return node;
  }

  /** All nodes in order, including tombstones. Iterative, because a long paste would overflow the call stack. */
  #traverse(): Node[] {
    const items: Node[] = [];
    // A node is popped twice: first to push its children around it, and then, expanded, to be output.
    const stack = [{ node: this.#root, isExpanded: false }];
    const unexpanded = (nodes: readonly Node[]) => nodes.map((node) => ({ node, isExpanded: false }));
    for (let item = stack.pop(); item; item = stack.pop()) {
      const { node, isExpanded } = item;
      if (isExpanded) items.push(node);
      else stack.push(...unexpanded(node.after), { node, isExpanded: true }, ...unexpanded(node.before));
    }
    return items;
  }
}
