import { expect, it } from 'vitest';
import { story, type Story } from 'lockstep/kit';
import type { QueueOptions, Request, Task } from './api';
import { Lab, minute, silent } from './lab';

/** What a careful client does: without an answer, it asks again. */
const insist = (lab: Lab, request: Request): unknown => {
  for (let n = 0; n < 5; n++) {
    const answer = lab.ask(request);
    if (answer !== undefined) return answer;
    lab.wait(5);
  }
  throw new Error(`The queue was asked five times for '${request.op}', and never answered.`);
};

/** Has two jobs done by one worker, and returns what was done, in order; a crash strikes where it was told to. */
const work = (lab: Lab): unknown[] => {
  const done: unknown[] = [];
  const tokens: number[] = [];
  const [first, second] = ['a', 'b'].map((job) => insist(lab, { op: 'put', job, key: job }) as number);
  expect(second, 'the id of the second job').toBeGreaterThan(first as number);
  for (let turn = 0; turn < 9 && done.length < 2; turn++) {
    const task = insist(lab, { op: 'take', worker: 'ann' }) as Task | null;
    if (!task) {
      lab.wait(10_000); // Somebody's answer was lost: the lease has to end.
      continue;
    }
    expect(task.token, 'the new token').toBeGreaterThan(Math.max(0, ...tokens));
    tokens.push(task.token);
    done.push(task.job);
    insist(lab, { op: 'finish', id: task.id, token: task.token });
  }
  lab.wait(50_000);
  expect(insist(lab, { op: 'take', worker: 'ann' }), 'take, when all jobs are finished').toBe(null);
  return done;
};

/** Ends the search for a queue whose timers never stop writing. */
const mostSteps = 200;

/** Runs `body` with a crash after each step. To keep none or all of the unsynced writes at each step gives every state of the disk. */
const atEveryStep = (s: Story, body: (lab: Lab) => void, options?: Partial<QueueOptions>): void => {
  const run = (told: Story, after: number, kept: number): boolean => {
    const lab = new Lab(told, options);
    told.say(
      `(the power will fail after ${after} more writes, syncs and answers; what is not synced is ${kept ? 'kept' : 'lost'})`,
    );
    lab.doom(after, kept);
    body(lab);
    lab.wait(2);
    return lab.hasRestarted;
  };
  for (let after = 1; after <= mostSteps; after++) {
    for (const kept of [0, after]) {
      try {
        if (!run(silent(s), after, kept)) return;
      } catch (error) {
        run(s, after, kept);
        throw error;
      }
    }
  }
};

it(
  'loses and doubles no job, at whatever write or answer the power fails',
  story(
    'Between two writes there is a moment at which the disk knows the one and not the other. Some night, that is the moment.',
    (s) =>
      atEveryStep(s, (lab) => expect(work(lab).toSorted(), 'the jobs that were done').toEqual(['a', 'b'])),
  ),
);

/** Has a daily job fail at its only try. */
const failDaily = (lab: Lab): void => {
  insist(lab, { op: 'daily', name: 'report', time: '00:01', job: 'report' });
  lab.wait(minute);
  const task = insist(lab, { op: 'take', worker: 'ann' }) as Task | null;
  if (task) insist(lab, { op: 'fail', id: task.id, token: task.token, error: 'no paper' });
  lab.wait(minute);
  expect(insist(lab, { op: 'take', worker: 'ann' }), 'take, after the only try').toBe(null);
  const history = [{ worker: 'ann', error: task ? 'no paper' : 'the lease ended' }];
  expect(insist(lab, { op: 'dead' }), 'the dead').toMatchObject([{ job: 'report', history }]);
};

it(
  'puts a daily job once and gives it up once, at whatever write or answer the power fails',
  story(
    'To put a job and note its day are two changes, and so are to remove a job and list it as dead. Both happen, or neither.',
    (s) => atEveryStep(s, failDaily, { tries: 1 }),
  ),
);
