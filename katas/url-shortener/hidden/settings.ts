import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { expectApart, expectEnded, lookAlikes } from './life';
import { list, other, url } from './one-link';
import { badLuck, expectClicks, start, startMany, statusesOf } from './site';
import { cached, startCached, startSlowVisit } from './slow-store';
import { startTime } from './world';

// What the stages before ask for holds with a cache, too, however small it is.
for (const [what, names] of lookAlikes) {
  it(
    `with a cache, keeps links apart whose names ${what}`,
    story(
      'A cache has names of its own for what it keeps, and they have to tell apart what the store does.',
      (s) => expectApart(start(s, cached).site, names),
    ),
  );
}

for (const [setting, cache] of [
  ['a cache', { entries: 100, ttlMs: 5_000 }],
  ['a cache of no links', { entries: 0, ttlMs: 5_000 }],
  ['a cache that keeps links for 0 ms', { entries: 100, ttlMs: 0 }],
] as const) {
  for (const end of ['deleted', 'expired'] as const) {
    it(
      `with ${setting}, answers the first request after a link ${end === 'deleted' ? 'was deleted' : 'has expired'} with 410, whichever it is`,
      story('The copy in the cache was made when the link was alive.', (s) => expectEnded(s, end, { cache })),
    );
  }
}

it(
  'with a cache, says no max-age below 0 when a link ends while it is being looked up',
  story('A link that was alive when its visitor came may have ended when the store answers.', async (s) => {
    const { world, site } = await startCached(s, { redirect: 301, expiresAt: startTime + 500 });
    const { visit, arrive } = await startSlowVisit(s, world, site);
    s.say('(3,000 ms later)');
    world.clock.advance(3_000);
    arrive();
    const { status, cacheControl } = await visit;
    expect(list(cacheControl)).toBe(status === 410 ? 'no-store' : 'max-age=0, public');
  }),
);

it(
  'with a cache, answers every visit of a link whose target would be refused today with 410, not only the first',
  story('What is checked only on its way from the store is followed from the cache.', async (s) => {
    const { world, site } = await startCached(s);
    s.say('(behind the app’s back, the url in the store becomes javascript:alert(1); 5,000 ms later)');
    world.tamper(url, 'javascript:alert(1)');
    world.clock.advance(5_000);
    const answers = await Promise.all([site.visit('guide'), site.visit('guide')]);
    answers.push(await site.visit('guide'));
    expect(statusesOf(answers)).toEqual([410, 410, 410]);
  }),
);

it(
  'keeps a ttlMs of 1,500 exact to the millisecond, also from the middle of a second',
  story(
    'A TTL or a clock that is rounded to seconds serves stale links, or reads them too early.',
    async (s) => {
      const { world, sites } = startMany(s, 'AB', () => ({ cache: { entries: 10, ttlMs: 1_500 } }));
      const [a, b] = sites;
      await b.code({ url, alias: 'guide' });
      s.say('(250 ms after a full second)');
      world.clock.advance(250);
      await a.visit('guide');
      await b.change('guide', { url: other });
      s.say('(1,499 ms later)');
      world.clock.advance(1_499);
      expect(await a.visit('guide')).toMatchObject({ location: url });
      s.say('(1 ms later)');
      world.clock.advance(1);
      expect(await a.visit('guide')).toMatchObject({ location: other });
    },
  ),
);

it(
  'with a cache, leaves the target and the clicks of a link alone when its code is drawn again',
  story(
    'An attempt that finds its code taken must leave nothing behind, in the cache or the store.',
    async (s) => {
      const luck = await badLuck(s);
      const { site } = start(s, { ...cached, random: luck.random });
      const code = await site.code({ url });
      await site.visit(code);
      s.say('(the next link draws the same code first)');
      luck.last(1);
      await expectClicks(site, 0, await site.code({ url: other }));
      expect(await site.visit(code)).toMatchObject({ status: 302, location: url });
      await expectClicks(site, 2, code);
    },
  ),
);
