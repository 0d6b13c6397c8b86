import { expect, it } from 'vitest';
import { random, story } from 'lockstep/kit';
import { url } from './one-link';
import { baseUrl, refused, start, startMany } from './site';
import { startTime } from './world';

it(
  'answers POST /api/links with 201 and the new link: code, shortUrl, url and createdAt, as JSON',
  story('Whoever makes a link needs to know at once what it is called.', async (s) => {
    const { world, site } = start(s);
    world.clock.advance(1_234);
    const answer = await site.make({ url });
    const body = { code: expect.any(String) as string, url, createdAt: startTime + 1_234 };
    expect(answer).toMatchObject({ status: 201, body });
    expect(answer.type).toMatch(/^application\/json/);
    const { code, shortUrl } = answer.body as { code: string; shortUrl: string };
    expect(shortUrl).toBe(`${baseUrl}/${code}`);
  }),
);

it(
  'says in the Location of the 201 where the new link can be read',
  story('201 means that something was created; Location says where (RFC 9110, 15.3.2).', async (s) => {
    const { site } = start(s);
    const { location, body } = await site.make({ url });
    expect(location).toBe(`${baseUrl}/api/links/${(body as { code: string }).code}`);
  }),
);

it(
  'gives each link a code of seven letters and digits',
  story(
    'Seven characters out of 62 make 3.5 million million codes. A character more would be longer to type.',
    async (s) => {
      const { site } = start(s);
      for (let i = 0; i < 5; i++) expect(await site.code({ url })).toMatch(/^[0-9A-Za-z]{7}$/);
    },
  ),
);

it(
  'sends a visitor of the short link to its target, with 302 and Location',
  story('This is the whole purpose.', async (s) => {
    const { site } = start(s);
    const code = await site.code({ url });
    expect(await site.visit(code)).toMatchObject({ status: 302, location: url });
    expect(await site.visit(code)).toMatchObject({ status: 302, location: url });
  }),
);

for (const [what, target] of [
  ['the case of its path', 'https://example.com/Read/Me.HTML'],
  ['its query, repeated and empty parameters too', 'https://example.com/?a=1&a=2&b=&c&&a=1'],
  ['its fragment', 'https://example.com/page#Section-2?not=a=query'],
  ['its percent-encoding', 'https://example.com/%e4%bd%a0/%7Euser/a%2Fb%20c?q=%C3%BC+x%26y'],
  ['a url in its query', 'https://example.com/login?next=https%3A%2F%2Fexample.com%2F%3Fa%3D1&x=http://b/'],
  ['a host without a path', 'https://example.com'],
  ['upper-case letters in scheme and host', 'HTTPS://Example.COM/'],
  ['a port that is the usual one', 'http://example.com:80/'],
  ['dots and double slashes in its path', 'https://example.com//a/./b/../c//'],
  ['unusual characters', 'https://example.com/it\'s/<b>|"^`{x}[y]@~!$&()*+,;=:'],
  ['an address and port for host', 'http://[2001:db8::1]:8080/x'],
  ['punycode', 'https://xn--bcher-kva.example/'],
] as const) {
  it(
    `redirects to the url exactly as it was given: ${what}`,
    story('The target’s server may care about every character. It is not ours to tidy up.', async (s) => {
      const { site } = start(s);
      const code = await site.code({ url: target });
      expect(await site.visit(code)).toMatchObject({ status: 302, location: target });
      expect(await site.read(code)).toMatchObject({ status: 200, body: { url: target } });
    }),
  );
}

it(
  'reads the body as JSON, whatever its spaces, escapes and order',
  story('JSON has many spellings of one text. A client may choose.', async (s) => {
    const { site } = start(s);
    const body = '{\n  "note": "\\"url\\": 1}",\n  "url" : "https:\\/\\/example.com\\/\\u0047uide"\n}\n';
    const headers = { 'content-type': 'application/json' };
    expect(await site.send('POST', '/api/links', { headers, body })).toMatchObject({
      status: 201,
      body: { url: 'https://example.com/Guide' },
    });
  }),
);

it(
  'shows a link at /api/links/:code as POST answered it',
  story('Its owner wants to look it up, without being redirected.', async (s) => {
    const { world, site } = start(s);
    const made = await site.make({ url });
    world.clock.advance(5_000);
    const shown = await site.read((made.body as { code: string }).code);
    expect(shown).toMatchObject({ status: 200, location: null, body: made.body });
    expect(shown.type).toMatch(/^application\/json/);
  }),
);

it(
  'answers 404 for a code that nobody made, with a JSON error and without Location',
  story('A guess must lead nowhere: not to the home page, and not to someone else’s link.', async (s) => {
    const { site } = start(s);
    await site.code({ url });
    expect(await site.visit('nope')).toMatchObject(refused(404, 'not-found'));
    expect(await site.visit('0000000')).toMatchObject(refused(404, 'not-found'));
    const answer = await site.read('nope');
    expect(answer).toMatchObject(refused(404, 'not-found'));
    expect(answer.type).toMatch(/^application\/json/);
  }),
);

it(
  'answers 404 for names that every object has, as for any code that nobody made',
  story('Who looks a code up in a plain object finds what nobody put there.', async (s) => {
    const { site } = start(s);
    for (const name of ['constructor', 'toString', '__proto__']) {
      expect(await site.visit(name)).toMatchObject(refused(404, 'not-found'));
      expect(await site.read(name)).toMatchObject(refused(404, 'not-found'));
    }
  }),
);

