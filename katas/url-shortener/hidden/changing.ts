import { expect, it } from 'vitest';
import { story } from 'lockstep/kit';
import { other, startWithLink, url } from './one-link';
import { baseUrl, refused, start } from './site';

it(
  'changes the target of a link on PATCH, and answers with the link',
  story('A poster cannot be printed again. What it leads to can be changed.', async (s) => {
    const { world, site } = start(s);
    await site.code({ url, alias: 'guide' });
    const link = { code: 'guide', shortUrl: `${baseUrl}/guide`, url: other, createdAt: world.clock.now() };
    world.clock.advance(1_000);
    const changed = await site.change('guide', { url: other });
    expect(changed).toMatchObject({ status: 200, location: null, body: link });
    expect(changed.type).toMatch(/^application\/json/);
    expect(await site.read('guide')).toMatchObject({ status: 200, body: changed.body });
    expect(await site.visit('guide')).toMatchObject({ status: 302, location: other });
  }),
);

it(
  'answers PATCH of a code that nobody made with 404, and makes nothing',
  story('PATCH changes what is there. A link that it makes has no owner and no date.', async (s) => {
    const { world, site } = await startWithLink(s);
    const before = world.contents();
    expect(await site.change('nope', { url: other })).toMatchObject(refused(404, 'not-found'));
    s.say('(what is wrong with the body is said first)');
    expect(await site.change('nope', { url: 'ftp://example.com/' })).toMatchObject(
      refused(422, 'invalid-url'),
    );
    expect(await site.change('nope', { url: baseUrl })).toMatchObject(refused(422, 'loop'));
    expect(await site.change('nope', [])).toMatchObject(refused(400, 'bad-json'));
    expect(await site.send('PATCH', '/api/links/nope', { body: '{}' })).toMatchObject(
      refused(415, 'not-json'),
    );
    expect(world.contents()).toEqual(before);
    expect(await site.visit('nope')).toMatchObject({ status: 404 });
  }),
);

it(
  'changes one link on PATCH, and no other',
  story('Two links to one target are two links.', async (s) => {
    const { site } = await startWithLink(s);
    const code = await site.code({ url });
    await site.change('guide', { url: other });
    expect(await site.visit(code)).toMatchObject({ location: url });
  }),
);

it(
  'changes the target on PATCH also if the new one is almost the same',
  story(
    'A URL comes out exactly as it went in. A change that is skipped as a duplicate is lost.',
    async (s) => {
      const { site } = await startWithLink(s);
      for (const target of [
        'https://example.com/Guide?page=2#end',
        'https://example.com/guide?page=2#end',
        'https://example.com:443/guide?page=2#end',
        'https://example.com:443/guide?page=3#end',
        'https://example.com/~ann',
        'https://example.com/%7Eann',
        'https://example.com/%7Eann/',
      ]) {
        expect(await site.change('guide', { url: target })).toMatchObject({
          status: 200,
          body: { url: target },
        });
        expect(await site.visit('guide')).toMatchObject({ status: 302, location: target });
      }
    },
  ),
);
