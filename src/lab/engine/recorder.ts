import type { PartResult } from '../model/result.ts';
import { failureCount } from './failure.ts';
import type { Mark } from './faults.ts';
import { Histogram } from './histogram.ts';
import { measurePart } from './measure-part.ts';
import type { Place } from './part-state.ts';
import type { Setting } from './run.ts';
import type { World } from './world.ts';

type Told = 'warmUpMs' | 'ms' | 'moments' | 'watch';

/** A part at one moment: the time that its cores were at work so far, and how many visits wait. */
export interface Sample {
  busy: number;
  queue: number;
}

/** What clients saw of the requests that they sent in one stretch of the run. */
export interface Stretch {
  sent: number;
  good: number;
  took: Histogram;
  /** At its end, by index of the part. */
  samples: Sample[];
  /** At its end, by machine of the part that is watched. */
  present: number[];
}

/** Counts what is asked in the measured time, from `from` to `to`, and follows it to its end. */
export class Recorder {
  from: number;
  to: number;
  /** The length of a stretch. */
  readonly stretchMs: number;
  readonly world: World;
  readonly stretches: Stretch[];
  /** At the beginning, by index of the part. */
  before: Sample[] = [];
  /** By id; read when the measured time is over. */
  parts: Record<string, PartResult> = {};
  readonly latency = new Histogram(7);
  readonly failures: Float64Array;
  sent = 0;
  /** Answers in the measured time, in time and too late. */
  answered = 0;
  /** Requests of the measured time that have no answer so far. */
  open = 0;
  over = false;
  /** Whether the run was too large to be played to its end. */
  stopped = false;
  #busy: number[][] = [];
  readonly #watched: Place | undefined;

  constructor(world: World, { warmUpMs, ms, moments, watch }: Pick<Setting, Told>) {
    this.world = world;
    this.from = warmUpMs;
    this.to = warmUpMs + ms;
    this.stretchMs = ms / moments;
    this.#watched = world.places.find(({ id }) => id === watch);
    this.failures = new Float64Array(failureCount(world.places.length));
    this.stretches = Array.from({ length: moments }, () => ({
      sent: 0,
      good: 0,
      took: new Histogram(5),
      samples: [],
      present: [],
    }));
  }

  /** When it looks at the parts. */
  get marks(): Mark[] {
    const ends = this.stretches.map((stretch, index) => ({
      at: index === this.stretches.length - 1 ? this.to : this.from + (index + 1) * this.stretchMs,
      do: () => {
        stretch.samples = this.#look();
        stretch.present = this.#watched?.machines.map(({ present }) => present) ?? [];
      },
    }));
    return [{ at: this.from, do: () => this.#begin() }, ...ends, { at: this.to, do: () => this.end() }];
  }

  ask(): void {
    if (!this.#isOn()) return;
    this.sent++;
    this.open++;
  }

  /** A request is over: it failed for this reason, or for none. */
  finish(asked: number, failure: number): void {
    const { now } = this.world.agenda;
    if (failure === 0 && this.#isOn()) this.answered++;
    if (asked < this.from || asked >= this.to) return;
    this.open--;
    const index = Math.floor((asked - this.from) / this.stretchMs);
    const stretch = this.stretches[Math.min(index, this.stretches.length - 1)];
    if (stretch) stretch.sent++;
    if (failure === 0) {
      this.latency.add(now - asked);
      stretch?.took.add(now - asked);
      if (stretch) stretch.good++;
    } else (this.failures[failure] as number)++;
  }

  late(): void {
    if (this.#isOn()) this.answered++;
  }

  /** The run ends before its time; what has no answer then is not counted. */
  stop(): void {
    this.stopped = true;
    if (this.over) return;
    if (this.before.length === 0) {
      this.from = this.world.agenda.now;
      this.#begin();
    }
    this.end();
  }

  /** The measured time is over. */
  end(): void {
    const { now } = this.world.agenda;
    this.over = true;
    this.to = now;
    this.parts = Object.fromEntries(
      this.world.places.map((place) => [
        place.id,
        measurePart(place, { from: this.from, to: now, busyBefore: this.#busy[place.index] ?? [] }),
      ]),
    );
  }

  #isOn(): boolean {
    const { now } = this.world.agenda;
    return now >= this.from && now < this.to;
  }

  #begin(): void {
    const { places, agenda } = this.world;
    for (const { meter, machines } of places) {
      meter.reset(agenda.now);
      for (const machine of machines) machine.asked = 0;
    }
    this.#busy = places.map(({ machines }) => machines.map(({ busy }) => busy));
    this.before = this.#look();
  }

  #look(): Sample[] {
    return this.world.places.map(({ machines, meter }) => ({
      busy: machines.reduce((sum, { busy }) => sum + busy, 0),
      queue: meter.queue.now,
    }));
  }
}
