import { nodeNames, puppet, startWorld, story, formatTrace, traceWithCulprit } from 'lockstep/kit';
import type { Cluster, CrashMidway, SimNode, Trace, TraceEvent, World } from 'lockstep/kit';
import { RaftNode, type LogEnd, type Message } from './raft-node';

export interface LabOptions {
  /** The cluster size. Defaults to 3. */
  readonly size?: number;
  /** The names of the peers, instead of n2, n3 and so on up to `size`. */
  readonly peers?: readonly string[];
  readonly seed?: number;
  /** The end of n1’s log. Defaults to an empty log. */
  readonly log?: LogEnd;
}

/** A message from n1, with its recipient. */
export type Sent = Message & { readonly to: string };

export const byReceiver = (a: { readonly to: string }, b: { readonly to: string }): number =>
  a.to < b.to ? -1 : Number(a.to > b.to);

/** The state that the brief requires a node to expose. */
export const observe = ({ role, term, votedFor, leader }: RaftNode) => ({ role, term, votedFor, leader });

/** n1 is the learner's; all others are puppets of the test. */
const clusterOf = (log: LogEnd | undefined): Cluster => ({
  create: (env) => {
    if (env.id !== 'n1') return puppet(env);
    return (log ? new RaftNode(env, log) : new RaftNode(env)) as SimNode;
  },
  observe: (node) => ('role' in node ? observe(node as unknown as RaftNode) : null),
  network: { latency: { low: 0, high: 0 } },
  storage: 'buffered',
});

const formatLog = ({ lastLogIndex, lastLogTerm }: LogEnd): string =>
  `; its log ends with entry ${lastLogIndex} of term ${lastLogTerm}`;

/** The events that make a node run. */
const INPUTS = ['start', 'restart', 'deliver', 'timer'] as const;

const isAboutIt = (line: string): boolean => / ms {2}(n1 |\{.* finds n1 down)/.test(line);

/** One of the learner’s nodes among puppets, with a zero-latency network and a disk that keeps only synced writes. */
export class Lab {
  readonly #world: World;
  readonly #opening: string;
  #read = 0;
  /** What the test has looked at last. */
  #checked: 'state' | 'send' = 'state';
  /** The event whose later effects are being checked. */
  #cause: TraceEvent | undefined;

  constructor({ size = 3, peers, seed = 1, log }: LabOptions = {}) {
    const nodes = peers ? ['n1', ...peers] : nodeNames(size);
    this.#opening = `the cluster is ${nodes.join(', ')}; n1 is yours (seed ${seed})${log ? formatLog(log) : ''}`;
    this.#world = startWorld(clusterOf(log), { seed, nodes, until: 0 }, { trace: true });
    this.wait(0);
  }

  get now(): number {
    return this.#world.now();
  }

  get trace(): Trace {
    return this.#world.run().trace as Trace;
  }

  /** The observable state of n1; undefined while it is down. */
  get state(): ReturnType<typeof observe> | undefined {
    this.#checked = 'state';
    const node = this.#world.node('n1') as RaftNode | undefined;
    return node && observe(node);
  }

  /** The current term of n1. */
  get term(): number {
    return this.state?.term ?? 0;
  }

  /** The events of n1, one per line. */
  tell(): string[] {
    const lines = formatTrace(this.trace).filter(isAboutIt);
    return [this.#opening, ...lines.map((line) => line.trimStart().replace(/, sent at \d+ ms$/, ''))];
  }

  wait(ms: number): void {
    this.#world.advance(this.now + ms);
    this.#rethrow();
  }

  /** Delivers a message to n1 in 1 ms, and returns what n1 sends in response. */
  deliver(from: string, message: Message): Sent[] {
    return this.deliverAll([[from, message]]);
  }

  /** Delivers several messages to n1 in order within the next ms, and returns what n1 sends in that ms. */
  deliverAll(messages: readonly (readonly [from: string, message: Message])[]): Sent[] {
    this.sent();
    for (const [from, message] of messages)
      this.#world.request({ at: this.now + 1, node: from, request: { to: 'n1', message: { ...message } } });
    this.wait(1);
    return this.sent();
  }

  /** What n1 has sent since the previous call, sorted by recipient. */
  sent(): Sent[] {
    const found = this.history(this.#read);
    this.#read = this.trace.events.length;
    return found.sort(byReceiver);
  }

  /** What n1 has sent since an index in the trace, in order. */
  history(from = 0): Sent[] {
    this.#checked = 'send';
    const found: Sent[] = [];
    for (const event of this.trace.events.slice(from))
      if (event.kind === 'send' && event.node === 'n1')
        found.push({ to: event.to, ...(event.message as unknown as Message) });
    return found;
  }

  /** Waits until n1 starts an election, and returns the elapsed ms. Throws after 600 ms without one. */
  nextElection(): number {
    const from = this.now;
    const before = this.term;
    for (let ms = 1; ms <= 600 && !(this.term > before); ms++) this.#world.advance(from + ms);
    this.#rethrow();
    if (this.term > before) return this.now - from;
    throw new Error(`n1 did not start an election after ${this.now - from} ms without messages`);
  }

  /** Checks the later effects of the last event that n1 has handled. If that fails, the replay opens on the event. */
  checkLastEvent(check: () => void): void {
    this.#cause = this.#lastEvent(INPUTS);
    check();
    this.#cause = undefined;
  }

  /** The trace for a failure. It opens on the state or message under test, or on the input that caused none. */
  failureTrace(): Trace {
    const run = this.#world.run();
    const culprit = this.#cause ?? this.#lastEvent([...INPUTS, this.#checked]);
    return traceWithCulprit(run, run.failure ?? { at: this.now, culprit });
  }

  /** Pauses n1, which delays its timers and incoming messages. */
  pause(ms: number): void {
    this.#world.inject({ kind: 'pause', node: 'n1', at: this.now + 1, for: ms });
    this.wait(ms + 1);
  }

  /** Crashes n1, and returns after its restart 2 ms later. */
  crash(): void {
    this.#world.inject({ kind: 'crash', node: 'n1', at: this.now + 1, for: 1 });
    this.wait(2);
  }

  /** In `atEveryCrash`: n1 may crash at any point of the next `within` ms, and then restarts 1 ms later. */
  mayCrash(crashMidway: CrashMidway, within: number): void {
    crashMidway(this.#world, { nodes: ['n1'], within, downFor: 1 });
  }

  #lastEvent(kinds: readonly TraceEvent['kind'][]): TraceEvent | undefined {
    return this.trace.events.findLast(({ node, kind }) => node === 'n1' && kinds.includes(kind));
  }

  /** An error in n1 ends the simulation, and must also end the test. */
  #rethrow(): void {
    const { failure } = this.#world.run();
    if (failure) throw failure.error ?? new Error(failure.message);
  }
}

/** A test body that creates labs. A failure includes n1’s events in the last lab, and `why` the test matters. */
export const inLab = (why: string, body: (newLab: (options?: LabOptions) => Lab) => void) =>
  story(
    why,
    (s) => {
      let lab: Lab | undefined;
      try {
        body((options) => (lab = new Lab(options)));
      } catch (error) {
        for (const line of lab?.tell() ?? []) s.say(line);
        if (lab && error instanceof Error) Reflect.set(error, 'trace', lab.failureTrace());
        throw error;
      }
    },
    { first: 4, last: 36 },
  );
