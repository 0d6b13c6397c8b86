import { expect, it } from 'vitest';
import { property, story } from 'lockstep/kit';
import { from, limited, makes } from './limited-clients';
import { url } from './one-link';
import { orders, race, refused, start, startMany, statusesOf } from './site';

it(
  'sets no limit without env.limit',
  story('In the tests of the stages before, one client makes a thousand links.', async (s) => {
    const { site } = start(s);
    expect(await makes(site, 30, '192.0.2.1')).toEqual(Array.from({ length: 30 }, () => 201));
  }),
);

it(
  'answers 429 with Retry-After when a client has made as many requests as it may in a window',
  story(
    'One script with a bug must not use up the service for all others. It is told when to come back.',
    async (s) => {
      const { world, site } = start(s, limited);
      world.clock.advance(10_500);
      expect(await makes(site, 3, '192.0.2.1')).toEqual([201, 201, 201]);
      const before = world.keys().length;
      const answer = await site.make({ url }, from('192.0.2.1'));
      expect(answer).toMatchObject({ ...refused(429, 'too-many-requests'), retryAfter: '50' });
      expect(world.keys()).toHaveLength(before);
      expect(answer.cacheControl).toBe('no-store');
    },
  ),
);

it(
  'counts each client by itself: the last address in X-Forwarded-For',
  story(
    'Our proxy appends whom it saw. What stands before that is what the client says about itself.',
    async (s) => {
      const { site } = start(s, limited);
      expect(await makes(site, 3, '192.0.2.1')).toEqual([201, 201, 201]);
      expect(await makes(site, 1, '192.0.2.2')).toEqual([201]);
      expect(await makes(site, 1, '192.0.2.3, 192.0.2.4')).toEqual([201]);
      expect(await makes(site, 1, '192.0.2.99, 192.0.2.1')).toEqual([429]);
      expect(await makes(site, 1, 'made-up,192.0.2.1')).toEqual([429]);
      expect(await makes(site, 1, '192.0.2.1, 192.0.2.5')).toEqual([201]);
      expect(await makes(site, 4, '2001:db8::1')).toEqual([201, 201, 201, 429]);
      expect(await makes(site, 1, '2001:db8::2')).toEqual([201]);
    },
  ),
);

it(
  'takes all requests without X-Forwarded-For for one client',
  story('Without a proxy in front, nobody can be told from anybody.', async (s) => {
    const { site } = start(s, limited);
    for (let i = 0; i < 3; i++) expect(await site.make({ url })).toMatchObject({ status: 201 });
    expect(await site.make({ url })).toMatchObject({ status: 429 });
    expect(await makes(site, 1, '192.0.2.1')).toEqual([201]);
  }),
);

it(
  'tells clients apart by no other header than X-Forwarded-For',
  story('Our proxy writes that one. A client can make up all others, anew for each request.', async (s) => {
    const { site } = start(s, { limit: { requests: 1, windowMs: 60_000 } });
    const claims: Record<string, string>[] = [
      { 'x-real-ip': '192.0.2.7' },
      { 'cf-connecting-ip': '192.0.2.7' },
      { forwarded: 'for=192.0.2.7' },
      { authorization: 'Bearer made-up' },
    ];
    for (const client of [{}, from('192.0.2.1')]) {
      expect(await site.make({ url }, client)).toMatchObject({ status: 201 });
      for (const claim of claims)
        expect(await site.make({ url }, { ...client, ...claim })).toMatchObject({ status: 429 });
    }
  }),
);

it(
  'counts a client’s requests on all instances together, in whatever order their calls of the store come',
  property(
    {
      why: 'Ten instances that each count for themselves allow ten times as much; and reading a count before adding to it lets two through at once.',
      seed: 5,
      runs: 15,
      of: orders,
    },
    async (order, s) => {
      const { world, sites } = startMany(s, 'ABCD', () => limited);
      await sites[0].make({ url }, from('192.0.2.1'));
      const asked = sites.map((site) => () => site.make({ url }, from('192.0.2.1')));
      const statuses = statusesOf(await race(s, world, asked, order));
      expect([...statuses].sort()).toEqual([201, 201, 429, 429]);
    },
  ),
);

it(
  'answers 503 when the store cannot count the request',
  story('A limit that opens when it breaks is opened by breaking it.', async (s) => {
    const { world, site } = start(s, limited);
    world.fails = ({ op }) => op === 'increment' || op === 'compareAndSet' || op === 'put';
    expect(await site.make({ url })).toMatchObject(refused(503, 'unavailable'));
  }),
);

it(
  'refuses every request when a client may send none',
  story('0 is how a service is closed for a while. It does not mean that there is no limit.', async (s) => {
    const { site } = start(s, { limit: { requests: 0, windowMs: 60_000 } });
    expect(await site.make({ url })).toMatchObject({
      ...refused(429, 'too-many-requests'),
      retryAfter: '60',
    });
  }),
);

it(
  'keeps apart clients whose addresses are equal without their dots and colons',
  story('Two clients that share a key use up each other’s requests.', async (s) => {
    const { site } = start(s, { limit: { requests: 1, windowMs: 60_000 } });
    for (const address of ['10.1.11.1', '10.11.1.1', '2001:db8::1:11', '2001:db8::11:1'])
      expect(await makes(site, 2, address)).toEqual([201, 429]);
  }),
);
