import type { Env } from 'lockstep/kit';
import { Coordinator } from './coordinator';
import { Hints } from './hints';
import { LocalStore } from './local-store';
import type { Message } from './messages';
import { Tree, type TreeNode } from './tree';
import type { Options, Request } from './types';
import { valuesOf, type VersionVector } from './versions';

/** One node of a leaderless key-value store. */
export class Replica {
  readonly #env: Env;
  readonly #options: Options;
  readonly #store: LocalStore;
  readonly #hints: Hints;
  readonly #coordinator: Coordinator;
  /** For each peer, a Merkle tree of the keys that both nodes replicate. Trees of all keys would never match. */
  readonly #trees: ReadonlyMap<string, Tree>;

  constructor(env: Env, options: Options) {
    this.#env = env;
    this.#options = options;
    this.#trees = new Map(env.peers.map((peer) => [peer, new Tree()]));
    this.#store = new LocalStore(env.storage, (key, version) => {
      for (const replica of options.ring.getN(key, options.n)) this.#trees.get(replica)?.set(key, version);
    });
    this.#hints = new Hints(env.storage);
    this.#coordinator = new Coordinator(env, options, this.#store);
  }

  start(): void {
    this.#store.load();
    this.#handOff();
    this.#startAntiEntropy();
  }

  request(request: Request<VersionVector>, requestId: number): void {
    this.#coordinator.onRequest(request, requestId);
  }

  receive(from: string, message: Message): void {
    switch (message.type) {
      case 'write':
        return this.#send(from, {
          type: 'answer',
          id: message.id,
          copy: this.#store.merge(message.key, message.copy),
        });
      case 'read':
        return this.#send(from, { type: 'answer', id: message.id, copy: this.#store.get(message.key) });
      case 'answer':
        return this.#coordinator.onResponse(from, message.id, message.copy);
      case 'repair':
        return void this.#store.merge(message.key, message.copy);
      case 'hint':
        return this.#hints.add(message.hint);
      case 'handoff':
        this.#store.merge(message.hint.key, message.hint.copy);
        return this.#send(from, { type: 'handoff-ack', hint: message.hint });
      case 'handoff-ack':
        return this.#hints.acknowledge(message.hint);
      case 'compare':
        return this.#compare(from, message.path, message.node);
    }
  }

  timer(name: string): void {
    if (name === 'handoff') this.#handOff();
    else if (name === 'compare') this.#startAntiEntropy();
    else this.#coordinator.onTimeout(Number(name));
  }

  stored(key: string): string[] {
    return valuesOf(this.#store.get(key));
  }

  hinted(key: string): string[] {
    return this.#hints.all.filter((hint) => hint.key === key).map(({ replica }) => replica);
  }

  #handOff(): void {
    if (this.#options.handoffMs === undefined) return;
    for (const hint of this.#hints.all) this.#send(hint.replica, { type: 'handoff', hint });
    this.#env.setTimer('handoff', this.#options.handoffMs);
  }

  #startAntiEntropy(): void {
    if (this.#options.compareMs === undefined) return;
    for (const [peer, tree] of this.#trees)
      this.#send(peer, { type: 'compare', path: [], node: tree.node([]) });
    this.#env.setTimer('compare', this.#options.compareMs);
  }

  /**
   * One step of anti-entropy. The two nodes take turns to descend one level, and the one that receives a leaf
   * sends its copies of the keys that differ. The comparison that the other node starts covers the other direction.
   */
  #compare(peer: string, path: readonly number[], node: TreeNode): void {
    const tree = this.#trees.get(peer) as Tree;
    const { keys, paths } = tree.compare(path, node);
    for (const child of paths) this.#send(peer, { type: 'compare', path: child, node: tree.node(child) });
    for (const key of keys) this.#send(peer, { type: 'repair', key, copy: this.#store.get(key) });
  }

  #send(to: string, message: Message): void {
    this.#env.send(to, message);
  }
}
