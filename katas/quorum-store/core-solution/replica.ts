import type { Env } from 'lockstep/kit';
import { Tree, type TreeNode } from './tree';
import { TIMEOUT_MS, type Options, type Request } from './types';

type VersionVector = Record<string, number>;

interface Sibling {
  node: string;
  count: number;
  value: string;
}

interface Copy {
  seen: VersionVector;
  siblings: Sibling[];
}

interface Hint {
  replica: string;
  key: string;
  copy: Copy;
}

const EMPTY: Copy = { seen: {}, siblings: [] };

const dotOf = ({ node, count }: Sibling): string => `${node}:${count}`;
const covers = ({ seen }: Copy, { node, count }: Sibling): boolean => count <= (seen[node] ?? 0);
const valuesOf = ({ siblings }: Copy): string[] => siblings.map(({ value }) => value);
const versionOf = ({ seen, siblings }: Copy): string =>
  JSON.stringify([Object.entries(seen).sort(), siblings.map(dotOf).sort()]);

/** Whether enough replicas have responded for the request to succeed. */
function hasQuorum({ isRead, responses }: Pending, { r, w }: Options): boolean {
  return responses.size >= (isRead ? r : w);
}

function merge(ours: Copy, theirs: Copy): Copy {
  const seen = { ...ours.seen };
  for (const [node, count] of Object.entries(theirs.seen)) seen[node] = Math.max(count, seen[node] ?? 0);
  const dots = theirs.siblings.map(dotOf);
  const kept = ours.siblings.filter((sibling) => dots.includes(dotOf(sibling)) || !covers(theirs, sibling));
  return { seen, siblings: [...kept, ...theirs.siblings.filter((sibling) => !covers(ours, sibling))] };
}

function applyWrite(copy: Copy, request: Exclude<Request<VersionVector>, { op: 'get' }>, node: string): Copy {
  const { seen, siblings } = merge(copy, { seen: request.context ?? {}, siblings: [] });
  if (request.op === 'delete') return { seen, siblings };
  const count = (seen[node] ?? 0) + 1;
  return { seen: { ...seen, [node]: count }, siblings: [...siblings, { node, count, value: request.value }] };
}

/** `id` is the client's request ID. */
export type Message =
  | { type: 'write'; id: number; key: string; copy: Copy }
  | { type: 'read'; id: number; key: string }
  | { type: 'answer'; id: number; copy: Copy }
  | { type: 'repair'; key: string; copy: Copy }
  | { type: 'hint' | 'handoff' | 'handoff-ack'; hint: Hint }
  | { type: 'compare'; path: number[]; node: TreeNode };

/** A request that this node coordinates. It is kept until its timeout. */
interface Pending {
  key: string;
  isRead: boolean;
  responses: Map<string, Copy>;
}

/** One node of the store. After a crash it is a new object, and only `env.storage` survives. */
export class Replica {
  readonly #env: Env;
  readonly #options: Options;
  readonly #pending = new Map<number, Pending>();
  readonly #trees: Map<string, Tree>;

  constructor(env: Env, options: Options) {
    this.#env = env;
    this.#options = options;
    this.#trees = new Map(env.peers.map((peer) => [peer, new Tree()]));
  }

