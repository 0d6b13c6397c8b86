/** Turns the trails of a failure into the story that the learner is shown. */
import type { HandlerStory, StoryStep } from '../../model/handler-findings.ts';
import type { RunState } from '../invocation.ts';
import { attemptsIn, targetOf } from '../stepping/attempt-ref.ts';
import { relevance, type Access, type TrailStep, type Trail } from '../trail.ts';
import { findContributors, withSteps, type Contributors } from './contributors.ts';
import { tellFaults } from './injected-faults.ts';
import { changesOf, itemOf, readsOf, type Journal } from './journal.ts';
import { findOmittedWrites, type ListedStep } from './omitted-writes.ts';
import { Phrases } from './phrases.ts';
import { ValuePrinter } from './readable.ts';
import { findCacheFor, findRelatedSteps } from './related-steps.ts';
import { WriteIndex } from './write-index.ts';

export interface StoryFailure {
  title: string;
  /** The last is the request that showed the failure. */
  evidence: readonly Trail[];
  /** When the workload reported it. */
  at?: number;
  /** The zero of the story's clock, if that is not to be one of its steps. */
  origin?: number;
  /** Prints a timestamp in a value, if not as the time since `origin`. */
  formatTime?: (time: number) => string;
  isException?: boolean;
  /** Of an exception. */
  line?: number | undefined;
  /** False if a request was slow or failed, so that the writers of its data do not matter. */
  isAboutData?: boolean;
  /** Set to tell every step of the evidence, with the indexes of these calls. */
  calls?: readonly { index: number; step: TrailStep }[];
}

/** A longer trail is cut down to the steps that touch what matters. */
const maxPlainSteps = 28;
const keptAtEachEnd = 4;
const keptBetween = 10;
const maxRows = 3;
const maxEvents = 4;

/** The clock of a story starts again after a gap of this length, so that its times stay short. */
const longGapMs = 60_000;

export function tellStory({ journal, injector }: RunState, failure: StoryFailure): HandlerStory {
  const { title, evidence, line, calls } = failure;
  const last = evidence.at(-1);
  // What a write has started can go wrong after its response.
  const until = last?.isRead && !calls ? last.answeredAt : (failure.at ?? Infinity);
  const faults = injector?.steps ?? [];
  const writes = failure.isAboutData === false ? undefined : new WriteIndex(journal, until);
  const contributors: Contributors = writes
    ? gatherSteps(journal, writes, failure, faults, until)
    : { trails: [...evidence], links: [] };
  const trails = contributors.trails.toSorted((a, b) => (a.steps[0]?.order ?? 0) - (b.steps[0]?.order ?? 0));
  const shared = findSharedItems(contributors, faults);
  const own = trails.flatMap((trail) => (calls ? trail.steps : stepsToShow(trail, shared)));
  // A handler that throws before its first call has not answered from its memory.
  const answered = failure.isException ? undefined : last;
  const events = findEvents(journal, own, until, answered);
  const known = [...own, ...contributors.links, ...faults];
  // The nodes of a cache restart together, and the one that had the entry stands for all.
  const isKnown = (event: TrailStep): boolean =>
    known.some(({ at, note }) => at === event.at && note === event.note);
  const all = [...new Set([...known, ...events.filter((event) => !isKnown(event))])];
  // A store can serve a call long after the handler has timed out and carried on.
  const isInTime = ({ at, startedAt, isFault }: TrailStep): boolean => (isFault ? startedAt : at) <= until;
  const steps = all.filter(isInTime).sort(byTime);
  const origin =
    failure.origin ??
    steps.findLast(({ at }, index) => at - (steps[index - 1]?.at ?? -Infinity) > longGapMs)?.at ??
    0;
  const printer = new ValuePrinter(origin, failure.formatTime);
  const requests = trails.map((trail, index) => ({
    label: String.fromCharCode(65 + index),
    name: trail.name,
    isJob: trail.isJob,
    attempts: attemptsIn(trail, steps),
  }));
  // A batch of messages is one run of a handler for several requests.
  const labelOf = ({ causes }: TrailStep): string =>
    requests[trails.findIndex((trail) => causes.includes(trail))]?.label ?? '';
  const describe = ({ step, accesses }: ListedStep): StoryStep => {
    const { at, handler, component, result, note, isFault } = step;
    const unlistedWrites = changesOf(step).length - accesses.length;
    const rows = accesses.map((access) => printer.row(access, step.writes !== undefined));
    return {
      atMs: at - origin,
      request: labelOf(step),
      handler,
      line: step.line,
      component,
      code: printer.call(step),
      result: result && printer.print(result.value),
      note,
      log: step.log,
      target: targetOf(step),
      isFault,
      isPlainSend: step.isPlainSend,
      rows: rows.length > 0 ? rows : undefined,
      ...(unlistedWrites > 0 && { unlistedWrites }),
      ...linkToItems(step, accesses),
      call: calls?.find((sent) => sent.step === step)?.index,
    };
  };
  const logs = new Set(trails.flatMap((trail) => trail.logs).filter(({ at }) => at <= until));
  const listed = [...steps, ...logs]
    .sort(byTime)
    .map((step) => ({ step, accesses: shownAccesses(step, shared) }));
  const omitted = writes ? findOmittedWrites(listed, writes) : [];
  const shown = [...listed, ...omitted].sort((a, b) => byTime(a.step, b.step));
  const openingStep = findOpening(steps, failure, faults);
  const opening = Math.max(
    0,
    shown.findIndex(({ step }) => step === openingStep),
  );
  const hits = failure.isAboutData === false ? [] : (injector?.hits ?? []).filter(({ at }) => at <= until);
  const cause = tellFaults(hits, steps, until, new Phrases(printer, labelOf));
  return { title, cause, line, origin, requests, steps: shown.map(describe), decisive: opening };
}

