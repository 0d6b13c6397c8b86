import { plural } from '../../../domain/text.ts';
import type {
  HandlerStory,
  StoryCause,
  StoryRow,
  StoryStep,
  StoryValue,
} from '../../model/handler-findings.ts';
import { formatStoryTime } from './readable.ts';

const timeWidth = 9;

export const formatCause = ({ text }: StoryCause): string => `Fault: ${text}`;

/** A story as lines of text. `!` marks a fault, and the rows that a step has changed follow it. */
export function formatStory({ steps }: HandlerStory): string[] {
  const indent = ' '.repeat(timeWidth + 7);
  return steps.flatMap((step) => {
    const changes = (step.rows ?? []).filter(({ isWrite }) => isWrite);
    const details = [...changes.map(formatChange), ...describeUnlistedWrites(step)];
    return [formatStep(step), ...details.map((line) => indent + line)];
  });
}

/** One line if a step lists only some of its changes, and otherwise none. */
export function describeUnlistedWrites({ rows, unlistedWrites }: StoryStep): string[] {
  return rows && unlistedWrites ? [`and ${plural(unlistedWrites, 'more change')}`] : [];
}

function formatStep(step: StoryStep): string {
  const { atMs, request, code, result, note, log, isFault } = step;
  const what = [code, result === undefined ? undefined : `→ ${result}`, code && note ? `(${note})` : note];
  if (log !== undefined) what.push(`logs ${log}`);
  const time = formatStoryTime(atMs).padStart(timeWidth);
  return `${time} ${isFault ? '!' : ' '} ${request.padEnd(1)}  ${placeOf(step)}: ${what.filter(Boolean).join(' ')}`;
}

function placeOf({ request, component, handler, line }: StoryStep): string {
  if (request === '') return component ?? '';
  if (handler === undefined) return 'client';
  return line === undefined ? handler : `${handler}, line ${line}`;
}

function formatChange({ name, before, after }: StoryRow): string {
  const old = formatValue(before);
  const next = formatValue(after);
  // Writing the same value can still change its TTL.
  const verb = after ? 'rewritten as' : 'stays';
  return old === next ? `${name}: ${verb} ${old}` : `${name}: ${old} → ${next}`;
}

function formatValue(value: StoryValue | undefined): string {
  if (!value) return 'absent';
  const columns = Object.entries(value).map(([column, text]) => `${column}: ${text}`);
  return columns.length === 0 ? 'present' : `{ ${columns.join(', ')} }`;
}
