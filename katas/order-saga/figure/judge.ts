import type { Alarm } from '../../../src/figures/cluster/played.ts';
import { quietAt } from '../../../src/kit/sim/schedule.ts';
import { sendEventOf, type NodeEvent, type Trace } from '../../../src/kit/sim/trace.ts';
import { Books, orderOf } from './books.ts';
import { fieldOf, serviceOf, SHOP, unitsIn } from './setting.ts';

/** Every order must be complete this long after the last fault and the last request. */
const SETTLED_MS = 2_000;

/** Each of these events starts a handler on a node, so the previous handler has finished. */
const turns: ReadonlySet<string> = new Set(['start', 'restart', 'deliver', 'timer', 'request']);

const tellUnits = (state: unknown): string => {
  const { free, held, taken } = unitsIn(state);
  return `${free} free, ${held} held and ${taken} taken`;
};

class Judge {
  readonly alarms: Alarm[] = [];
  readonly #trace: Trace;
  readonly #books: Map<string, Books>;
  /** The latest state reported by each running service. */
  readonly #shown = new Map<string, unknown>();
  readonly #outcomes = new Map<string, string>();
  readonly #requests = new Map<number, unknown>();
  #at = 0;

  constructor(trace: Trace) {
    const { nodes } = trace.schedule;
    this.#trace = trace;
    this.#books = new Map(nodes.slice(1).map((id) => [id, new Books(serviceOf(id, nodes).free)]));
  }

  see(event: NodeEvent): void {
    if (turns.has(event.kind)) this.#compare();
    this.#at = event.at;
    if (event.node === SHOP) this.#seeShop(event);
    else this.#seeService(event);
  }

  end(): void {
    const { schedule, events } = this.#trace;
    if (events.some(({ kind }) => kind === 'throw' || kind === 'exhausted')) return;
    this.#compare();
    this.#at = quietAt(schedule) + SETTLED_MS;
    if (this.#at > schedule.until || schedule.faults?.some((fault) => fault.for === undefined)) return;
    for (const id of [...this.#requests.values()].map(orderOf)) {
      const holder = this.#find((books) => books.hasUnit(id));
      if (holder && this.#find(({ shares }) => shares.get(id) !== 'taken'))
        this.#raise(
          `Nothing has gone wrong for 2 s, and ${id} is still half done: ${holder} keeps a unit for it.`,
          SHOP,
          holder,
        );
    }
  }

  #seeService(event: NodeEvent): void {
    const { node } = event;
    if (event.kind === 'deliver') this.#books.get(node)?.hear(sendEventOf(this.#trace, event).message);
    if (event.kind === 'state') this.#shown.set(node, event.state);
    if (event.kind === 'crash') this.#shown.delete(node);
    // A message whose handler was interrupted by a crash may or may not have taken effect.
    if (event.kind === 'crash' && event.after) this.#books.delete(node);
  }

  #seeShop(event: NodeEvent): void {
    if (event.kind === 'request') this.#requests.set(event.number, event.request);
    if (event.kind === 'reply') this.#answers(this.#requests.get(event.number), event.result === 'done');
    if (event.kind !== 'send') return;
    const [type, id] = [fieldOf(event.message, 'type'), orderOf(event.message)];
    if (type === 'decision') this.#says(id, fieldOf(event.message, 'commit') === true);
    if (type === 'undo') this.#undoes(id, event.to);
  }

  #answers(request: unknown, isDone: boolean): void {
    const id = orderOf(request);
    this.#says(id, isDone);
    const holder = this.#find(({ shares }) => shares.get(id) === 'taken');
    if (!isDone && holder)
      this.#raise(`The shop refuses ${id}, and ${holder} has not given back its unit.`, SHOP, holder);
  }

  #undoes(id: string, service: string): void {
    this.#says(id, false);
    const later = this.#find((books, node) => node > service && books.hasUnit(id));
    if (later)
      this.#raise(
        `The shop undoes ${id} at ${service}, and the later step at ${later} is not undone.`,
        SHOP,
        later,
      );
  }

  #says(id: string, isDone: boolean): void {
    const outcome = isDone ? 'done' : 'refused';
    const before = this.#outcomes.get(id) ?? outcome;
    this.#outcomes.set(id, outcome);
    if (before !== outcome)
      this.#raise(`The shop says that ${id} is ${outcome}, and has said that it is ${before}.`, SHOP);
    const without = this.#find((books) => !books.hasUnit(id));
    if (isDone && without)
      this.#raise(`The shop says that ${id} is done, and ${without} has no unit for it.`, SHOP, without);
  }

  #compare(): void {
    for (const [node, books] of this.#books) {
      const [shown, due] = [tellUnits(this.#shown.get(node)), tellUnits(books.units)];
      if (this.#shown.has(node) && shown !== due)
        this.#raise(`${node} shows ${shown}. By what it has been told, it has ${due}.`, node);
    }
  }

  #find(holds: (books: Books, node: string) => boolean): string | undefined {
    return [...this.#books].find(([node, books]) => holds(books, node))?.[0];
  }

  #raise(message: string, ...nodes: string[]): void {
    if (this.alarms.length === 0) this.alarms.push({ at: this.#at, message, nodes });
  }
}

/** Reports only the first violation: after it, the expected state is no longer reliable. */
export function judge(trace: Trace): readonly Alarm[] {
  const judging = new Judge(trace);
  for (const event of trace.events) if (event.node !== undefined) judging.see(event);
  judging.end();
  return judging.alarms;
}
