import type { TreeNode } from './tree';
import type { Copy } from './versions';

/** A write that `replica` has missed. */
export interface Hint {
  readonly replica: string;
  readonly key: string;
  readonly copy: Copy;
}

/** `id` is the client's request ID. */
export type Message =
  | { type: 'write'; id: number; key: string; copy: Copy }
  | { type: 'read'; id: number; key: string }
  /** The response to a write or read: what the replica now has on disk. */
  | { type: 'answer'; id: number; copy: Copy }
  /** A copy for a stale replica, from read repair or anti-entropy. */
  | { type: 'repair'; key: string; copy: Copy }
  /** From the coordinator to the fallback node. */
  | { type: 'hint'; hint: Hint }
  /** From the fallback node to the replica that missed the write. */
  | { type: 'handoff'; hint: Hint }
  | { type: 'handoff-ack'; hint: Hint }
  /** One node of the sender's Merkle tree. */
  | { type: 'compare'; path: readonly number[]; node: TreeNode };
