import type { Design, Fault } from './design.ts';
import type { Note } from '../engine/part-state.ts';
import type { Happening, Result } from './result.ts';
import { inCount, inNumber, inPercent, nameOf } from './words.ts';

/** So much of its cores at work is a full part, and so little is one that has room again. */
const [full, roomy] = [0.97, 0.85];
/** So many requests fail in a stretch that is bad, and so few in one that is good again. */
const [bad, good] = [0.1, 0.02];

/** What a run says of itself: what it was like, what was done to it, and what its parts did. */
interface Told {
  moments: Result['moments'];
  seconds: number;
  faults: readonly Fault[];
  notes: readonly (Note & { part: string })[];
}

/** What happened in a run, in order: faults, parts that filled up or gave way, and what clients noticed. */
export function tell(design: Design, { moments, seconds, faults, notes }: Told): Happening[] {
  const stretchMs = (seconds * 1_000) / moments.length;
  const marks = faults.flatMap(({ atMs, forMs }) => [atMs, atMs + forMs]);
  /** What is only known of a whole stretch did not come before the fault in it. */
  const timed = ({ atMs, ...rest }: Happening): Happening => {
    const mark = marks.find((at) => at > atMs && at < atMs + stretchMs);
    return { ...rest, atMs: mark ?? atMs };
  };
  const happenings = [
    ...faults.flatMap((fault) => tellFault(design, fault)),
    ...notes.map(({ at, part, what }) => ({ atMs: at, part, text: tellNote(nameOf(design, part), what) })),
    ...Object.keys(design.parts)
      .flatMap((part) => tellPart(nameOf(design, part), part, moments))
      .map(timed),
    ...tellClients(design, moments).map(timed),
  ];
  return happenings.filter(({ atMs }) => atMs >= 0 && atMs < seconds * 1_000).sort((a, b) => a.atMs - b.atMs);
}

function tellFault(design: Design, { part, atMs, forMs, ...fault }: Fault): Happening[] {
  const name = nameOf(design, part);
  const asks = design.parts[part]?.kind === 'clients';
  const [begins, ends] = inWords(name, fault, asks);
  const over = ends === undefined ? [] : [{ atMs: atMs + forMs, part, text: ends }];
  return [{ atMs, part, text: begins }, ...over];
}

/** How a fault begins and ends. */
function inWords(
  name: string,
  { does, instances, times, share }: Omit<Fault, 'part' | 'atMs' | 'forMs'>,
  asks: boolean,
): [begins: string, ends?: string] {
  const who = instances === undefined ? name : `${inCount(instances, 'instance')} of ${name}`;
  switch (does) {
    case 'die':
      return [`${who}: dead, with everything that was going on there.`, `${who}: back.`];
    case 'slow':
      return [`${who}: work takes ${inNumber(times)} times as long.`, `${who}: as fast as before.`];
    case 'err':
      return [`${name} fails ${inPercent(share)} of what it is asked.`, `${name} fails no more than usual.`];
    case 'vanish':
      return [`${name} is cut off: no answers come back.`, `${name} can be reached again.`];
    case 'surge':
      if (!asks) return [`${inCount(times, 'message')} come to ${name} at once.`];
      return [`${name} ask ${inNumber(times)} times as often.`, `${name} ask as often as before.`];
  }
}

function tellNote(name: string, what: Note['what']): string {
  if (what === 'opens') return `${name} opens: too many calls failed.`;
  if (what === 'closes') return `${name} lets calls pass again.`;
  if (what === 'promotes') return `${name}: a replica takes over the writes.`;
  return `${name}: your code threw ${what.threw}`;
}

function tellPart(name: string, part: string, moments: Result['moments']): Happening[] {
  return turns(
    moments,
    ({ busy }) => busy[part] ?? 0,
    [full, roomy],
    ({ queue }) =>
      `${name} is full: all its cores are at work, and ${inCount(queue[part] ?? 0, 'request')} wait.`,
    `${name} has room again.`,
  ).map((happening) => ({ ...happening, part }));
}

function tellClients({ parts }: Design, moments: Result['moments']): Happening[] {
  const part = Object.keys(parts).find((id) => parts[id]?.kind === 'clients') ?? '';
  const failed = ({ sent, good }: Result['moments'][number]): number => (sent > 0 ? 1 - good / sent : 0);
  return turns(
    moments,
    failed,
    [bad, good],
    (moment) => `${inPercent(failed(moment))} of the requests fail.`,
    'Nearly all requests are answered again.',
  ).map((happening) => ({ ...happening, part }));
}

/** Tells when a value rises to the first level, and when it has fallen below the second. */
function turns(
  moments: Result['moments'],
  valueOf: (moment: Result['moments'][number]) => number,
  [high, low]: readonly [number, number],
  rises: (moment: Result['moments'][number]) => string,
  falls: string,
): Omit<Happening, 'part'>[] {
  let isHigh = false;
  return moments.flatMap((moment) => {
    const value = valueOf(moment);
    if (isHigh ? value >= low : value < high) return [];
    isHigh = !isHigh;
    return [{ atMs: moment.atMs, text: isHigh ? rises(moment) : falls }];
  });
}
