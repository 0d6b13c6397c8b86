import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { Site } from './site';
import { expectFeeds, expectInTheEnd, expectThroughout, names, relate, write } from './steps';

it(
  'reads a page cheaply for a user who follows 70 authors',
  story(
    'Feeds are read a hundred times as often as posts are written. A page cannot ask every author.',
    async (s) => {
      const site = new Site(s, 2);
      const authors = names('author', 70);
      await relate(site, ['ann'], 'follow', authors);
      await write(site, authors, 1);
      await site.finish();
      for (const limit of [1, 100]) await site.expectPage('ann', limit);
    },
  ),
);

it(
  'copies a post to 210 followers, a part in each call of work',
  story('The author must not wait for the copies, and no call may hold the store for long.', async (s) => {
    const site = new Site(s, 2);
    // Most of these names are the beginning of the next, so a batch is likely to end with such a one.
    const fans = names('fan', 15).flatMap((name) =>
      Array.from({ length: 14 }, (_, i) => `${name}x${'0'.repeat(i)}`),
    );
    await relate(site, fans, 'follow', ['bob']);
    await site.finish();
    await site.post('bob');
    await expectInTheEnd(site, fans, 2);
    await site.post('cy');
    await site.finish();
    await site.follow('ann', 'bob');
    await expectInTheEnd(site, ['ann']);
  }),
);

it(
  'copies 210 older posts to a new follower, a part in each call of work',
  story('A follow is one tap, however much the author has written.', async (s) => {
    const site = new Site(s, 2);
    await write(site, ['bob'], 210);
    await site.finish();
    await site.follow('ann', 'bob');
    await expectInTheEnd(site, ['ann']);
    await site.post('bob');
    await expectInTheEnd(site, ['ann'], 1);
  }),
);

it(
  'shows a post once that is on its way when somebody follows',
  story('The post reaches the new follower in two ways: as a new post and as an old one.', async (s) => {
    const site = new Site(s, 2);
    await site.follow('ann', 'bob');
    await site.post('bob');
    await site.finish();
    await site.post('bob');
    await site.follow('cy', 'bob');
    await site.follow('ann', 'bob');
    await site.post('bob');
    await expectThroughout(site, ['ann', 'cy']);
  }),
);

it(
  'loses nothing when posts and followers come in the middle of a job',
  story('The list that a job goes through changes between its batches.', async (s) => {
    const site = new Site(s, 2);
    const fans = names('fan', 105);
    await relate(site, fans, 'follow', ['bob']);
    await site.finish();
    await site.post('bob');
    await site.on('a').work();
    await site.follow('ann', 'bob');
    await site.follow('zoe', 'bob');
    await site.on('b').post('bob');
    await expectInTheEnd(site, ['ann', 'zoe', ...fans]);
  }),
);

it(
  'lets any server do the work that another has put off',
  story('A queue in memory is gone with its server.', async (s) => {
    const site = new Site(s, 2);
    await site.on('a').follow('ann', 'bob');
    await site.on('b').finish();
    await site.on('a').post('bob');
    await site.on('c').post('bob');
    await site.on('a').follow('cy', 'bob');
    await site.on('b').finish();
    await expectFeeds(site, ['ann', 'cy']);
  }),
);

it(
  'copies 110 older posts of one millisecond to a new follower',
  story(
    'A job that resumes after a time, not after a post, skips the rest of that millisecond.',
    async (s) => {
      const site = new Site(s, 2);
      await write(site, ['bob'], 110, 0);
      await site.finish();
      await site.follow('ann', 'bob');
      await expectInTheEnd(site, ['ann']);
    },
  ),
);
