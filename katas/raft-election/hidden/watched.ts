import {
  print,
  type RunCheck,
  type Cluster,
  type Env,
  type NetworkOptions,
  type SimNode,
} from 'lockstep/kit';
import { observe } from './lab';
import { Memory } from './memory';
import { Model } from './model';
import { RaftNode, type LogEnd, type Message } from './raft-node';
import { Timing } from './timing';

export interface WatchOptions {
  /** The end of each node’s log. If omitted, nodes are created without one. */
  readonly logOf?: (node: string) => LogEnd;
  readonly network?: NetworkOptions;
  /** Whether timers fire exactly on time, which is not so with clock drift or pauses. */
  readonly isPunctual: boolean;
}

/** A difference between a node and the model, and when it occurred. */
interface Mistake {
  readonly when: string;
  readonly expected: string;
  readonly received: string;
}

type Sent = readonly [to: string, message: Message];

/** Ignores the order of fields, and fields that are `undefined`. */
const isSame = (one: object, other: object): boolean =>
  Object.keys({ ...one, ...other }).every((field) => one[field as never] === other[field as never]);

const areSame = (some: readonly Sent[], others: readonly Sent[]): boolean =>
  some.length === others.length &&
  some.every(([to, message]) => others.some((other) => other[0] === to && isSame(other[1], message)));

const tell = (messages: readonly Sent[]): string =>
  messages.map(([to, message]) => `${print(message)} to ${to}`).join(', ') || 'no message';

/** One of the learner’s nodes, compared with the model after every event. */
class Watched implements SimNode {
  mistake: Mistake | undefined;
  readonly node: RaftNode;
  readonly #env: Env;
  readonly #model: Model;
  readonly #memories: Map<string, Memory>;
  readonly #timing: Timing | undefined;
  #memory = new Memory();
  #sent: Sent[] = [];

  constructor(env: Env, { logOf, isPunctual }: WatchOptions, memories: Map<string, Memory>) {
    const log = logOf?.(env.id);
    const send = (to: string, message: unknown): void => this.#send(to, message as Message);
    this.#env = env;
    this.#memories = memories;
    this.#timing = isPunctual ? new Timing(env.now()) : undefined;
    const self = { id: env.id, size: env.peers.length + 1, log: log ?? { lastLogIndex: 0, lastLogTerm: 0 } };
    this.#model = new Model(self);
    this.node = log ? new RaftNode({ ...env, send }, log) : new RaftNode({ ...env, send });
  }

  start(): void {
    this.#memories.set(this.#env.id, this.#memory);
    this.node.start();
    this.#compare(() => 'when it starts', []);
  }

  restart(): void {
    this.#memory = this.#memories.get(this.#env.id) ?? this.#memory;
    this.node.restart();
    this.#model.recall(this.#memory.recall(this.node));
    this.#compare(() => 'when it restarts', []);
  }

  timer(name: string): void {
    const { id, peers, now } = this.#env;
    const { term } = this.#model.seen;
    this.#begin();
    this.#memory.change({ term: term + 1, votedFor: id });
    this.node.timer(name);
    if (this.node.term === term) return this.#compare(() => 'when a timer fires', []);
    this.#expect('an election after 150 to 300 ms', this.#timing?.stand(now()));
    const request = this.#model.stand();
    const requests = peers.map((to): Sent => [to, request]);
    this.#compare(() => 'when it starts an election', requests);
  }

  receive(from: string, message: Message): void {
    this.#begin();
    const usual = this.#model.hear(from, message);
    this.#memory.change(this.#model.seen);
    this.node.receive(from, message);
    const { answer } = this.#model.follow(this.node) ?? { answer: usual };
    if (this.#model.mayWait) this.#timing?.mayWait(this.#env.now());
    this.#compare(() => `when it receives ${print(message)} from ${from}`, answer ? [[from, answer]] : []);
  }

  #send(to: string, message: Message): void {
    this.#sent.push([to, message]);
    this.#memory.say(this.#env.id, to, message);
    this.#env.send(to, message);
  }

  #begin(): void {
    this.#sent = [];
    this.#model.waits = false;
    this.#expect('elections and heartbeats on time', this.#timing?.missed(this.#env.now()));
  }

  #compare(when: () => string, answers: readonly Sent[]): void {
    const { seen, waits } = this.#model;
    const now = this.#env.now();
    if (waits) this.#timing?.wait(now);
    if (seen.role === 'leader') this.#timing?.lead(now, this.#env.peers);
    this.#memory.settle(seen);
    const state = observe(this.node);
    if (!isSame(state, seen)) this.#expect(print(seen), print(state), when);
    const beats = this.#sent.filter(([, { type }]) => type === 'append');
    const others = this.#sent.filter(([, { type }]) => type !== 'append');
    if (!areSame(others, answers)) this.#expect(tell(answers), tell(others), when);
    const beat: Message = { type: 'append', term: seen.term };
    for (const [to, message] of beats) {
      if (seen.role !== 'leader' || !isSame(message, beat))
        this.#expect('no such heartbeat', print(message), when);
      this.#expect('a heartbeat every 50 ms', this.#timing?.beat(now, to), when);
    }
  }

  /** Records a mismatch if `received` is defined. Only the first one is kept. */
  #expect(expected: string, received: string | undefined, when = (): string => 'as time passes'): void {
    if (received !== undefined) this.mistake ??= { when: when(), expected, received };
  }
}

/** A cluster of the learner’s nodes, each compared with the model. */
export const watchedCluster = (options: WatchOptions): Cluster<Watched> => {
  const memories = new Map<string, Memory>();
  return {
    create: (env) => new Watched(env, options, memories),
    observe: ({ node, mistake }) => (mistake ? { ...observe(node), mistake } : observe(node)),
    harnessFields: ['mistake'],
    storage: 'buffered',
    ...(options.network && { network: options.network }),
  };
};

/** Every node matches the model at every step. */
export const matchesModel: RunCheck = ({ history }) => {
  for (const change of history) {
    const { at, node, state } = change;
    const { mistake } = (state ?? {}) as { readonly mistake?: Mistake };
    if (!mistake) continue;
    const { when, expected, received } = mistake;
    return {
      rule: 'the brief',
      at,
      culprit: change,
      message: `${node} breaks a rule of the brief ${when}`,
      expected,
      received,
    };
  }
  return undefined;
};
