import { nodeNames, print, startWorld, statesAt, tellSchedule } from 'lockstep/kit';
import type { Operation, PlainData, Story, Trace, World } from 'lockstep/kit';
import { clusterOf, fieldOf, ringOf, type Look, type Setup } from './cluster';
import { down, type Trouble } from './faults';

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

/** A cluster of the learner's nodes, with its time and its faults. What is done to it is told to a story. */
export class ToldWorld {
  readonly nodes: readonly string[];
  readonly owners: (key: string) => string[];
  readonly #world: World;
  readonly #story: Story;
  #told = 0;

  constructor(story: Story, { size = 3, keys = ['cart'], latency = 1, ...given }: Setup = {}) {
    const [options, ring] = [{ n: 3, r: 2, w: 2, ...given }, ringOf(size)];
    this.nodes = nodeNames(size);
    this.owners = (key) => ring.getN(key, options.n);
    this.#story = story;
    const [key = 'cart'] = keys;
    story.say(
      `a new cluster of ${size} with ${print(options)}; ${this.owners(key).join(', ')} own ${print(key)}`,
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

  say(line: string, at = this.now): void {
    this.#story.say(`at ${at} ms: ${line}`);
  }

  wait(ms: number): void {
    this.#world.advance(this.now + ms);
    const { failure, trace } = this.#world.run();
    const { events } = trace as Trace;
    for (const event of events.slice(this.#told)) {
      if (event.kind === 'reply') this.say(`${event.node} answers ${print(event.result)}`, event.at);
      if (event.kind === 'crash' && event.after)
        this.say(`${event.node} crashes after a ${event.after}`, event.at);
    }
    this.#told = events.length;
    if (failure) throw failure.error ?? new Error(failure.message);
  }

  /** Hands requests to nodes in the next ms. Those that find their node up are returned, and get a `result` in time. */
  submit(requests: readonly { node: string; request: unknown }[]): Operation[] {
    const { operations } = this.#world.run();
    const before = operations.length;
    for (const { node, request } of requests)
      this.#world.request({ at: this.now + 1, node, request: structuredClone(request) as PlainData });
    this.wait(1);
    return operations.slice(before);
  }

  /** Faults begin in the next ms, and last for `ms` or for good. */
  begin(troubles: readonly Trouble[], ms?: number): void {
    const faults = troubles.map((trouble) => ({ ...trouble, at: this.now + 1, ...(ms && { for: ms }) }));
    for (const fault of faults) this.#world.inject(fault);
    for (const line of tellSchedule({ seed: 1, nodes: [], until: 0, faults }).slice(1)) this.#story.say(line);
    this.wait(1);
  }

  /** Faults hold for `ms`, at the beginning of which `body` is done. Returns when they are over. */
  during<T>(troubles: readonly Trouble[], body: () => T, ms = 200): T {
    this.begin(troubles, ms);
    const end = this.now + ms;
    const result = body();
    this.wait(end - this.now);
    return result;
  }

  /** The nodes, all if none is named, crash and come back. */
  restart(...nodes: string[]): void {
    this.during(down(...(nodes.length > 0 ? nodes : this.nodes)), () => undefined, 1);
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
    return this.traffic(() => this.say(`no client asks for ${ms} ms`), ms);
  }

  /** Messages that were sent earlier arrive now. */
  deliver(sent: readonly Sent[]): void {
    for (const { at, node, to, message } of sent)
      this.say(`${to} gets what ${node} sent at ${at} ms: ${print(message)}`);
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
    const state = statesAt(this.#world.run(), this.now).get(node) as Record<string, string[]>;
    const field = fieldOf(look, key);
    this.say(`${node}.${look}(${print(key)}) → ${print(state[field])}`);
    return state[field] as string[];
  }
}
