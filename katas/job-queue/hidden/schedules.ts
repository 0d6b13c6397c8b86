import { expect, it } from 'vitest';
import type { Job } from './api';
import { doneAt, plan } from './days';
import { day, hour, inLab, some } from './lab';
import { similarNames } from './similar-names';

it(
  'replaces the job of a schedule whose time stays the same, however similar the new job is',
  inLab('A deployment often changes only the payload. The old one must not keep running.', (lab) => {
    const jobs: Job[] = ['long report', { pages: 1, colour: true }, { pages: 2 }, { pages: 3 }, 1, '1', null];
    plan(lab, '02:30');
    for (const [days, job] of [...jobs, ...similarNames].entries()) {
      plan(lab, '02:30', job);
      expect(doneAt(lab, days * day + 3 * hour)).toEqual([job]);
    }
  }),
);

it(
  'keeps the payload of a job that is already due when only the job of its schedule is replaced',
  inLab('A replacement applies from now on. The job that became due last night is not part of it.', (lab) => {
    plan(lab, '02:30');
    plan(lab, '02:30', 'long report', 'report', 3 * hour);
    expect(doneAt(lab, 4 * hour)).toEqual(['report']);
    expect(doneAt(lab, day + 3 * hour)).toEqual(['long report']);
  }),
);

it(
  'keeps schedules apart whose names differ only in case, spaces, leading zeros or Unicode form',
  inLab('If two names are merged, the second schedule silently cancels the first.', (lab) => {
    for (const name of similarNames) plan(lab, '02:30', name, name);
    expect(doneAt(lab, 3 * hour).toSorted()).toEqual(similarNames.toSorted());
  }),
);

it(
  'replaces only the missed job of the same schedule, not other jobs with the same payload',
  inLab('A report that a client or another schedule asked for is a different job.', (lab) => {
    lab.put('report');
    plan(lab, '02:30', 'report', 'sales');
    plan(lab, '02:30', 'report', 'stock');
    lab.put('invoice', { at: 4 * hour });
    lab.dead(5 * hour);
    expect(doneAt(lab, day + 3 * hour)).toEqual(['report', 'invoice', 'report', 'report']);
  }),
);

it(
  'runs a schedule although clients have used keys made of its name and time',
  inLab(
    'Clients may choose any key. A key that the queue makes up for a daily job can collide with one.',
    (lab) => {
      const keys = ['report', 'daily:report'];
      for (const separator of ':/@-')
        for (const suffix of [2.5 * hour, 0, '1970-01-01'])
          keys.push(['report', suffix].join(separator), ['daily', 'report', suffix].join(separator));
      lab.askAll(keys.map((key) => ({ op: 'put', job: 'next week', key, at: 7 * day })));
      plan(lab, '02:30');
      expect(doneAt(lab, 3 * hour)).toEqual(['report']);
    },
  ),
);

it(
  'runs a schedule again after its job is dead, with a full set of tries and a history of its own',
  inLab(
    'The printer was broken on Monday. That says nothing about the report of Tuesday.',
    (lab) => {
      plan(lab, '02:30');
      for (const today of [0, day]) {
        lab.tell('fail', some(lab.take(today + 3 * hour - lab.now, 'ann')));
        lab.tell('fail', some(lab.take(5_000, 'bob')));
      }
      const dead = { job: 'report', history: [{ worker: 'ann' }, { worker: 'bob' }] };
      expect(lab.dead()).toMatchObject([dead, dead]);
    },
    { tries: 2 },
  ),
);
