/** Chooses the few lines of a simulation that explain a failure better than the hundreds of messages around them. */
import type { StoryLine } from '../stories/story-lines.ts';

/** How many lines of each kind a story keeps from its middle. The first requests usually set up the data. */
const LIMITS = { stateChanges: 12, firstClientSteps: 4, lastClientSteps: 16, named: 12 };
/** The lines just before a failure are shown even if they repeat, as those of a message loop do. */
const FINAL_LINES = 8;

export const isKeyLine = ({ role }: StoryLine): boolean => role === 'change' || role === 'client';

/** Some key lines of each kind, and the lines at the times that `headline` names, as in `at 94 ms` or `90 to 94 ms`. */
export function keyLinesOf<L extends StoryLine>(lines: readonly L[], headline: string): L[] {
  const times = new Set<number | undefined>(headline.match(/\b\d+(?= (?:to \d+ )?ms)/g)?.map(Number));
  const atNamedTimes = lines.filter(({ at }) => times.has(at));
  const named = [...new Map(atNamedTimes.map((line) => [line.text, line])).values()];
  const namedKeyLines = named.filter(isKeyLine);
  const clientSteps = lines.filter(({ role }) => role === 'client');
  return [
    ...lines.filter(({ role }) => role === 'change').slice(-LIMITS.stateChanges),
    ...clientSteps.slice(0, LIMITS.firstClientSteps),
    ...clientSteps.slice(-LIMITS.lastClientSteps),
    ...(namedKeyLines.length > 0 ? namedKeyLines : named).slice(-LIMITS.named),
  ];
}

/** Leaves out heartbeats and other events that recur, except the first and the last time. */
export function withoutRepeats<L extends StoryLine>(lines: readonly L[]): L[] {
  const events = lines.map(({ text }) => text.replaceAll(/ *\b\d+ ms/g, ''));
  return lines.filter(({ role }, index) => {
    if (role !== 'routine' || index >= lines.length - FINAL_LINES) return true;
    const event = events[index] as string;
    return events.indexOf(event) === index || events.lastIndexOf(event) === index;
  });
}
