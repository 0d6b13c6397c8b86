import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { expectAllOrNone, expectWorkSurvives, finishUnderFaults, forEachFault } from './faults';
import { randomCalls } from './random-calls';
import { Site } from './site';
import { expectFeeds, expectInTheEnd, names, relate, write } from './steps';
import './fan-out';

it(
  'finishes the work, whichever call of the store fails',
  story('A job that leaves the queue before it is done is lost with the first failure.', async (s) => {
    const prepare = async () => {
      const site = new Site(s, 2);
      await site.follow('ann', 'bob');
      await site.finish();
      await site.post('bob');
      await site.follow('cy', 'bob');
      return site;
    };
    await expectWorkSurvives(prepare, ['ann', 'cy']);
  }),
);

it(
  'leaves out no batch of a long job when the store fails',
  story('If progress is written before the copies, a failure between the two skips them.', async (s) => {
    const site = new Site(s, 2);
    const fans = names('fan', 105);
    await relate(site, fans, 'follow', ['bob']);
    await write(site, ['cy'], 100);
    await site.finish();
    await site.post('bob');
    await finishUnderFaults(site);
    await site.follow('ann', 'cy');
    await finishUnderFaults(site);
    await expectFeeds(site, ['ann', ...fans]);
  }),
);

it(
  'shows a post that rejected to all followers or to none',
  story(
    'A post that is stored without its job is seen by later followers, and never by those of today.',
    async (s) => {
      await forEachFault(async (fault) => {
        const site = new Site(s, 2);
        await relate(site, ['ann', 'cy'], 'follow', ['bob']);
        await site.finish();
        return expectAllOrNone(site, fault);
      });
    },
  ),
);

it(
  'completes a follow that failed half-way when it is repeated',
  story('The second call must not take the half that is stored for the whole.', async (s) => {
    await forEachFault(async (fault) => {
      const site = new Site(s, 2);
      await site.post('bob');
      await site.finish();
      await site.failing(fault).follow('ann', 'bob');
      await site.finish();
      await site.post('bob');
      await expectInTheEnd(site, ['ann']);
      return site;
    });
  }),
);

it(
  'completes a follow that is retried on the server where it failed',
  story('What a server remembers of the failed attempt must not make it skip the retry.', async (s) => {
    await forEachFault(async (fault) => {
      const site = new Site(s, 2);
      site.retriesOn = 'the same server';
      await site.post('bob');
      await site.finish();
      await site.failing(fault).follow('ann', 'bob');
      await expectInTheEnd(site, ['ann']);
      await site.post('bob');
      await expectInTheEnd(site, ['ann']);
      return site;
    });
  }),
);

it(
  'finishes a job that has failed 30 times in a row',
  story(
    'An outage says nothing about the job. Dropping it loses a post that was acknowledged.',
    async (s) => {
      await forEachFault(async (fault) => {
        const site = new Site(s, 2);
        await site.follow('ann', 'bob');
        await site.finish();
        await site.post('bob');
        await site.briefly(
          `work() is called 30 times; each time, its call ${fault.at} of the store rejects`,
          async () => {
            for (let i = 0; i < 30; i++) await site.failing(fault).work();
          },
        );
        await expectInTheEnd(site, ['ann']);
        return site;
      });
    },
  ),
);

it(
  'has the right feeds while work is done in parts (random calls)',
  randomCalls(2, 8, 'Posts, follows and work come in any order, on any server.'),
);
