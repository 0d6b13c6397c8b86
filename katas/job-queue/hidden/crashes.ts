import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { doneAt, plan } from './days';
import { day, hour, inLab, Lab, silent, some } from './lab';

it(
  'still has all jobs after a crash, those that wait and those in somebody’s hands',
  inLab('"We will send it" was said to somebody. The queue that said it had better remember.', (lab) => {
    const id = lab.put('a', { key: 'k', priority: 3 });
    lab.put('b', { at: 50_000 });
    const task = some(lab.take());
    lab.crash();
    expect(lab.take()).toBe(null);
    expect(lab.put('a', { key: 'k' })).toBe(id);
    expect(lab.tell('extend', task, 5_000)).toBe(true);
    lab.crash();
    expect(lab.tell('finish', task, 9_000)).toBe(true);
    lab.crash();
    expect(lab.takeAll(60_000)).toEqual(['b']);
  }),
);

it(
  'goes on with higher tokens after a crash',
  inLab(
    'Counted from 1 again, a token of today is lower than one of yesterday: the guard lets the wrong one in.',
    (lab) => {
      lab.put('a');
      lab.put('b');
      const before = [some(lab.take()), some(lab.take())].map(({ token }) => token);
      lab.crash();
      expect(some(lab.take(10_000)).token, 'the token after the crash').toBeGreaterThan(Math.max(...before));
    },
  ),
);

it(
  'remembers tries, waits, the dead and what is done every day',
  inLab(
    'A queue that forgets its tries with each crash tries for ever the job that crashes it.',
    (lab) => {
      lab.ask({ op: 'daily', name: 'report', time: '02:30', job: 'report' });
      lab.put('a');
      lab.tell('fail', some(lab.take()));
      lab.crash();
      expect(lab.take(1)).toBe(null);
      lab.tell('fail', some(lab.take(5_000)));
      lab.crash();
      expect(lab.dead()).toMatchObject([
        { job: 'a', history: [{ error: 'no paper' }, { error: 'no paper' }] },
      ]);
      lab.wait(3 * day);
      lab.crash();
      expect(lab.takeAll(3 * hour)).toEqual(['report']);
    },
    { tries: 2 },
  ),
);

it(
  'gives no id or token twice, and knows its keys, after a crash with nothing left to do',
  inLab(
    'Counters and keys cannot be rebuilt from the jobs that are left: the finished ones had some, too.',
    (lab) => {
      const id = lab.put('a', { key: '__proto__' });
      const task = some(lab.take());
      lab.tell('finish', task);
      lab.crash();
      expect(lab.put('a', { key: '__proto__' })).toBe(id);
      expect(lab.put('b'), 'the id after the crash').toBeGreaterThan(id);
      expect(some(lab.take()).token, 'the token after the crash').toBeGreaterThan(task.token);
    },
  ),
);

it(
  'keeps due times, priorities and the ends of leases through a crash',
  inLab('A restart is no reason for anything to begin anew.', (lab) => {
    lab.put('taken');
    const { until } = some(lab.take());
    lab.put('before');
    lab.put('after', { at: until + 1 });
    lab.put('at 1,000', { at: 1_000 });
    lab.put('urgent', { priority: 1 });
    lab.wait(5_000);
    lab.crash();
    expect(lab.takeAll(20_000)).toEqual(['urgent', 'before', 'at 1,000', 'taken', 'after']);
  }),
);

it(
  'draws no wait again after a crash',
  story(
    'A queue that replays its requests has to replay its random numbers, too, or it comes back as another queue.',
    (s) => {
      const [steady, lab] = [new Lab(silent(s)), new Lab(s)];
      for (const one of [steady, lab]) {
        one.putMany(6);
        one.failAll(one.takeMany(6));
        one.take();
      }
      lab.crash();
      expect(lab.takeAll(1_000), 'the order, compared with the same run without a crash').toEqual(
        steady.takeAll(1_002),
      );
    },
  ),
);

it(
  'knows after a crash which day was done, and which job the next day replaces',
  inLab('One night, one report, however often the queue starts.', (lab) => {
    plan(lab, '02:30');
    lab.crash();
    expect(doneAt(lab, 3 * hour)).toEqual(['report']);
    lab.crash();
    expect(doneAt(lab, 4 * hour)).toEqual([]);
    lab.wait(day);
    lab.put('invoice');
    lab.crash();
    expect(doneAt(lab, 2 * day + 3 * hour)).toEqual(['invoice', 'report']);
  }),
);

it(
  'keeps the new time and job of a schedule that was replaced just before a crash',
  inLab('The change was acknowledged, so it must be on disk without waiting for a later write.', (lab) => {
    plan(lab, '02:30');
    plan(lab, '04:00');
    lab.crash();
    expect(doneAt(lab, 3 * hour)).toEqual([]);
    plan(lab, '04:00', 'long report');
    lab.crash();
    expect(doneAt(lab, 4 * hour)).toEqual(['long report']);
  }),
);

it(
  'keeps the exact history and the key of a job that dies between crashes',
  inLab(
    'Recovery must restore all of a job. Without its key, a retry of the client brings a dead job back.',
    (lab) => {
      const id = lab.put('a', { key: 'k' });
      lab.tell('fail', some(lab.take(1_234 - lab.now, 'ann')));
      lab.crash();
      some(lab.take(5_678 - lab.now, 'bob'));
      lab.crash();
      const history = [
        { worker: 'ann', at: 1_234, error: 'no paper' },
        { worker: 'bob', at: 5_678, error: 'the lease ended' },
      ];
      expect(lab.dead(10_000)).toEqual([{ id, job: 'a', history }]);
      lab.crash();
      expect(lab.put('a', { key: 'k' })).toBe(id);
      expect(lab.take()).toBe(null);
    },
    { tries: 2 },
  ),
);
