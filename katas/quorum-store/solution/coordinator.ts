import type { Env } from 'lockstep/kit';
import type { LocalStore } from './local-store';
import type { Message } from './messages';
import { TIMEOUT_MS, type Options, type Request } from './types';
import { addSibling, discard, merge, valuesOf, versionOf, type Copy, type VersionVector } from './versions';

/** A request that this node coordinates. It is kept until its timeout, for read repair and hinted handoff. */
interface Pending {
  readonly key: string;
  readonly isRead: boolean;
  readonly replicas: readonly string[];
  /** Keyed by replica, so that a duplicated response counts once. */
  readonly responses: Map<string, Copy>;
  hasReplied: boolean;
}

const mergeResponses = ({ responses }: Pending): Copy => [...responses.values()].reduce(merge);

/** Coordinates client requests. Each request has a timer, named after its ID. */
export class Coordinator {
  readonly #pending = new Map<number, Pending>();
  readonly #env: Env;
  readonly #options: Options;
  readonly #store: LocalStore;

  constructor(env: Env, options: Options, store: LocalStore) {
    this.#env = env;
    this.#options = options;
    this.#store = store;
  }

  onRequest(request: Request<VersionVector>, id: number): void {
    const { key } = request;
    const replicas = this.#options.ring.getN(key, this.#options.n);
    if (!replicas.includes(this.#env.id)) return this.#env.reply(id, { ok: false });
    const isRead = request.op === 'get';
    // `merge` syncs to disk. Sending first would let this node reuse the dot after a crash.
    const copy = this.#store.merge(key, this.#applyRequest(request));
    const message: Message = isRead ? { type: 'read', id, key } : { type: 'write', id, key, copy };
    for (const replica of replicas) if (replica !== this.#env.id) this.#env.send(replica, message);
    this.#pending.set(id, { key, isRead, replicas, responses: new Map(), hasReplied: false });
    this.#env.setTimer(String(id), TIMEOUT_MS);
    this.onResponse(this.#env.id, id, copy);
  }

  /** A replica has responded to request `id`, and has `copy` on disk. */
  onResponse(replica: string, id: number, copy: Copy): void {
    const pending = this.#pending.get(id);
    if (!pending) return;
    pending.responses.set(replica, copy);
    const quorum = pending.isRead ? this.#options.r : this.#options.w;
    if (pending.hasReplied || pending.responses.size < quorum) return;
    pending.hasReplied = true;
    const merged = mergeResponses(pending);
    this.#env.reply(
      id,
      pending.isRead ? { ok: true, values: valuesOf(merged), context: merged.seen } : { ok: true },
    );
  }

  /** Ends request `id`. A replica that has not responded by now is treated as unreachable. */
  onTimeout(id: number): void {
    const pending = this.#pending.get(id) as Pending;
    this.#pending.delete(id);
    if (!pending.hasReplied) this.#env.reply(id, { ok: false });
    if (pending.isRead) this.#readRepair(pending);
    else if (this.#options.handoffMs !== undefined) this.#sendHints(pending);
  }

  /** This node's copy after the request. A write replaces exactly what the client's context covers. */
  #applyRequest(request: Request<VersionVector>): Copy {
    const local = this.#store.get(request.key);
    if (request.op === 'get') return local;
    const remaining = discard(local, request.context);
    return request.op === 'put' ? addSibling(remaining, this.#env.id, request.value) : remaining;
  }

  /** Sends the merged copy to each replica that responded with a stale one. */
  #readRepair(pending: Pending): void {
    const copy = mergeResponses(pending);
    for (const [replica, theirs] of pending.responses)
      if (versionOf(theirs) !== versionOf(copy))
        this.#env.send(replica, { type: 'repair', key: pending.key, copy });
  }

  /** Hinted handoff: the next node on the ring keeps the write for each replica that has not acknowledged it. */
  #sendHints({ key, replicas, responses }: Pending): void {
    const { ring, n } = this.#options;
    const fallback = ring.getN(key, n + 1)[n] ?? this.#env.id;
    const copy = this.#store.get(key);
    for (const replica of replicas)
      if (!responses.has(replica)) this.#env.send(fallback, { type: 'hint', hint: { replica, key, copy } });
  }
}