it(
  'answers 404 for every other path',
  story('What is not in the interface is not there: a near miss must not be taken for a link.', async (s) => {
    const { site } = start(s);
    const code = await site.code({ url });
    const near = [
      `/${code}/`,
      `/${code}x`,
      `/x${code}`,
      `//${code}`,
      `/${code}/${code}`,
      `/%${code}`,
      `/${code}%20`,
      `/${code}.`,
      `/${code}+`,
      `/${code}.html`,
    ];
    const api = [
      `/api/links/${code}/`,
      `/api/links/${code}/x`,
      '/api/links/',
      `/api/${code}`,
      `/links/${code}`,
      `/API/links/${code}`,
      `/api/Links/${code}`,
      `/api//links/${code}`,
    ];
    for (const path of ['/', '/api', '/api/', '/%zz', '/%E0%A4%A', ...near, ...api]) {
      expect({ path, ...(await site.send('GET', path)) }).toMatchObject({
        path,
        ...refused(404, 'not-found'),
      });
    }
  }),
);

it(
  'tells codes in upper case from codes in lower case',
  story('Base 62 counts on it: aB and Ab are two numbers.', async (s) => {
    const { site } = start(s);
    const code = await site.code({ url });
    const other = [...code].map((c) => (c === c.toLowerCase() ? c.toUpperCase() : c.toLowerCase())).join('');
    expect(other, 'a code with letters, in the other case').not.toBe(code);
    expect(await site.visit(other)).toMatchObject({ status: 404 });
  }),
);

it(
  'ignores the query of a request, and adds nothing of it to the target',
  story('Mail programs and social networks add parameters of their own to every link.', async (s) => {
    const { site } = start(s);
    const query = '?utm_source=mail&a=/b';
    const { status, body } = await site.send('POST', `/api/links${query}`, { json: { url } });
    expect(status).toBe(201);
    const { code } = body as { code: string };
    expect(await site.visit(`${code}${query}`)).toMatchObject({ status: 302, location: url });
    expect(await site.read(`${code}${query}`)).toMatchObject({ status: 200, body: { code, url } });
  }),
);

it(
  'makes two links of the same url',
  story('Two people shorten one url: each has a link of their own to count and to end.', async (s) => {
    const { site } = start(s);
    const [first, second] = [await site.code({ url }), await site.code({ url })];
    expect(second, 'the code of the second link').not.toBe(first);
    for (const code of [first, second]) expect(await site.visit(code)).toMatchObject({ location: url });
  }),
);

it(
  'keeps 30 links apart',
  story('Every code leads to the url that it was made for, and to no other.', async (s) => {
    const { site } = start(s);
    const codes: string[] = [];
    for (let i = 0; i < 30; i++) codes.push(await site.code({ url: `https://example.com/${i}` }));
    expect(new Set(codes).size).toBe(30);
    for (const [i, code] of codes.entries()) {
      const { location } = await site.visit(code);
      if (location !== `https://example.com/${i}`) expect(location).toBe(`https://example.com/${i}`);
    }
  }),
);

it(
  'keeps everything in the store: another instance of the app knows every link',
  story('Tomorrow there are ten instances, and each of them restarts now and then.', async (s) => {
    const { sites } = startMany(s, 'AB');
    const [a, b] = sites;
    const code = await a.code({ url });
    expect(await b.visit(code)).toMatchObject({ status: 302, location: url });
    expect(await b.read(code)).toMatchObject({ status: 200, body: { code, url } });
    const other = await b.code({ url: 'https://example.com/b' });
    expect(await a.visit(other)).toMatchObject({ status: 302, location: 'https://example.com/b' });
  }),
);

it(
  'knows nothing of what is in another store',
  story('Two services in one process, as in these tests, must not see each other.', async (s) => {
    const [one, two] = [start(s).site, start(s).site];
    const code = await one.code({ url });
    expect(await two.visit(code)).toMatchObject({ status: 404 });
  }),
);

it(
  'builds short links from baseUrl, whatever name the request came under',
  story('Behind a proxy, the app is asked as 127.0.0.1. Nobody can visit that.', async (s) => {
    const { site } = start(s, { baseUrl: 'http://localhost:3000' });
    const { body, location } = await site.make({ url });
    const { code, shortUrl } = body as { code: string; shortUrl: string };
    expect({ shortUrl, location }).toEqual({
      shortUrl: `http://localhost:3000/${code}`,
      location: `http://localhost:3000/api/links/${code}`,
    });
    expect(await site.read(code)).toMatchObject({ body: { shortUrl } });
  }),
);

it(
  'draws codes with env.random, and with nothing else',
  story(
    'Chance is an argument: with the same numbers the same codes come, and nobody guesses them from the clock or the url.',
    async (s) => {
      const draw = async (seed: number, target: string, ms: number) => {
        const { world, site } = start(s, { random: random(seed).float });
        world.clock.advance(ms);
        return [await site.code({ url: target }), await site.code({ url: target })];
      };
      const codes = await draw(1, url, 0);
      expect(await draw(1, 'https://example.com/another', 777)).toEqual(codes);
      const others = await draw(2, url, 0);
      expect(new Set([...codes, ...others]).size).toBe(4);
    },
  ),
);
