import type { Failure, Report, StageReport, TestRef } from '../../domain/report.ts';
import type { EngineEvent, Finding } from './events.ts';
import type { Exit, Job, Runtime } from './runtime.ts';
import { watch } from './watchdog.ts';
import type { Overrun, Pace } from './watchdog.ts';

/**
 * Takes a job through as many attempts as it needs: a world that falls silent or dies costs the test that
 * ran in it, and the tests after it go on in a fresh world. Returns what ended the run before its time: a world
 * that does not start says nothing about the submission, so nobody is charged with it.
 */
export async function supervise(
  job: Job,
  runtime: Runtime,
  say: (event: Finding) => void,
  report: () => Report,
  signal: AbortSignal,
): Promise<Failure | undefined> {
  const pace: Pace = { slowness: 1, spentMs: new Map() };
  let hung = 0;
  let next: Job | undefined = job;
  while (next) {
    // Whoever listens may have heard enough when a test was given up: a world begun now would never be told to end.
    if (signal.aborted) return stopped;
    const end = await attempt(next, runtime, say, report, pace, signal);
    if (signal.aborted) return stopped;
    if (end.how === 'finished') return undefined;
    if (!end.wasReady) return notStarted(end);
    if (end.how === 'overrun') hung += 1;
    settleStage(next, say, report(), end);
    next = remaining(job, report(), patience(job, report(), pace, hung));
  }
  return undefined;
}

/** How an attempt ended, whether its world had got as far as the learner's code, and what was known of the test that ran. */
type End = (Exit | { how: 'overrun'; what: Overrun }) & { wasReady: boolean; known: Failure[] };

async function attempt(
  job: Job,
  runtime: Runtime,
  say: (event: Finding) => void,
  report: () => Report,
  pace: Pace,
  signal: AbortSignal,
): Promise<End> {
  const world = new AbortController();
  const stop = (): void => world.abort();
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();
  let overrun: Overrun | undefined;
  let wasReady = false;
  let known: Failure[] = [];
  const watchdog = watch(job, pace, running(report())?.id, (what) => {
    overrun = what;
    world.abort();
  });
  const listen = (event: EngineEvent): void => {
    if (world.signal.aborted) return;
    watchdog.see(event);
    if (event.type === 'ready') wasReady = true;
    else if (event.type === 'test-failing') known = event.failures;
    else if (event.type !== 'idle' && event.type !== 'finished' && !isRepeated(event, report())) say(event);
    if (event.type === 'test-started') known = [];
  };
  const exit = await runtime.run(job, listen, world.signal);
  watchdog.stop();
  signal.removeEventListener('abort', stop);
  return { ...(overrun ? { how: 'overrun', what: overrun } : exit), wasReady, known };
}

/** A later attempt announces its stage again; the first announcement stands. */
const isRepeated = (event: Finding, report: Report): boolean =>
  event.type === 'stage-started' && stageOf(report, event.stage)?.state === 'running';

const stageOf = (report: Report, id: string): StageReport | undefined =>
  report.stages.find((stage) => stage.id === id);

const running = (report: Report): StageReport | undefined =>
  report.stages.find(({ state }) => state === 'running');

/** Charges the end to the test that was running or, if none was, to the stage, which then ends. */
function settleStage(
  job: Job,
  say: (event: Finding) => void,
  report: Report,
  end: Exclude<End, { how: 'finished' }>,
): void {
  const stage = running(report);
  const test = stage?.tests.find(({ outcome }) => outcome === 'running');
  const failure = end.how === 'overrun' ? overran(end.what) : crashed(end.reason);
  const durationMs = end.how === 'overrun' ? end.what.afterMs : 0;
  const whole = end.how === 'overrun' && end.what.scope === 'stage';
  // What had failed by then is the verdict: how far the rest got is for the speed of the machine to decide.
  const isKnown = end.known.length > 0;
  const outcome = isKnown ? 'failed' : end.how === 'overrun' ? 'timeout' : 'crashed';
  const failures = isKnown ? end.known : [failure];
  if (test) say({ type: 'test-finished', id: test.id, outcome, durationMs, failures });
  if (stage && test && !whole && stage.tests.some(({ id, outcome: o }) => id !== test.id && o === 'pending'))
    return;
  const id = stage?.id ?? nextStage(job, report);
  if (id === undefined) return;
  if (!stage) say({ type: 'stage-started', stage: id, tests: [] satisfies TestRef[] });
  say({ type: 'stage-finished', stage: id, durationMs, failures: test && !whole ? [] : [failure] });
}

