import { checkAll, CourseError } from '../course-error.ts';
import type { Kata } from '../kata/kata.ts';
import { z } from '../zod.ts';
import { challengeId, type ChallengeSummary } from './challenge.ts';
import type { OrderedLesson } from './lesson-order.ts';

const stepsSchema = z
  .array(
    z.union(
      [
        z.strictObject({ lesson: z.string() }),
        z.strictObject({ kata: z.string() }),
        z.strictObject({ challenge: z.string() }),
      ],
      {
        error:
          'must be `{ "lesson": "<part>/<lesson>" }`, `{ "kata": "<slug>" }` or `{ "challenge": "<slug>" }`',
      },
    ),
  )
  .min(1);
type StepEntry = z.infer<typeof stepsSchema>[number];

const titleSchema = z.string().min(3).max(60);
const sentenceSchema = z.string().min(20).max(240);
const unitsSchema = z
  .array(z.strictObject({ title: titleSchema, outcome: sentenceSchema, steps: stepsSchema }))
  .min(1);
const contents = { steps: stepsSchema.optional(), units: unitsSchema.optional() };

const periodSchema = z
  .strictObject({ title: titleSchema, outcome: sentenceSchema.optional(), ...contents })
  .refine(({ steps, units }) => !steps !== !units, 'must have either `steps` or `units`')
  .refine(({ outcome, units }) => !(outcome && units), 'has `units`, so each `outcome` belongs in its unit');

const trackSchema = z
  .strictObject({
    id: z.string().regex(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/, 'must be lower-case words joined by hyphens'),
    title: titleSchema,
    about: sentenceSchema,
    ...contents,
    days: z.array(periodSchema).min(1).optional(),
    weeks: z.array(periodSchema).min(1).optional(),
  })
  .refine(
    ({ steps, days, weeks, units }) => [steps, days, weeks, units].filter(Boolean).length === 1,
    'must have either `steps` or `days` or `weeks` or `units`',
  );
export type TrackEntry = z.infer<typeof trackSchema>;

/** The schema of `content/tracks.json`. */
export const tracksSchema = z.array(trackSchema);

/** A lesson, kata or challenge on a track. */
export interface TrackStep {
  kind: 'lesson' | 'kata' | 'challenge';
  id: string;
  title: string;
  /** The page's path from the site root. */
  path: string;
  /** Zero for a kata without an estimate. */
  minutes: number;
  /** The IDs of a kata's stages. */
  stages?: string[];
}

/** Steps for one sitting. */
export interface TrackUnit {
  id: string;
  title: string;
  /** What the learner can do afterwards. */
  outcome?: string | undefined;
  /** “Unit 2”, “Day 1” or “Day 1, unit 2 of 3”. */
  label: string;
  /** The page that ends the unit. */
  path: string;
  steps: TrackStep[];
}

/** A recommended route through the course. */
export interface Track extends Pick<TrackEntry, 'id' | 'title' | 'about'> {
  steps: TrackStep[];
  units: TrackUnit[];
  /** The same by day or week, with a `label` such as “Day 1”. Without days or weeks, each unit is a period. */
  periods: { id: string; label: string; title: string; steps: TrackStep[]; units: TrackUnit[] }[];
}

interface CourseContents {
  places: readonly OrderedLesson[];
  katas: readonly Kata[];
  challenges?: readonly ChallengeSummary[];
}

const file = '`content/tracks.json`';

/**
 * Looks up the steps of each track. Throws a `CourseError` if an ID is used twice, or if a step is unknown, repeated
 * or placed before one of its prerequisites. A track may leave prerequisites out.
 */
export function resolveTracks(entries: readonly TrackEntry[], course: CourseContents): Track[] {
  const tracks: Track[] = [];
  checkAll(
    entries.map((entry) => () => {
      if (tracks.some(({ id }) => id === entry.id))
        throw new CourseError(`${file}: two tracks have the ID \`${entry.id}\``, 'Rename one of them.');
      tracks.push(resolveTrack(entry, course));
    }),
  );
  return tracks;
}

