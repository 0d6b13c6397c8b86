import { hash32 } from './hash';

/** The hash of each child; in a leaf, of each key and its version. */
export type TreeNode = Record<string, number>;

const DEPTH = 3;
const BITS_PER_LEVEL = 4;
const FANOUT = 2 ** BITS_PER_LEVEL;

export class Tree {
  readonly #nodes = new Map<string, TreeNode>();

  set(key: string, version: string): void {
    const path = Array.from(
      { length: DEPTH },
      (_, level) => (hash32(key) >>> (level * BITS_PER_LEVEL)) % FANOUT,
    );
    const delta = hash32(key + version) ^ (this.node(path)[key] ?? 0);
    for (const [level, name] of [...path, key].entries()) {
      const node = this.node(path.slice(0, level));
      this.#nodes.set(path.slice(0, level).join(), { ...node, [name]: (node[name] ?? 0) ^ delta });
    }
  }

  node(path: readonly number[]): TreeNode {
    return this.#nodes.get(path.join()) ?? {};
  }

  compare(path: readonly number[], theirs: TreeNode): { keys: string[]; paths: number[][] } {
    const ours = this.node(path);
    const names = Object.keys({ ...ours, ...theirs }).filter((name) => ours[name] !== theirs[name]);
    return path.length === DEPTH
      ? { keys: names, paths: [] }
      : { keys: [], paths: names.map((name) => [...path, Number(name)]) };
  }
}

export function difference(tree: Tree, ask: (path: readonly number[]) => TreeNode): string[] {
  const descend = (path: readonly number[]): string[] => {
    const { keys, paths } = tree.compare(path, ask(path));
    return [...keys, ...paths.flatMap(descend)];
  };
  return descend([]);
}
