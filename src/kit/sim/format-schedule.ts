import { rememberedTexts } from '../stories/formatted-lines.ts';
import { print } from '../stories/print.ts';
import type { StoryLine } from '../stories/story-lines.ts';
import { formatFault } from './fault.ts';
import type { ClientRequest, Schedule } from './schedule.ts';

const formatRequest = ({ at, node, request }: ClientRequest) =>
  `at ${at} ms: a client sends ${node} ${print(request)}`;

/** Formats a schedule as lines of a story: the cluster first, then its faults and requests in time order. */
export const formatSchedule = (schedule: Schedule): string[] => rememberedTexts(scheduleLines(schedule));

/** The lines of `formatSchedule`, with their kinds and times. */
export const scheduleLines = ({ seed, nodes, until, faults = [], requests = [] }: Schedule): StoryLine[] => {
  const entries = [
    ...faults.map((fault) => ({ at: fault.at, text: formatFault(fault) })),
    ...requests.map((request) => ({ at: request.at, text: formatRequest(request) })),
  ];
  entries.sort((a, b) => a.at - b.at);
  const suffix = entries.length > 0 ? '' : ', with no faults';
  const cluster = { text: `${nodes.join(', ')} for ${until} ms, seed ${seed}${suffix}` };
  return [cluster, ...entries].map((entry) => ({ ...entry, kind: 'step' }));
};
