/** Finds the call that went wrong, from what the failure says. */
import type { Failure } from '../../domain/report.ts';
import type { Call } from '../../domain/steps/recording.ts';
import { z } from '../../domain/zod.ts';
import type { Handler, RawRecording } from './job.ts';

const traceSchema = z.object({
  events: z.array(z.object({ kind: z.string(), at: z.number(), node: z.string().optional() })),
  culprit: z.number().optional(),
});

function readTrace(text = ''): z.infer<typeof traceSchema> {
  try {
    return traceSchema.parse(JSON.parse(text));
  } catch {
    return { events: [] };
  }
}

const handlerKinds = new Set(['start', 'restart', 'deliver', 'timer', 'request']);
const faultKinds = new Set(['crash', 'pause', 'resume']);

/** The handler that an event of the failure's trace belongs to. By default, the event is the culprit. */
export function handlerOf({ trace }: Failure, index?: number): Handler | undefined {
  const { events, culprit = events.length - 1 } = readTrace(trace);
  const soFar = events.slice(0, (index ?? culprit) + 1);
  const event = index === undefined ? soFar.findLast(({ node }) => node) : events[index];
  if (event?.node === undefined) return undefined;
  if (index !== undefined && faultKinds.has(event.kind)) return undefined;
  const { node } = event;
  const handlers = soFar.filter((other) => other.node === node && handlerKinds.has(other.kind));
  const last = handlers.pop();
  if (!last) return undefined;
  const twins = handlers.filter(({ kind, at }) => kind === last.kind && at === last.at);
  return { node, kind: last.kind === 'restart' ? 'start' : last.kind, at: last.at, nth: twins.length };
}

/** Printers differ in their quotes, spaces and order of keys, so values are compared by their words. */
const wordsOf = (text: string): string =>
  text
    .match(/[\p{L}\p{N}-]+/gu)
    ?.sort()
    .join() ?? text;

/** A value that many calls return, or that the test may have counted itself. Only the last few calls can match it. */
const commonValue = /^(?:-?\d+|true|false|null|undefined|none)$/i;
const recentCalls = 3;

function failedCall(calls: readonly Call[], { message, received }: Failure): number {
  const status = /\bstatus: (\d+)/.exec(received ?? '')?.[1] ?? received;
  const earliest = commonValue.test(received ?? '') ? calls.length - recentCalls : 0;
  const clues: ((call: Call, index: number) => boolean)[] = [
    ({ hasThrown, outcome = '' }) =>
      hasThrown === true && message.includes(outcome.replace(/^\w+: |…$/g, '')),
    ({ text }) => message.includes(text),
    ({ outcome }, index) =>
      index >= earliest &&
      outcome !== undefined &&
      received !== undefined &&
      wordsOf(outcome) === wordsOf(received),
    ({ outcome = '' }) => status !== undefined && /^Response\((\d+)/.exec(outcome)?.[1] === status,
    ({ text }) => text.endsWith(')'),
  ];
  const matches = clues.map((clue) => calls.findLastIndex(clue));
  return matches.find((index) => index >= 0) ?? calls.length - 1;
}

/** The step to show first: where the failed call was stopped, where its error arose, or else its first. */
export function openingStep({ calls, steps, focus, isStopped }: RawRecording, failure: Failure): number {
  const call = focus ?? failedCall(calls, failure);
  const own = steps.filter((step) => step.call === call);
  const last = own.at(-1);
  if (!last || (isStopped && last === steps.at(-1))) return steps.length - 1;
  const throwsLast = last.kind === 'throw' && calls[call]?.hasThrown;
  const opening = throwsLast ? own.findLastIndex(({ kind }) => kind !== 'throw') + 1 : 0;
  return steps.indexOf(own[opening] ?? last);
}
