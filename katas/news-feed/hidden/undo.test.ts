import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { expectWorkSurvives, forEachFault } from './faults';
import { randomCalls } from './random-calls';
import { Site } from './site';
import { expectErased, expectInTheEnd, expectThroughout, names, relate, write } from './steps';
import './at-once';
import './clean-up';
import './end-of-fame';
import './side-effects';

it(
  'completes an unfollow, remove, mute or unmute that failed half-way when it is repeated',
  story('A put and a delete are two calls, and the store can fail between them.', async (s) => {
    for (const change of ['unfollow', 'remove', 'mute', 'unmute'] as const)
      await forEachFault(async (fault) => {
        const site = new Site(s, 5, change === 'remove' ? 3 : 2);
        await relate(site, ['ann', 'bob'], 'follow', ['zoe']);
        const id = await site.post('zoe', 'My secret');
        if (change === 'unmute') await site.mute('ann', 'zoe');
        await site.finish();
        site.failing(fault);
        await (change === 'remove' ? site.remove(id) : site[change]('ann', 'zoe'));
        await site.post('zoe');
        await expectThroughout(site, ['ann', 'bob']);
        if (change === 'remove') expectErased(site, 'My secret');
        await site.follow('ann', 'zoe');
        await site.post('zoe');
        await expectInTheEnd(site, ['ann', 'bob']);
        return site;
      });
  }),
);

it(
  'completes an unfollow, remove, mute or unmute that is retried on the server where it failed',
  story('What a server remembers of the failed attempt must not make it skip the retry.', async (s) => {
    for (const change of ['unfollow', 'remove', 'mute', 'unmute'] as const)
      await forEachFault(async (fault) => {
        const site = new Site(s, 5);
        site.retriesOn = 'the same server';
        await site.follow('ann', 'zoe');
        const id = await site.post('zoe');
        if (change === 'unmute') await site.mute('ann', 'zoe');
        await site.finish();
        site.failing(fault);
        await (change === 'remove' ? site.remove(id) : site[change]('ann', 'zoe'));
        await expectThroughout(site.on('b'), ['ann']);
        return site;
      });
  }),
);

it(
  'cleans up and counts once after an unfollow that failed and was repeated',
  story(
    'The second call finds the follow gone. The rest has to be done by then, and only once.',
    async (s) => {
      await forEachFault(async (fault) => {
        const site = new Site(s, 5, 2);
        await site.follow('eve', 'zoe');
        await site.failing(fault).unfollow('eve', 'zoe');
        await site.follow('ann', 'zoe');
        await write(site, ['zoe'], 35);
        await site.finish();
        await site.failing(fault).unfollow('ann', 'zoe');
        await write(site, ['zoe'], 30);
        await expectInTheEnd(site, ['ann'], 1);
        await relate(site, ['bob', 'cy'], 'follow', ['zoe']);
        await site.finish();
        await site.follow('dan', 'zoe');
        await site.finish();
        await site.expectPage('dan', 1);
        return site;
      });
    },
  ),
);

it(
  'no longer counts a follower whose unfollow failed and was repeated',
  story(
    'A count that stays too high keeps an author famous, and every follower pays for that.',
    async (s) => {
      await forEachFault(async (fault) => {
        const site = new Site(s, 5, 2);
        await site.briefly(
          'for each of 32 authors: bob follows, his unfollow meets a failure of the store, ann follows',
          async () => {
            for (const author of names('author', 32)) {
              await site.follow('bob', author);
              await site.failing(fault).unfollow('bob', author);
              await site.follow('ann', author);
            }
          },
        );
        await expectInTheEnd(site, ['ann'], 1);
        return site;
      });
    },
  ),
);

it(
  'ends an author’s fame without a loss, whichever call of the store fails',
  story('The copies have to be stored before the fetching stops.', async (s) => {
    const prepare = async () => {
      const site = new Site(s, 5, 2);
      await relate(site, ['ann', 'bob'], 'follow', ['zoe']);
      await site.post('zoe');
      await site.finish();
      await site.unfollow('bob', 'zoe');
      return site;
    };
    await expectWorkSurvives(prepare, ['ann', 'bob']);
  }),
);

it(
  'has the right feeds whatever people do (random calls)',
  randomCalls(5, 50, 'Every rule holds together with every other.'),
);
