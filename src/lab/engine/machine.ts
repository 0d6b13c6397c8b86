import type { Agenda } from './event-queue.ts';
import { failureOf } from './failure.ts';
import { Line } from './fifo.ts';
import type { Meter } from './meter.ts';
import type { OwnQueue } from './own-queue.ts';
import { answering, apply, isVain, ready, waiting, working, type Visit, type Visits } from './visits.ts';

/** What the machines of one part have in common. */
export interface Model {
  agenda: Agenda;
  visits: Visits;
  meter: Meter;
  cores: number;
  slots: number;
  queue: number;
  /** Work that nobody waits for any more is not begun. */
  drops: boolean;
  /** The learner's code at the front of its queue. */
  own: OwnQueue | undefined;
}

/**
 * One machine of a part. A visit takes a slot, waits for a core, works, and keeps the slot until it has its answer;
 * who finds no slot waits in the queue, and is refused if that is full.
 */
export class Machine {
  /** Among the machines of its part. */
  readonly index: number;
  readonly model: Model;
  up = true;
  /** Visits that are here, waiting or not: what a balancer can know. */
  present = 0;
  /** Work in ms that was let in. */
  asked = 0;
  /** Clients that hold a connection, busy or not. */
  connected = 0;
  /** Work takes so many times as long. */
  slowness = 1;
  /** Time of cores at work: the end of each work less its beginning, and 0 for the end that is to come. */
  #busy = 0;
  #atWork = 0;
  readonly #forSlots = new Line();
  readonly #forCores = new Line();

  constructor(index: number, model: Model) {
    this.index = index;
    this.model = model;
  }

  /** Time of cores at work until now, since the beginning. */
  get busy(): number {
    return this.#busy + this.#atWork * this.model.agenda.now;
  }

  /** Lets a visit in, or returns false: it is refused. */
  enter(visit: Visit): boolean {
    const { agenda, meter, slots, queue, own } = this.model;
    if (this.present >= slots + queue) return false;
    visit.machine = this;
    this.asked += visit.work;
    if (this.present++ < slots) {
      meter.slots.rise(agenda.now);
      own?.pass(visit);
      this.seekCore(visit);
    } else {
      meter.queue.rise(agenda.now);
      visit.stage = waiting;
      this.#forSlots.join(visit);
    }
    return true;
  }

  /** Begins the work of a visit that has a slot or needs none, or lets it wait for a core. */
  seekCore(visit: Visit): void {
    const { model } = this;
    if (this.#atWork < model.cores) {
      this.#begin(visit);
    } else {
      visit.stage = ready;
      model.meter.queue.rise(model.agenda.now);
      this.#forCores.join(visit);
    }
  }

  /** A visit’s work is done: its core takes up the next. */
  freeCore(): void {
    this.#busy += this.model.agenda.now;
    this.#atWork--;
    if (!this.#forCores.isEmpty) this.#passCore();
  }

  /** A visit has its answer: its slot goes to the next. */
  leave(): void {
    const { agenda, meter, slots } = this.model;
    if (--this.present < slots) meter.slots.fall(agenda.now);
    else this.#passSlot();
  }

  /** Loses everything that is here; those who were are the caller’s to see to. */
  clear(): void {
    const { agenda, meter, slots, own } = this.model;
    const { now } = agenda;
    this.#busy = this.busy;
    for (let left = Math.min(slots, this.present); left > 0; left -= 1) meter.slots.fall(now);
    for (let lost = own?.clear() ?? 0; lost > 0; lost -= 1) meter.queue.fall(now);
    for (const line of [this.#forSlots, this.#forCores]) {
      while (line.shift()) meter.queue.fall(now);
    }
    this.#atWork = this.present = 0;
  }

  #passSlot(): void {
    const { agenda, meter, own } = this.model;
    meter.queue.fall(agenda.now);
    this.seekCore(own ? own.next(this.#forSlots) : (this.#forSlots.shift() as Visit));
  }

  #passCore(): void {
    const { agenda, meter, drops } = this.model;
    for (let next = this.#forCores.shift(); next !== undefined; next = this.#forCores.shift()) {
      meter.queue.fall(agenda.now);
      if (!drops || !isVain(next)) {
        this.#begin(next);
        return;
      }
      next.failure = failureOf('timeout', next.place.index);
      next.stage = answering;
      agenda.add(agenda.now, next.id);
    }
  }

  #begin(visit: Visit): void {
    const { agenda, visits, meter } = this.model;
    const { now } = agenda;
    const work = visit.work * this.slowness;
    this.#atWork++;
    this.#busy -= now;
    visit.stage = working;
    meter.begun += work;
    if (visits.givenUp && isVain(visit)) meter.wasted += work;
    if (visit.op < apply) meter.waits.add(now - visit.arrived);
    agenda.add(now + work, visit.id);
  }
}
