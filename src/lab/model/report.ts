import type { Design, Fault } from './design.ts';
import { causeOf, placeOf } from '../engine/failure.ts';
import type { Note } from '../engine/part-state.ts';
import type { Recorder } from '../engine/recorder.ts';
import { missesOf } from './objective.ts';
import { bill, type Prices } from './prices.ts';
import type { Failure, Moment, Result } from './result.ts';
import { tell } from './tell.ts';
import { inTime } from './words.ts';

interface Circumstances {
  load: number;
  faults: readonly Fault[];
  prices: Prices;
}

/** What a run says of its design. */
export function report(design: Design, recorder: Recorder, { load, faults, prices }: Circumstances): Result {
  const seconds = (recorder.to - recorder.from) / 1_000;
  const { latency, answered } = recorder;
  const failures = failuresOf(recorder);
  const failed = failures.reduce((sum, { count }) => sum + count, 0);
  const sent = latency.count + failed;
  const measured = {
    load,
    seconds,
    sent,
    good: latency.count,
    offered: rate(sent, seconds),
    throughput: rate(answered, seconds),
    goodput: rate(latency.count, seconds),
    errors: rate(failed, sent),
    failures: failures.map((failure) => ({ ...failure, share: rate(failure.count, sent) })),
    latencyMs: latency.times(),
    ...bill(design, recorder.parts, prices),
    moments: momentsOf(recorder),
  };
  const missed = missesOf(design, measured);
  if (recorder.stopped) {
    missed.push(`This is more than can be played: it was stopped after ${inTime(seconds * 1_000)}.`);
  }
  const notes = recorder.world.places.flatMap(({ id, notes: all }) =>
    all.map(({ at, what }) => ({ at: momentOf(at - recorder.from, what), what, part: id })),
  );
  const happenings = tell(design, { ...measured, faults, notes });
  return { ...measured, met: missed.length === 0, missed, happenings };
}

/** Code that threw before anything was measured did so at the beginning. */
const momentOf = (at: number, what: Note['what']): number =>
  typeof what === 'object' ? Math.max(0, at) : at;

/** Never below 0, to which what is next to nothing may round. */
const rate = (count: number, per: number): number => (per > 0 ? Math.max(0, count / per) : 0);

function failuresOf({ failures, world }: Recorder): Failure[] {
  return Array.from(failures, (count, failure) => ({
    cause: causeOf(failure),
    part: world.places[placeOf(failure)]?.id ?? '',
    count,
    share: 0,
  }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

function momentsOf({ stretchMs: ms, before, stretches, world }: Recorder): Moment[] {
  const played = stretches.filter(({ samples }) => samples.length > 0);
  return played.map(({ sent, good, took, samples, present }, index) => {
    const last = index === 0 ? before : (played[index - 1]?.samples ?? []);
    const each = <T>(of: (place: number) => T): Record<string, T> =>
      Object.fromEntries(world.places.map(({ id }, place) => [id, of(place)]));
    return {
      atMs: index * ms,
      sent: rate(sent * 1_000, ms),
      good: rate(good * 1_000, ms),
      p99Ms: took.at(0.99),
      busy: each((place) => {
        const worked = (samples[place]?.busy ?? 0) - (last[place]?.busy ?? 0);
        return rate(worked, ms * coresOf(world, place));
      }),
      queue: each((place) => samples[place]?.queue ?? 0),
      ...(present.length > 0 && { present }),
    };
  });
}

const coresOf = ({ places }: Recorder['world'], index: number): number => {
  const { limited, machines = [] } = places[index] ?? {};
  return limited ? machines.length * (machines[0]?.model.cores ?? 0) : 0;
};
