import { nodeNames, print, startWorld, statesAt, formatSchedule, traceWithCulprit } from 'lockstep/kit';
import type { CrashMidway, Operation, PlainData, Story, Trace, World } from 'lockstep/kit';
import { clusterOf, fieldOf, ringOf, type Look, type Setup } from './cluster';
import { down, type UntimedFault } from './faults';

export interface Sent {
  readonly at: number;
  readonly node: string;
  readonly to: string;
  readonly message: PlainData;
}

/** What nodes sent each other, and who wrote to a disk. */
export interface Traffic {
  readonly sent: Sent[];
  readonly writers: string[];
}

/** A simulated cluster of the learner's nodes, which logs every action to a story. */
export class LoggedWorld {
  readonly nodes: readonly string[];
  readonly owners: (key: string) => string[];
  readonly #world: World;
  readonly #story: Story;
  #logged = 0;
  /** The operation whose response the test is checking, until it waits or looks at a node. */
  protected checked: Operation | undefined;

  constructor(story: Story, setup: Setup = {}) {
    const { size = 3, nodes = nodeNames(size), keys = ['cart'], latency = 1, ...given } = setup;
    const options = { n: 3, r: 2, w: 2, ...given };
    const ring = ringOf(nodes);
    this.nodes = nodes;
    this.owners = (key) => ring.getN(key, options.n);
    this.#story = story;
    const [key = 'cart'] = keys;
    story.say(
      `a new cluster of ${nodes.length} with ${print(options)}; ${this.owners(key).join(', ')} replicate ${print(key)}`,
    );
    const cluster = clusterOf({ ...options, ring }, keys, latency);
    this.#world = startWorld(cluster, { seed: 1, nodes: this.nodes, until: 0 }, { trace: true });
    this.wait(0);
  }

  get now(): number {
    return this.#world.now();
  }

  get trace(): Trace {
    return this.#world.run().trace as Trace;
  }

  /** The trace for a failure. Its replay opens on the response that was being checked, if there is one. */
  get failureTrace(): Trace {
    return traceWithCulprit(this.#world.run(), { at: this.now, culprit: this.checked });
  }

  say(line: string, at = this.now): void {
    this.#story.say(`at ${at} ms: ${line}`);
  }

  wait(ms: number): void {
    this.checked = undefined;
    this.#world.advance(this.now + ms);
    const { failure, trace } = this.#world.run();
    const { events } = trace as Trace;
    for (const event of events.slice(this.#logged)) {
      if (event.kind === 'reply') this.say(`${event.node} responds with ${print(event.result)}`, event.at);
      if (event.kind === 'crash' && event.after)
        this.say(
          `${event.node} crashes after a ${event.after}; unsynced writes lost: ${event.lost}`,
          event.at,
        );
    }
    this.#logged = events.length;
    if (failure) throw failure.error ?? new Error(failure.message);
  }

  /** Sends requests in the next ms. Returns those that reach a running node; each gets its `result` later. */
  submit(requests: readonly { node: string; request: unknown }[]): Operation[] {
    const { operations } = this.#world.run();
    const before = operations.length;
    for (const { node, request } of requests)
      this.#world.request({ at: this.now + 1, node, request: structuredClone(request) as PlainData });
    this.wait(1);
    return operations.slice(before);
  }

  /** Faults begin in the next ms, and last for `ms` or forever. */
  begin(specs: readonly UntimedFault[], ms?: number): void {
    const faults = specs.map((spec) => ({ ...spec, at: this.now + 1, ...(ms && { for: ms }) }));
    for (const fault of faults) this.#world.inject(fault);
    for (const line of formatSchedule({ seed: 1, nodes: [], until: 0, faults }).slice(1))
      this.#story.say(line);
    this.wait(1);
  }

  /** Starts faults that last for `ms`, runs `body`, and returns when they are over. */
  during<T>(specs: readonly UntimedFault[], body: () => T, ms = 200): T {
    this.begin(specs, ms);
    const end = this.now + ms;
    const result = body();
    this.wait(end - this.now);
    return result;
  }

  /** Crashes and restarts the given nodes, or all of them. */
  restart(...nodes: string[]): void {
    this.during(down(...(nodes.length > 0 ? nodes : this.nodes)), () => undefined, 1);
  }

  /** In a script of `atEveryCrash`: one of `nodes` may crash in the next `within` ms, and restarts 1 ms later. */
  mayCrash(crashMidway: CrashMidway, nodes: readonly string[], within: number): void {
    crashMidway(this.#world, { nodes, within, downFor: 1 });
  }

  /** What the nodes do during `body` and `ms` more. Lost messages count, those of a node to itself do not. */
  traffic(body: () => unknown, ms = 0): Traffic {
    const before = this.trace.events.length;
    body();
    this.wait(ms);
    const events = this.trace.events.slice(before);
    return {
      sent: events.flatMap((event) => (event.kind === 'send' && event.to !== event.node ? [event] : [])),
      writers: [...new Set(events.flatMap((event) => (event.kind === 'write' ? [event.node] : [])))],
    };
  }

  /** What the nodes do when they are left alone. */
  idle(ms: number): Traffic {
    return this.traffic(() => this.say(`no client requests for ${ms} ms`), ms);
  }

  /** Messages that were sent earlier arrive now. */
  deliver(sent: readonly Sent[]): void {
    for (const { at, node, to, message } of sent)
      this.say(`${to} receives what ${node} sent at ${at} ms: ${print(message)}`);
    this.submit(sent.map(({ node, to, message }) => ({ node, request: { lateTo: to, message } })));
    this.wait(5);
  }

  stored(node: string, key = 'cart'): string[] {
    return this.#look(node, 'stored', key);
  }

  hinted(node: string, key = 'cart'): string[] {
    return this.#look(node, 'hinted', key);
  }

  #look(node: string, look: Look, key: string): string[] {
    this.checked = undefined;
    const state = statesAt(this.#world.run(), this.now).get(node) as Record<string, string[]>;
    const field = fieldOf(look, key);
    this.say(`${node}.${look}(${print(key)}) → ${print(state[field])}`);
    return state[field] as string[];
  }
}