  start(): void {
    for (const key of this.#keys) this.#updateTrees(key);
    this.timer('handoff');
    this.timer('compare');
  }

  /** Coordinates a client's request. */
  request(request: Request<VersionVector>, id: number): void {
    const { key } = request;
    const replicas = this.#options.ring.getN(key, this.#options.n);
    if (!replicas.includes(this.#env.id)) return this.#env.reply(id, { ok: false });
    const isRead = request.op === 'get';
    const copy = isRead
      ? this.#load(key)
      : this.#store(key, applyWrite(this.#load(key), request, this.#env.id));
    const message: Message = isRead ? { type: 'read', id, key } : { type: 'write', id, key, copy };
    for (const replica of replicas) if (replica !== this.#env.id) this.#send(replica, message);
    this.#pending.set(id, { key, isRead, responses: new Map() });
    this.#env.setTimer(String(id), TIMEOUT_MS);
    this.#onResponse(this.#env.id, id, copy);
  }

  /** Handles a message from another node. */
  receive(from: string, message: Message): void {
    switch (message.type) {
      case 'write':
        return this.#send(from, {
          type: 'answer',
          id: message.id,
          copy: this.#store(message.key, message.copy),
        });
      case 'read':
        return this.#send(from, { type: 'answer', id: message.id, copy: this.#load(message.key) });
      case 'answer':
        return this.#onResponse(from, message.id, message.copy);
      case 'repair':
        return void this.#store(message.key, message.copy);
      case 'hint':
        return this.#save('hints', [...this.#hints, message.hint]);
      case 'handoff':
        this.#store(message.hint.key, message.hint.copy);
        return this.#send(from, { type: 'handoff-ack', hint: message.hint });
      case 'handoff-ack':
        return this.#save(
          'hints',
          this.#hints.filter((hint) => JSON.stringify(hint) !== JSON.stringify(message.hint)),
        );
      case 'compare':
        return this.#compare(from, message.path, message.node);
    }
  }

  timer(name: string): void {
    const { handoffMs, compareMs } = this.#options;
    if (name === 'handoff' && handoffMs) {
      for (const hint of this.#hints) this.#send(hint.replica, { type: 'handoff', hint });
      this.#env.setTimer(name, handoffMs);
    } else if (name === 'compare' && compareMs) {
      for (const [peer, tree] of this.#trees)
        this.#send(peer, { type: 'compare', path: [], node: tree.node([]) });
      this.#env.setTimer(name, compareMs);
    } else this.#onTimeout(Number(name));
  }

  #onTimeout(id: number): void {
    const pending = this.#pending.get(id);
    if (!pending) return;
    this.#pending.delete(id);
    if (!hasQuorum(pending, this.#options)) this.#env.reply(id, { ok: false });
    const { key, isRead, responses } = pending;
    const { ring, n, handoffMs } = this.#options;
    const copy = [...responses.values()].reduce(merge);
    const fallback = ring.getN(key, n + 1)[n] ?? this.#env.id;
    for (const replica of ring.getN(key, n)) {
      if (isRead && responses.has(replica)) this.#send(replica, { type: 'repair', key, copy });
      if (!isRead && handoffMs && !responses.has(replica))
        this.#send(fallback, { type: 'hint', hint: { replica, key, copy } });
    }
  }

  /** The values that this node stores for `key`. */
  stored(key: string): string[] {
    return valuesOf(this.#load(key));
  }

  /** The replicas for which this node holds a hint for `key`. */
  hinted(key: string): string[] {
    return [...new Set(this.#hints.filter((hint) => hint.key === key).map(({ replica }) => replica))];
  }

  #onResponse(from: string, id: number, copy: Copy): void {
    const pending = this.#pending.get(id);
    if (!pending) return;
    const hasReplied = hasQuorum(pending, this.#options);
    pending.responses.set(from, copy);
    if (hasReplied || !hasQuorum(pending, this.#options)) return;
    const merged = [...pending.responses.values()].reduce(merge);
    this.#env.reply(
      id,
      pending.isRead ? { ok: true, values: valuesOf(merged), context: merged.seen } : { ok: true },
    );
  }

  #load(key: string): Copy {
    return this.#env.storage.get<Copy>(`copy:${key}`) ?? EMPTY;
  }

  /** Merges `copy` into this node's copy, syncs the result to disk and returns it. */
  #store(key: string, copy: Copy): Copy {
    const merged = merge(this.#load(key), copy);
    if (!this.#keys.includes(key)) this.#save('keys', [...this.#keys, key]);
    this.#save(`copy:${key}`, merged);
    this.#updateTrees(key);
    return merged;
  }

  #save(name: string, data: unknown): void {
    this.#env.storage.set(name, data);
    this.#env.storage.sync();
  }

  get #keys(): string[] {
    return this.#env.storage.get<string[]>('keys') ?? [];
  }

  get #hints(): Hint[] {
    return this.#env.storage.get<Hint[]>('hints') ?? [];
  }

  #updateTrees(key: string): void {
    const version = versionOf(this.#load(key));
    for (const replica of this.#options.ring.getN(key, this.#options.n))
      this.#trees.get(replica)?.set(key, version);
  }

  #compare(peer: string, path: number[], node: TreeNode): void {
    const tree = this.#trees.get(peer) ?? new Tree();
    const { keys, paths } = tree.compare(path, node);
    for (const key of keys) this.#send(peer, { type: 'repair', key, copy: this.#load(key) });
    for (const child of paths) this.#send(peer, { type: 'compare', path: child, node: tree.node(child) });
  }

  #send(to: string, message: Message): void {
    this.#env.send(to, message);
  }
}
