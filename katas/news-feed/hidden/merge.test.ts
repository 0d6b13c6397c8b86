import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { Site } from './site';
import { expectInTheEnd, relate, write } from './steps';

it(
  'merges the posts of those whom a user follows, the newest first',
  story('A feed is what its reader has chosen, and nothing else.', async (s) => {
    const site = new Site(s, 1);
    await site.follow('ann', 'bob');
    await site.follow('ann', 'cy');
    await write(site, ['bob', 'cy', 'dan'], 2);
    await site.finish();
    for (const user of ['ann', 'bob', 'nobody']) await site.expectPage(user);
  }),
);

it(
  'has the posts that were written before the follow',
  story('People follow an author because of what is there already.', async (s) => {
    const site = new Site(s, 1);
    await site.post('bob');
    await site.finish();
    await site.follow('ann', 'bob');
    await expectInTheEnd(site, ['ann']);
  }),
);

it(
  'has each post once after following twice, and your own only if you follow yourself',
  story('A second tap on the button must change nothing.', async (s) => {
    const site = new Site(s, 1);
    await site.follow('ann', 'bob');
    await write(site, ['ann', 'bob'], 1);
    await site.follow('ann', 'bob');
    await expectInTheEnd(site, ['ann']);
    await site.follow('ann', 'ann');
    await expectInTheEnd(site, ['ann', 'bob']);
  }),
);

it(
  'keeps all posts of one millisecond, the greatest id first',
  story(
    'A busy site has many posts in each millisecond. The time alone neither names nor orders them.',
    async (s) => {
      const site = new Site(s, 1);
      await relate(site, ['ann'], 'follow', ['bob', 'cy']);
      await write(site, ['bob', 'cy'], 6, 0);
      await expectInTheEnd(site, ['ann']);
      await site.expectPage('ann', 3);
    },
  ),
);

it(
  'sorts by time before id, also when the clock goes back',
  story('The clocks of servers differ, so a later post can have an earlier time.', async (s) => {
    const site = new Site(s, 1);
    await site.follow('ann', 'bob');
    for (const time of [9, 10 ** 13, 100, 0, 1_790_000_000_000, 10, 10 ** 13 - 1, 9])
      await site.at(time).post('bob');
    await expectInTheEnd(site, ['ann']);
    await site.expectPage('ann', 2);
  }),
);

it(
  'returns the first posts up to the limit, and 20 without one',
  story('The newest posts may all be by one author.', async (s) => {
    const site = new Site(s, 1);
    await relate(site, ['ann'], 'follow', ['bob', 'cy']);
    await write(site, ['bob'], 2);
    await write(site, ['cy'], 21);
    await site.finish();
    for (const limit of [undefined, 1, 5, 22, 100]) await site.expectPage('ann', limit);
  }),
);

it(
  'keeps apart names that begin alike',
  story('The keys that begin with “ann” include those of anna.', async (s) => {
    const site = new Site(s, 1);
    const all = ['a', 'an', 'ann', 'anna', 'na', '0', 'constructor', 'z'.repeat(20)];
    for (const [i, user] of all.entries()) await site.follow(user, all[(i + 3) % all.length]);
    await site.follow('anna', 'a');
    await site.follow('ann', 'a');
    await site.follow('an', 'na');
    await write(site, all, 1);
    await expectInTheEnd(site, all);
  }),
);

it(
  'keeps apart names that are equal as numbers',
  story('A name made of digits is still a string: 7 and 007 are two users.', async (s) => {
    const site = new Site(s, 1);
    const all = ['7', '007', '1000', '1e3'];
    await write(site, all, 1);
    for (const user of all) await site.follow(user, user);
    await write(site, all, 1);
    await expectInTheEnd(site, all);
  }),
);

it(
  'returns a text in the Unicode form in which it was written',
  story('Normalization changes the characters of a text, even where it looks the same.', async (s) => {
    const site = new Site(s, 1);
    await site.follow('ann', 'bob');
    for (const text of ['caf\u00e9', 'cafe\u0301', 'x\u00b2']) await site.post('bob', text);
    await expectInTheEnd(site, ['ann']);
  }),
);

it(
  'returns every text as it was written',
  story('People write anything, also the characters that you separate fields with.', async (s) => {
    const site = new Site(s, 1);
    await site.follow('ann', 'bob');
    for (const text of ['', ' a/b:c|d,"e"\n', 'größer 🐟', 'x'.repeat(100)]) await site.post('bob', text);
    await expectInTheEnd(site, ['ann']);
  }),
);

it(
  'gives the same feed and rising ids on every server',
  story(
    'A load balancer sends each call anywhere. What one server remembers, the others do not know.',
    async (s) => {
      const site = new Site(s, 1);
      await site.on('a').follow('ann', 'bob');
      await site.post('bob');
      await expectInTheEnd(site, ['ann']);
      await site.on('b').post('cy');
      await site.follow('ann', 'cy');
      await site.on('a').post('bob');
      await site.on('c').finish();
      for (const server of ['a', 'b', 'd']) await site.on(server).expectPage('ann');
    },
  ),
);