function resolveTrack({ id, title, about, ...entry }: TrackEntry, course: CourseContents): Track {
  const location = `${file}: the track \`${id}\``;
  const resolve = (step: StepEntry): TrackStep => resolveStep(step, course, location);
  const name = entry.weeks ? 'Week' : entry.days ? 'Day' : 'Unit';
  const entries: z.infer<typeof periodSchema>[] = entry.weeks ??
    entry.days ??
    entry.units ?? [{ title, steps: entry.steps }];
  const periods = entries.map((period, index) => {
    const anchor = `${name.toLowerCase()}-${index + 1}`;
    const label = `${name} ${index + 1}`;
    const units = (period.units ?? [period]).map(({ steps = [], ...unit }, at, { length }) => {
      const unitId = length > 1 ? `${anchor}-${at + 1}` : anchor;
      return {
        ...unit,
        id: unitId,
        label: length > 1 ? `${label}, unit ${at + 1} of ${length}` : label,
        path: `/tracks/${id}/${unitId}/`,
        steps: steps.map(resolve),
      };
    });
    const steps = units.flatMap((unit) => unit.steps);
    return { id: anchor, label, title: `${label}: ${period.title}`, steps, units };
  });
  const steps = periods.flatMap((period) => period.steps);
  const ids = steps.map((step) => step.id);
  for (const [index, step] of steps.entries()) {
    if (ids.indexOf(step.id) !== index)
      throw new CourseError(`${location} lists \`${step.id}\` twice`, 'Remove the duplicate.');
    const later = prerequisitesOf(step, course).find((needed) => ids.indexOf(needed) > index);
    if (later)
      throw new CourseError(
        `${location} lists \`${step.id}\` before its prerequisite \`${later}\``,
        'Change the order of the steps.',
      );
  }
  return { id, title, about, steps, periods, units: periods.flatMap((period) => period.units) };
}

function resolveStep(step: StepEntry, course: CourseContents, location: string): TrackStep {
  const { places, katas, challenges = [] } = course;
  const unknown = (id: string, hint: string): CourseError =>
    new CourseError(`${location} names \`${id}\`, which is unknown`, hint);
  if ('lesson' in step) {
    const { lesson: id } = step;
    const data = places.find((place) => place.id === id)?.written?.data;
    if (!data) throw unknown(id, 'Name a file of `content/lessons/` as `<part>/<lesson>`.');
    return { kind: 'lesson', id, title: data.topic, path: `/lessons/${id}/`, minutes: data.minutes };
  }
  if ('challenge' in step) {
    const challenge = challenges.find(({ slug }) => slug === step.challenge);
    if (!challenge) throw unknown(step.challenge, 'Name a folder of `content/challenges/`.');
    const { slug, title, minutes } = challenge;
    return { kind: 'challenge', id: challengeId(slug), title, path: `/challenges/${slug}/`, minutes };
  }
  const kata = katas.find(({ slug }) => slug === step.kata);
  if (!kata) throw unknown(step.kata, 'Name a folder of `katas/`.');
  const { slug: id, title, minutes = 0, stages } = kata;
  return { kind: 'kata', id, title, path: `/katas/${id}/`, minutes, stages: stages.map((stage) => stage.id) };
}

function prerequisitesOf({ kind, id }: TrackStep, course: CourseContents): readonly string[] {
  const { places, katas, challenges = [] } = course;
  if (kind === 'challenge') return challenges.find(({ slug }) => challengeId(slug) === id)?.lessons ?? [];
  if (kind === 'lesson') return places.find((place) => place.id === id)?.prerequisites ?? [];
  const { lessons = [], follows } = katas.find(({ slug }) => slug === id) ?? {};
  return follows ? [...lessons, follows.kata] : lessons;
}

/** A step's place on one track. */
export interface TrackPosition {
  track: Track;
  unit: TrackUnit;
  /** “Day 1, 5 of 11”. */
  label: string;
  before: TrackStep | undefined;
  /** The next step of the unit, or the page that ends the unit. */
  after: Pick<TrackStep, 'title' | 'path'>;
}

/** The position of a step on each track that contains it. */
export const positionsOf = (tracks: readonly Track[], kind: TrackStep['kind'], id: string): TrackPosition[] =>
  tracks.flatMap((track) => {
    const step = track.steps.find((each) => each.kind === kind && each.id === id);
    const period = step && track.periods.find(({ steps }) => steps.includes(step));
    const unit = step && track.units.find(({ steps }) => steps.includes(step));
    if (!period || !unit) return [];
    const next = unit.steps[unit.steps.indexOf(step) + 1];
    return {
      track,
      unit,
      label: `${period.label}, ${period.steps.indexOf(step) + 1} of ${period.steps.length}`,
      before: track.steps[track.steps.indexOf(step) - 1],
      after: { title: next ? stepName(next) : 'Recap of this unit', path: (next ?? unit).path },
    };
  });

export const stepName = ({ kind, title }: TrackStep): string =>
  kind === 'lesson' ? title : `${title} (${kind})`;

export const totalMinutes = (steps: readonly TrackStep[]): number =>
  steps.reduce((sum, { minutes }) => sum + minutes, 0);