const nextStage = (job: Job, report: Report): string | undefined =>
  job.stages.find(({ id }) => stageOf(report, id)?.state === 'pending')?.id;

/** What is still owed after an attempt that broke off, with `testMs` for each test. */
function remaining(job: Job, report: Report, testMs: number): Job | undefined {
  const judged = report.stages.filter(({ state }) => state === 'passed' || state === 'failed');
  if (job.stopAtFailure && judged.some(({ state }) => state === 'failed')) return undefined;
  const open = job.stages.filter(({ id }) => !judged.some((stage) => stage.id === id));
  if (open.length === 0) return undefined;
  const current = running(report);
  const decided = (current?.tests ?? []).filter(({ outcome }) => outcome !== 'pending').map(({ id }) => id);
  // The engine cannot know that a decided test failed, so a stage that is resumed is the last of its job.
  const stages = job.stopAtFailure && current ? open.slice(0, 1) : open;
  return { ...job, stages, decided, limits: { ...job.limits, testMs } };
}

/** No test is given less, in ms: to start a world and a first test takes a part of it. */
const leastMs = 250;

/**
 * Someone whose code loops in every test must not wait for each of them: a quarter of the time, then an eighth, and no
 * more than lets every test have its turn before the stage has used up its time.
 */
function patience({ limits }: Job, report: Report, pace: Pace, hung: number): number {
  if (hung === 0) return limits.testMs;
  const stage = running(report);
  const waiting = stage?.tests.filter(({ outcome }) => outcome === 'pending').length ?? 0;
  // The stage has failed by now: a slow computer's longer turns have to fit into the same time on the clock.
  const leftMs = (limits.suiteMs - (pace.spentMs.get(stage?.id ?? '') ?? 0)) / pace.slowness;
  const fair = leftMs / (waiting + 1) - leastMs;
  const less = Math.max(2 * leastMs, limits.testMs / (hung > 1 ? 8 : 4));
  return Math.round(Math.min(limits.testMs, Math.max(leastMs, Math.min(less, fair))));
}

const notStarted = (end: Exclude<End, { how: 'finished' }>): Failure => ({
  kind: 'crash',
  message: `Your code was not run: ${end.how === 'died' ? `${end.reason}.` : overran(end.what).message}`,
  why: 'This says nothing about your code. Try again; if it stays so, reload the page.',
});

function overran({ scope, afterMs, isWaiting, slowness }: Overrun): Failure {
  const ms = `${String(Math.round(afterMs))} ms`;
  const message = {
    start: `what runs it had not started after ${ms}.`,
    test: isWaiting
      ? `This test was still waiting after ${ms}: a promise was never settled.`
      : `This test was still running after ${ms} and was ended.`,
    hook: `What is done before and after the tests was still going on after ${ms}.`,
    load: `The file was still being loaded after ${ms}; no test could start.`,
    stage: `This stage used up its time of ${ms}; the tests after this point did not get their turn.`,
  }[scope];
  return { kind: 'timeout', message, why: isWaiting ? unsettled : slowness > 1 ? slow(slowness) : loop };
}

const unsettled =
  'Usually a promise whose `resolve` is never called, or an `await` of something that never comes.';
const loop = 'Usually a loop whose condition never becomes false, or far more work than the input calls for.';
const slow = (times: number): string =>
  `A loop that never ends, or too much work: this computer was ${String(times)} times slower than usual, and was given that much more time.`;

const crashed = (reason: string): Failure => ({
  kind: 'crash',
  message: `The code ended the world it ran in: ${reason}.`,
  why: 'Usually memory that grows without bound: an entry that is never removed, or a list that links to itself.',
});

const stopped: Failure = {
  kind: 'crash',
  message: 'The run was stopped.',
  why: 'Tests that had not finished by then have no verdict.',
};
