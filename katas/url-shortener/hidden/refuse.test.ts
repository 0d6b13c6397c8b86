import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { expectBoth, isJson, startWithLink, url } from './one-link';
import { errorResponse, start } from './site';
import './changing';
import './bad-urls';
import './unusual-urls';
import './loops';
import './stored-urls';
import './bodies';
import './bad-aliases';

it(
  'reports the first of several errors, in the order of the brief',
  { tags: ['edge'] },
  story('Cheap checks come first. The check that reveals other users’ aliases comes last.', async (s) => {
    const { site } = await startWithLink(s);
    const post = (body: string, headers = isJson) => site.send('POST', '/api/links', { headers, body });
    expect(await post('x'.repeat(5_000), { 'content-type': 'text/plain' })).toMatchObject({ status: 415 });
    expect(await post('x'.repeat(5_000))).toMatchObject({ status: 413 });
    expect(await post('x')).toMatchObject({ status: 400 });
    for (const [target, alias, error] of [
      ['https://user:secret@sho.rt/', '!', 'invalid-url'],
      ['https://sho.rt/', '!', 'loop'],
      [url, '!', 'invalid-alias'],
      ['https://sho.rt/', 'guide', 'loop'],
    ] as const) {
      expect(await site.make({ url: target, alias })).toMatchObject(errorResponse(422, error));
    }
    expect(await site.make({ url, alias: 'guide' })).toMatchObject({ status: 409 });
  }),
);

it(
  'accepts an alias whose earlier request was rejected',
  story('A rejected request must leave nothing behind, not even a reservation.', async (s) => {
    const { site } = start(s);
    expect(await site.make({ url: 'ftp://example.com/', alias: 'guide' })).toMatchObject({ status: 422 });
    expect(await site.make({ url, alias: 'guide' })).toMatchObject({ status: 201 });
  }),
);

it(
  'responds with 413 even if Content-Length understates the size',
  { tags: ['edge'] },
  story('The limit applies to the bytes that arrive. A client can put anything in a header.', async (s) => {
    const { site } = await startWithLink(s);
    const body = () => JSON.stringify({ url, note: 'x'.repeat(5_000) });
    await expectBoth(site, body, { ...isJson, 'content-length': '100' }, errorResponse(413, 'too-large'));
  }),
);