function gatherSteps(
  journal: Journal,
  index: WriteIndex,
  { evidence, isException }: StoryFailure,
  faults: readonly TrailStep[],
  until: number,
): Contributors {
  const last = evidence.at(-1);
  // A cached response shows what the request that produced it has read.
  const cacheFor = last && findCacheFor(journal, last);
  const witnesses = [...evidence, ...(cacheFor?.causes ?? [])];
  const contributors = findContributors(journal, index, witnesses, faults, until);
  if (isException) return contributors;
  const isAnswer = last?.answeredAt === until;
  const served = isAnswer ? undefined : journal.thirdPartyCalls.findLast(({ at }) => at === until);
  const related = findRelatedSteps(journal, index, contributors.trails, served?.step, until);
  const needed = [last?.steps[0], cacheFor, ...faults, ...related];
  return withSteps(
    contributors,
    needed.filter((step) => step !== undefined),
  );
}

const byTime = (a: TrailStep, b: TrailStep): number => a.at - b.at || a.order - b.order;

function accessesOf(step: TrailStep): Access[] {
  return step.writes ? changesOf(step) : readsOf(step);
}

/** The rows, entries and objects that one step of the story writes and another uses, or that a fault has hit. */
function findSharedItems({ trails, links }: Contributors, faults: readonly TrailStep[]): Set<string> {
  const steps = new Set([...trails.flatMap((trail) => trail.steps), ...links]);
  const users = new Map<string, Set<unknown>>();
  const written = new Set<string>();
  for (const step of steps) {
    for (const access of accessesOf(step)) {
      const item = itemOf(step, access);
      users.set(item, (users.get(item) ?? new Set()).add(step.causes[0]));
      if (step.writes) written.add(item);
    }
  }
  const calls = faults.filter(({ call }) => call !== undefined);
  const hit = calls.flatMap((step) => accessesOf(step).map((access) => itemOf(step, access)));
  return new Set([...[...written].filter((item) => (users.get(item)?.size ?? 0) > 1), ...hit]);
}

function stepsToShow(trail: Trail, shared: ReadonlySet<string>): TrailStep[] {
  const matters = (step: TrailStep): boolean =>
    step.call === undefined ||
    step.relevance > relevance.none ||
    accessesOf(step).some((access) => shared.has(itemOf(step, access)));
  // A job's loop mostly writes rows that have no part in the failure.
  const loopLines = new Set(
    trail.steps.filter((step) => trail.isJob && step.writes && matters(step)).map(({ line }) => line),
  );
  const steps = trail.steps.filter((step) => !step.writes || !loopLines.has(step.line) || matters(step));
  const between = steps.slice(keptAtEachEnd, -keptAtEachEnd).filter(matters).slice(-keptBetween);
  const ofClient = steps.filter(({ handler }) => handler === undefined);
  const shown = new Set([
    ...steps.slice(0, keptAtEachEnd),
    ...(steps.length <= maxPlainSteps ? steps : between),
    ...steps.slice(-keptAtEachEnd),
    ...ofClient,
  ]);
  const hidden = trail.steps.length - shown.size;
  const last = trail.steps.findLast(({ handler }) => handler !== undefined);
  if (hidden === 0 || !last) return [...shown];
  const note = `has taken ${hidden} more ${hidden === 1 ? 'step' : 'steps'}, which are left out`;
  const { at, order, causes, handler } = last;
  return [...shown, { at, startedAt: at, order, causes, handler, note, relevance: relevance.none }];
}

/** The crashes and restarts during a story. A planned restart matters only to a handler that answers from its memory. */
function findEvents(
  { events }: Journal,
  steps: readonly TrailStep[],
  until: number,
  last: Trail | undefined,
): TrailStep[] {
  const from = Math.min(...steps.map(({ at }) => at));
  const usesMemory = last?.steps.every(({ component }) => component === undefined);
  const isInTime = ({ at, isFault }: TrailStep): boolean =>
    at >= from && (isFault ? at < until : at <= until);
  return events.filter((event) => isInTime(event) && (event.isFault || usesMemory)).slice(-maxEvents);
}

function shownAccesses(step: TrailStep, shared: ReadonlySet<string>): Access[] {
  const accesses = accessesOf(step);
  const important = accesses.filter((access) => shared.has(itemOf(step, access)));
  const isEvent = step.causes.length === 0;
  const showsAll = !isEvent && (accesses.length <= maxRows || (step.writes && important.length === 0));
  return (showsAll ? accesses : important).slice(0, maxRows);
}

/** A call names its items in its arguments, even if it never reaches the store. */
function linkToItems(step: TrailStep, shown: readonly Access[]): Pick<StoryStep, 'hasItems' | 'items'> {
  const { attempt, callee, args = [], writes } = step;
  if (!attempt && shown.length > 0)
    return { hasItems: true, items: shown.map((access) => itemOf(step, access)) };
  const isStore = callee === 'database' || callee === 'cache' || callee === 'object-store';
  return isStore && (args.length > 0 || writes) ? { hasItems: true } : {};
}

/**
 * The editor marks the line of the current step, so a trace opens on a line only at an injected fault or an exception.
 * Otherwise, it opens on the last step without a line of the request that showed the failure: usually its response.
 */
function findOpening(
  steps: readonly TrailStep[],
  { line, evidence }: StoryFailure,
  faults: readonly TrailStep[],
): TrailStep | undefined {
  const fault = faults.findLast((step) => steps.includes(step));
  if (fault) return fault;
  const witness = evidence.at(-1);
  const neutral = steps.filter((step) => step.line === undefined || step.line === line);
  return neutral.findLast(({ causes }) => witness && causes.includes(witness)) ?? neutral.at(-1);
}
