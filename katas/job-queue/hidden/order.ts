import { expect, it } from 'vitest';
import { fc, property } from 'lockstep/kit';
import { day, inLab, Lab, minute } from './lab';

/** Nobody is in a hurry here. */
const options = { leaseMs: day };

it(
  'hands out first what has been due for longest, and of two the one that was put first',
  inLab(
    'Who has waited longest is next. All else has to be explained to somebody.',
    (lab) => {
      lab.put('late', { at: 300 });
      lab.put('early', { at: 100 });
      lab.put('also early', { at: 100 });
      expect(lab.takeAll(500)).toEqual(['early', 'also early', 'late']);
    },
    options,
  ),
);

it(
  'keeps back what is not due yet, to the ms',
  inLab(
    '"Remind me tomorrow" is worth nothing today.',
    (lab) => {
      lab.put('tomorrow', { at: 5_000 });
      lab.put('today');
      expect(lab.takeAll()).toEqual(['today']);
      expect(lab.takeAll(4_999 - lab.now)).toEqual([]);
      expect(lab.takeAll(1)).toEqual(['tomorrow']);
    },
    options,
  ),
);

it(
  'counts each point of priority like a minute of waiting, so that nobody starves',
  inLab(
    'A password reset goes before 400,000 newsletters. But strictly by priority, the last newsletter is never sent.',
    (lab) => {
      lab.put('newsletter');
      lab.put('archive', { priority: -1 });
      lab.put('reset', { priority: 2 });
      lab.wait(2 * minute + 10);
      lab.put('late reset', { priority: 2 });
      expect(lab.takeAll()).toEqual(['reset', 'newsletter', 'late reset', 'archive']);
    },
    options,
  ),
);

it(
  'keeps back what is not due, whatever its priority',
  inLab(
    'Priority says who is next, not that it is time.',
    (lab) => {
      lab.put('later', { at: minute, priority: 100 });
      lab.put('now');
      expect(lab.takeAll()).toEqual(['now']);
    },
    options,
  ),
);

it(
  'hands out any jobs in the right order, also several in one ms',
  property(
    {
      why: 'All workers ask at once, and what they get must not depend on luck.',
      seed: 1,
      runs: 30,
      of: fc.array(
        fc.record({ at: fc.integer({ min: 0, max: 4 }), priority: fc.integer({ min: -2, max: 2 }) }),
        { minLength: 1, maxLength: 9 },
      ),
    },
    (jobs, s) => {
      const lab = new Lab(s, options);
      const put = jobs.map(({ at, priority }, i) => ({
        op: 'put' as const,
        job: i,
        at: at * minute,
        priority,
      }));
      lab.askAll(put);
      const rank = (i: number) => (jobs[i]?.at ?? 0) - (jobs[i]?.priority ?? 0);
      const expected = jobs.map((_, i) => i).sort((a, b) => rank(a) - rank(b) || a - b);
      expect(lab.takeAll(4 * minute)).toEqual(expected);
    },
  ),
);

it(
  'gives rising ids, and goes by them among more than ten equal jobs',
  inLab(
    'Compared as texts, 10 comes before 9. A heap, too, keeps equals in order only if it is told to.',
    (lab) => {
      const ids = lab.putMany(12);
      expect(ids, 'the ids').toEqual(ids.toSorted((a, b) => a - b));
      expect(
        lab.takeMany(12).map(({ id }) => id),
        'the ids, as they were taken',
      ).toEqual(ids);
    },
  ),
);

it(
  'counts a priority of 0.05 as 3 seconds of waiting',
  inLab('A priority that is rounded moves a job past others that have waited longer.', (lab) => {
    lab.put('slightly urgent', { at: 4_000, priority: 0.05 });
    lab.put('due at 1,001', { at: 1_001 });
    lab.put('due at 999', { at: 999 });
    expect(lab.takeAll(5_000)).toEqual(['due at 999', 'slightly urgent', 'due at 1,001']);
  }),
);
