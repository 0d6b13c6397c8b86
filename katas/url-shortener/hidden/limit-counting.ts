import { expect, it } from 'vitest';
import { outcome, story } from 'lockstep/kit';
import { from } from './limited-clients';
import { isJson, other, url } from './one-link';
import { refused, start, streams } from './site';

it(
  'counts every POST to /api/links, whatever comes of it, and looks at nothing else once it is too many',
  story(
    'Trying out aliases until one is free is what the limit is there for; it must not read a body for that.',
    async (s) => {
      const { site } = start(s, { limit: { requests: 4, windowMs: 60_000 } });
      const headers = from('192.0.2.1');
      expect(await site.make({ url: 'ftp://example.com/' }, headers)).toMatchObject({ status: 422 });
      expect(await site.send('POST', '/api/links', { headers, body: 'x' })).toMatchObject({ status: 415 });
      expect(await site.make({ url, alias: 'guide' }, headers)).toMatchObject({ status: 201 });
      expect(await site.make({ url, alias: 'guide' }, headers)).toMatchObject({ status: 409 });
      expect(await site.send('POST', '/api/links', { headers, body: 'x' })).toMatchObject({ status: 429 });
      expect(await site.make({ url, alias: 'guide' }, headers)).toMatchObject({ status: 429 });
    },
  ),
);

it(
  'counts a POST that ends in a 503, and one whose body is too large or no JSON',
  story(
    'A count that is given back lets clients try without end, just when the service can bear it least.',
    async (s) => {
      let isDown = false;
      const keys = { next: () => (isDown ? Promise.reject(new Error('no keys')) : Promise.resolve(0)) };
      const { site } = start(s, { keys, limit: { requests: 5, windowMs: 60_000 } });
      s.say('(a client may send 5 requests; the key service hands out 0 again and again)');
      await site.code({ url });
      expect(await site.make({ url })).toMatchObject(refused(503, 'exhausted'));
      s.say('(the key service fails)');
      isDown = true;
      expect(await site.make({ url })).toMatchObject(refused(503, 'unavailable'));
      expect(await site.make({ url, note: 'x'.repeat(5_000) })).toMatchObject({ status: 413 });
      expect(await site.send('POST', '/api/links', { headers: isJson, body: '{' })).toMatchObject({
        status: 400,
      });
      expect(await site.make({ url, alias: 'guide' })).toMatchObject({ status: 429 });
    },
  ),
);

it(
  'counts a POST whose client goes away in the middle of its body',
  story('Otherwise, whoever hangs up in time keeps the service busy for free.', async (s) => {
    if (!streams()) return;
    const { site } = start(s, { limit: { requests: 1, windowMs: 60_000 } });
    const body = new ReadableStream({ pull: (stream) => stream.error(new Error('the client has gone')) });
    s.say('(a client may send 1 request; its body breaks off)');
    await site.send('POST', '/api/links', { headers: isJson, body });
    expect(await site.make({ url })).toMatchObject(refused(429, 'too-many-requests'));
  }),
);

it(
  'limits nothing else: visits, looks, changes and deletions go on',
  story('The links of a client who made too many still work.', async (s) => {
    const { site } = start(s, { limit: { requests: 2, windowMs: 60_000 } });
    await site.code({ url, alias: 'guide' });
    for (let i = 0; i < 3; i++) await site.read('guide');
    expect(await site.make({ url })).toMatchObject({ status: 201 });
    expect(await site.make({ url })).toMatchObject({ status: 429 });
    for (let i = 0; i < 5; i++) expect(await site.visit('guide')).toMatchObject({ status: 302 });
    expect(await site.change('guide', { url: other })).toMatchObject({ status: 200 });
    expect(await site.send('GET', '/api/links')).toMatchObject({ status: 405 });
    expect(await site.remove('guide')).toMatchObject({ status: 204 });
  }),
);

it(
  'counts a POST to /api/links with a query, and none to any other address',
  story('Only the path says what a request is for.', async (s) => {
    const { site } = start(s, { limit: { requests: 2, windowMs: 60_000 } });
    await site.code({ url, alias: 'hook', redirect: 307 });
    for (let i = 0; i < 3; i++) {
      expect(await site.visit('hook', 'POST')).toMatchObject({ status: 307 });
      expect(await site.send('POST', '/api/links/hook')).toMatchObject({ status: 405 });
      expect(await site.send('POST', '/api/links/')).toMatchObject({ status: 404 });
    }
    expect(await site.send('POST', '/api/links?x=1', { json: { url } })).toMatchObject({ status: 201 });
    expect(await site.send('POST', '/api/links?x=2', { json: { url } })).toMatchObject({ status: 429 });
  }),
);

it(
  'counts a request before its body has arrived, and refuses one too many without waiting for it',
  story('Thousands of requests that never end are an attack as well.', async (s) => {
    if (!streams()) return;
    const { world, site } = start(s, { limit: { requests: 1, windowMs: 60_000 } });
    const headers = { 'content-type': 'application/json' };
    const send = () => site.send('POST', '/api/links', { headers, body: new ReadableStream() });
    s.say('(two requests whose bodies do not come)');
    const both = [send(), send()];
    expect(await world.ended(Promise.race(both))).toMatchObject(refused(429, 'too-many-requests'));
    const states = await Promise.all(both.map(outcome));
    expect(states.map(({ state }) => state).sort()).toEqual(['pending', 'resolved']);
  }),
);
