import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { Site } from './site';
import { expectFeeds, expectInTheEnd, expectThroughout, names, relate, write } from './steps';

it(
  'copies nothing for an author with just enough followers to be famous, or more',
  story('While a million copies are made, the posts of everybody else wait.', async (s) => {
    const site = new Site(s, 3, 210);
    const fans = names('fan', 210);
    await relate(site, fans, 'follow', ['zoe']);
    await site.finish();
    await site.on('b').post('zoe');
    await expectInTheEnd(site, fans);
    await site.follow('ann', 'zoe');
    await site.finish();
    await site.post('zoe');
    await expectInTheEnd(site, ['ann', 'fan1']);
  }),
);

it(
  'copies no older posts to a new follower of a famous author, and reads only the newest',
  story('The famous gain followers all day, and have written a lot.', async (s) => {
    const site = new Site(s, 3, 1);
    await site.follow('bob', 'zoe');
    await write(site, ['zoe'], 130);
    await site.finish();
    await site.follow('ann', 'zoe');
    await expectInTheEnd(site, ['ann', 'bob'], 1);
    await site.expectPage('ann', 100);
  }),
);

it(
  'still copies for authors who lack one follower, however often the others follow',
  story('Each author who is taken for famous makes every page of every follower dearer.', async (s) => {
    const site = new Site(s, 3, 2);
    const authors = names('author', 65);
    await relate(site, ['ann', 'ann'], 'follow', authors);
    await write(site, authors, 1);
    await expectInTheEnd(site, ['ann'], 1);
  }),
);

it(
  'pays only for the famous authors whom this user follows',
  story('A site has thousands of famous authors, and a reader follows a few.', async (s) => {
    const site = new Site(s, 3, 1);
    const stars = names('star', 125);
    await relate(site, ['bob'], 'follow', stars);
    await site.follow('ann', 'star1');
    await write(site, stars, 1);
    await expectInTheEnd(site, ['ann', 'cy'], 1);
    await site.expectPage('bob', 100);
  }),
);

it(
  'merges copied and fetched posts into one order',
  story('The reader must not notice which way a post has come.', async (s) => {
    const site = new Site(s, 3, 2);
    await relate(site, ['ann', 'anna'], 'follow', ['zo', 'zoe']);
    await site.follow('ann', 'bob');
    await write(site, ['zoe', 'bob', 'zo'], 3, 0);
    await write(site, ['zoe'], 5);
    await site.at(5).post('zo');
    await site.finish();
    for (const limit of [1, 4, 7, 20]) await site.expectPage('ann', limit);
    await expectFeeds(site, ['an', 'anna']);
  }),
);

it(
  'shows a post once that was copied before its author became famous',
  story('Such a post is in the reader’s list and in the author’s.', async (s) => {
    const site = new Site(s, 3, 2);
    await relate(site, ['ann'], 'follow', ['bob', 'zoe']);
    await write(site, ['bob', 'zoe'], 3);
    await site.finish();
    await site.follow('cy', 'zoe');
    await expectThroughout(site, ['ann', 'cy']);
    await site.expectPage('ann', 4);
  }),
);

it(
  'shows the new posts of a famous author to those who followed before the fame',
  story('The early followers get no more copies, so their pages have to fetch.', async (s) => {
    const site = new Site(s, 3, 3);
    await site.on('a').follow('ann', 'zoe');
    await site.follow('bob', 'zoe');
    await expectInTheEnd(site, ['ann']);
    await site.on('b').follow('cy', 'zoe');
    await site.finish();
    await site.on('a').post('zoe');
    await expectInTheEnd(site, ['ann', 'bob', 'cy']);
  }),
);

it(
  'shows a new post to all 210 followers who were there before the author became famous',
  story(
    'Switching followers to fan-out on read takes several batches. All of them have to run.',
    async (s) => {
      const site = new Site(s, 3, 211);
      const fans = names('fan', 210);
      await relate(site, fans, 'follow', ['zoe']);
      await site.finish();
      await site.follow('ann', 'zoe');
      await site.finish();
      await site.post('zoe');
      await expectInTheEnd(site, fans, 1);
    },
  ),
);
