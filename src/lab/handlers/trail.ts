/** The record of everything that was done for a client's request, and the stories that are told from it. */
import { print } from '../../kit/print.ts';
import type { HandlerStory, StoryStep } from '../model/handler-findings.ts';

/** A `StoryStep` whose values are printed only if it is shown. */
export interface Step {
  at: number;
  handler?: string;
  line?: number | undefined;
  call?: string;
  args?: readonly unknown[];
  /** Absent until the call returns. */
  result?: { value: unknown };
  note?: string | undefined;
}

const maxSteps = 30;

/** How likely a request is to explain a failure, from the least to the most. */
export const relevance = { none: 0, failed: 1, repeated: 2, stale: 3, lost: 4, raced: 5 } as const;

/** The workload sees it as an `Exchange`. */
export class Trail {
  readonly sentAt: number;
  answeredAt = Infinity;
  ok = false;
  output: unknown;
  readonly steps: Step[] = [];
  omitted = 0;
  relevance: number = relevance.none;
  /** The other request of a lost update. */
  racedWith: Trail | undefined;
  /** How often its handler has started. */
  runs = 0;

  constructor(call: string, input: unknown, at: number) {
    this.sentAt = at;
    this.steps.push({ at, call, args: [input], note: 'is sent' });
  }

  /** Calls beyond the limit are only counted. */
  add(step: Step, level: number = relevance.none): void {
    if (this.steps.length < (step.call === undefined ? 2 * maxSteps : maxSteps)) this.steps.push(step);
    else this.omitted += 1;
    this.relevance = Math.max(this.relevance, level);
  }
}

export const handlersFile = 'handlers.ts';

/** The global function to which the compiled handlers report the line of each call. */
export const lineTag = '__line';

/** The line of the handlers in which an error was created. */
export function lineOf(error: unknown): number | undefined {
  const line =
    error instanceof Error ? /workspace\/handlers\.ts:(\d+)/.exec(String(error.stack))?.[1] : undefined;
  return line === undefined ? undefined : Number(line);
}

const maxRequests = 3;

/** Of many requests: two that raced, or else those to which something happened. */
function mostRelevant(evidence: readonly Trail[]): Trail[] {
  const all = [...new Set(evidence)];
  if (all.length <= maxRequests)
    return [...new Set(all.flatMap((trail) => [trail, trail.racedWith ?? trail]))];
  const [top, next] = all.toSorted((a, b) => b.relevance - a.relevance) as [Trail, Trail];
  const last = all.at(-1) as Trail;
  return [...new Set([top, top.racedWith ?? (top.relevance === relevance.none ? next : top), last])];
}

/** Interleaves the steps of some requests. The last of `evidence` is the one that showed the failure. */
export function tellStory(title: string, evidence: readonly Trail[], line?: number): HandlerStory {
  const trails = mostRelevant(evidence).sort((a, b) => a.sentAt - b.sentAt);
  const seen = new Set<Step>();
  const steps = trails.flatMap((trail, index) => {
    const request = String.fromCharCode(65 + index);
    const lastCall = trail.steps.findLast(({ call }) => call !== undefined) as Step;
    const rest = trail.omitted > 0 ? [{ at: lastCall.at, note: `…and ${trail.omitted} more calls` }] : [];
    // A batch of messages is one run of a handler for several requests.
    const own = [...trail.steps, ...rest].filter((step) => !seen.has(step) && seen.add(step));
    return own.map((step) => describe(step, request));
  });
  const start = trails[0]?.sentAt ?? 0;
  const inOrder = steps.sort((a, b) => a.atMs - b.atMs).map((step) => ({ ...step, atMs: step.atMs - start }));
  const requests = trails.map((trail, index) => ({
    label: String.fromCharCode(65 + index),
    name: trail.steps[0]?.call ?? '',
    isJob: false,
  }));
  return { title, line, requests, steps: inOrder, decisive: Math.max(0, inOrder.length - 1) };
}

function describe({ at, handler, line, call, args = [], result, note }: Step, request: string): StoryStep {
  const given = args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1);
  return {
    atMs: at,
    request,
    handler,
    line,
    code: call && `${call}(${given.map(print).join(', ')})`,
    result: result && print(result.value),
    note,
  };
}

/** A story as lines of text. */
export function formatStory({ steps }: HandlerStory): string[] {
  return steps.map(({ atMs, request, handler, line, code, result, note }) => {
    const place =
      handler === undefined ? 'client' : line === undefined ? handler : `${handler}, line ${line}`;
    const what = [code, result === undefined ? undefined : `→ ${result}`, code && note ? `(${note})` : note];
    return `${atMs.toFixed(1).padStart(9)} ms  ${request}  ${place}: ${what.filter(Boolean).join(' ')}`;
  });
}
