# yaml-language-server: $schema=../impostors.schema.json
accepts-any-content-type:
  stage: refuse
  test: answers 415 for a body with no content type
  belief: Whether it is JSON shows when it is parsed.
  edits:
    http.ts:
      - find: if (!/^application\/json *(;|$)/i.test(request.headers.get('content-type') ?? '')) {
        put: if ((request.headers.get('content-type') ?? '') === 'never') {
      - find: |-
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const stream = request.body ?? new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);

accepts-any-scheme:
  stage: refuse
  test: 'refuses a javascript: url, on POST and on PATCH, with 422 invalid-url'
  belief: A url is good if it can be parsed.
  edits:
    checks.ts:
      - find: if (typeof url !== 'string' || url.length > 2_048 || !/^https?:\/\/[!-~]+$/i.test(url)) {
        put: if (typeof url !== 'string' || url.length > 2_048 || !/^[a-z]+:[!-~]+$/i.test(url)) {

accepts-line-breaks-in-urls:
  stage: refuse
  test: "refuses 'https://example.com/\\r\\nSet-Cookie: session=1', which breaks out of a header, with 422 invalid-url"
  belief: '`new URL` refuses whatever is dangerous.'
  edits:
    checks.ts:
      - find: if (typeof url !== 'string' || url.length > 2_048 || !/^https?:\/\/[!-~]+$/i.test(url)) {
        put: if (typeof url !== 'string' || url.length > 2_048 || !/^https?:\/\//i.test(url)) {

accepts-null-as-body:
  stage: refuse
  test: answers 400, bad-json, for null
  belief: typeof null cannot be "object".
  edits:
    http.ts:
      - find: const isObject = typeof body === 'object' && body !== null && !Array.isArray(body);
        put: const isObject = typeof body === 'object' && !Array.isArray(body);
      - find: |-
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const stream = request.body ?? new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);

accepts-user-names-in-urls:
  stage: refuse
  test: refuses https://sho.rt@evil.example/, which has a user name or password, with 422 invalid-url
  belief: A user name is a part of a url like any other.
  edits:
    checks.ts:
      - find: |-
          const { username, password } = new URL(url);
          if (username || password) return invalid('url', 'A url must not hold a user name.');
        put: ''

alias-is-checked-before-the-url:
  stage: refuse
  test: says what is wrong first, in the order of the brief, when several things are
  belief: It does not matter which of two mistakes is told.
  edits:
    links.ts:
      - find: const { baseUrl, now } = this.#env;
        put: |-
          const { baseUrl, now } = this.#env;
          const alias = checkAlias(fields.alias ?? null);
      - find: const alias = checkAlias(fields.alias ?? null);
        put: ''

alias-replaces-the-old-link:
  stage: codes
  test: answers 409, taken, for an alias that another link has, and changes nothing
  belief: Whoever asks for an alias by name has a right to it.
  edits:
    links.ts:
      - find: |-
          if (await this.#place(alias, link)) return { code: alias, link };
          throw new Refusal(409, 'taken', `${alias} is taken.`);
        put: |-
          if (!(await this.#place(alias, link))) await this.#env.store.put(linkKey(alias), link);
          return { code: alias, link };

aliases-are-locked-in-memory:
  stage: codes
  test: gives an alias to exactly one of two who ask for it at once, in whatever order their calls of the store come
  belief: A lock in the process keeps two requests apart.
  edits:
    links.ts:
      - find: 'readonly #cache: Cache<Link> | undefined;'
        put: |-
          readonly #cache: Cache<Link> | undefined;
          #lock: Promise<void> = Promise.resolve();
      - find: const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
        put: |-
          const before = this.#lock;
          let unlock = () => {};
          this.#lock = new Promise((resolve) => (unlock = resolve));
          await before;
          const isPlaced = (await this.#env.store.get(linkKey(code)).catch(() => null)) === undefined;
          if (isPlaced) await this.#env.store.put(linkKey(code), link);
          unlock();

aliases-are-read-as-numbers:
  stage: codes
  test: 'takes names that differ in zeros in front only for different aliases: 123, 0123, 000123'
  belief: 'What looks like a number is one.'
  edits:
    links.ts:
      - find: 'const linkKey = (code: string) => `link:${code}`;'
        put: "const linkKey = (code: string) => `link:${/^\\d{1,6}$/.test(code) ? Number(code) : code}`;"

any-change-empties-the-cache:
  stage: pressure
  test: keeps a link in the cache when others are made, changed and deleted
  belief: An empty cache is never wrong.
  edits:
    cache.ts:
      - find: |-
          forget(key: string): void {
            this.#kept.delete(key);
            this.#underWay.delete(key);
        put: |-
          forget(): void {
            this.#kept.clear();
            this.#underWay.clear();
      - find: this.forget(key);
        put: this.#kept.delete(key);
    links.ts:
      - find: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.forget(code);
        put: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.forget();
      - find: |-
          const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
          this.#cache?.forget(code);
        put: |-
          const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
          this.#cache?.forget();

api-from-the-cache:
  stage: pressure
  test: answers the api from the store, never from the cache
  belief: A cache speeds up every read.
  edits:
    links.ts:
      - find: return this.#alive(await this.#fetch(code));
        put: |-
          const cached = await this.#cache?.get(code, () => this.#fetch(code));
          return this.#alive(cached ?? (await this.#fetch(code)));

at-sign-before-a-slash-is-a-user-name:
  stage: refuse
  test: 'takes https://example.com?mail=a@b.example'
  belief: 'The host of a URL ends at the first slash.'
  edits:
    checks.ts:
      - find: 'if (username || password)'
        put: 'if (username || password || /^https?:\/\/[^/]*@/i.test(url))'

bad-links-cannot-be-repaired:
  stage: refuse
  test: 'shows a link whose target would be refused today, and lets PATCH give it a good one'
  belief: 'A link that nobody may follow is no link.'
  edits:
    app.ts:
      - find: 'const link = await links.update(code, { url: checkUrl(url, baseUrl) });'
        put: |-
          const target = checkUrl(url, baseUrl);
          if (faultOf((await links.read(code)).url, baseUrl)) throw gone();
          const link = await links.update(code, { url: target });

base-62-in-32-bits:
  stage: codes
  test: writes 3521614606207 in base 62 as 'zzzzzzz', and reads it back
  belief: '`| 0` is the fast way to round down.'
  edits:
    base62.ts:
      - find: const rest = Math.floor(number / 62);
        put: const rest = (number / 62) | 0;

body-limit-in-characters:
  stage: refuse
  test: takes a body of 4,096 bytes, and answers 413 for one of 4,097, made of characters of three bytes
  belief: The length of a text is its size.
  edits:
    http.ts:
      - find: |-
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const stream = request.body ?? new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
          bytes += value.byteLength;
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);
          bytes = (await new Blob(chunks).text()).length;

cache-age-from-the-answer:
  stage: pressure
  test: counts ttlMs from when the link was asked for, not from when the store answered
  belief: A link is as old as the answer.
  edits:
    cache.ts:
      - find: |-
          this.#underWay.delete(key);
          if (value !== undefined) this.#keep(key, reading);
        put: |-
          this.#underWay.delete(key);
          reading.askedAt = this.#now();
          if (value !== undefined) this.#keep(key, reading);

cache-drops-first-in-first-out:
  stage: pressure
  test: keeps no more than the given number of links in the cache, and drops the one that was not visited for longest
  belief: The oldest entry is the one that came first.
  edits:
    cache.ts:
      - find: if (this.#kept.delete(key)) this.#kept.set(key, known);
        put: ''

cache-ignores-case:
  stage: pressure
  test: 'with a cache, keeps links apart whose names differ in case only'
  belief: 'Addresses mean the same in upper and in lower case.'
  edits:
    cache.ts:
      - find: 'const known = this.#kept.get(key) ?? this.#underWay.get(key);'
        put: |-
          key = key.toLowerCase();
          const known = this.#kept.get(key) ?? this.#underWay.get(key);
      - find: |-
          this.#kept.delete(key);
          this.#underWay.delete(key);
        put: |-
          key = key.toLowerCase();
          this.#kept.delete(key);
          this.#underWay.delete(key);

cache-is-cleared-before-the-write:
  stage: pressure
  test: does not keep what was read while a change was on its way to the store
  belief: The cache has to be empty before the store changes.
  edits:
    links.ts:
      - find: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.forget(code);
        put: |-
          this.#cache?.forget(code);
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);

cache-keeps-evicted:
  stage: pressure
  test: keeps nothing in memory of links that have left the cache
  belief: What the cache no longer finds takes no memory.
  edits:
    cache.ts:
      - find: 'this.#kept.set(key, reading);'
        put: |-
          this.#kept.set(key, reading);
              this.#all.push(reading);
      - find: 'readonly #entries: number;'
        put: |-
          readonly #entries: number;
            readonly #all: Reading<T>[] = [];

cache-of-zero-has-no-bound:
  stage: pressure
  test: 'asks the store at each visit when the cache keeps no links'
  belief: '0 means that nothing was set.'
  edits:
    cache.ts:
      - find: 'this.#entries = entries;'
        put: 'this.#entries = entries || Infinity;'

cached-links-never-expire:
  stage: pressure
  test: ends a cached link at expiresAt, cached or not
  belief: A link is checked when it is read.
  edits:
    links.ts:
      - find: return this.#alive(await this.#cache.get(code, () => this.#fetch(code)));
        put: |-
          const link = await this.#cache.get(code, async () => {
            const found = await this.#fetch(code);
            return found && this.#alive(found);
          });
          return link ?? this.#alive(link);

caches-missing-links:
  stage: pressure
  test: does not remember that a code was not there
  belief: What was not there will not be there a second later.
  edits:
    cache.ts:
      - find: |-
          const end = (value?: T) => {
            if (this.#underWay.get(key) !== reading) return;
            this.#underWay.delete(key);
            if (value !== undefined) this.#keep(key, reading);
          };
          reading.value.then(end, () => end());
        put: |-
          const end = (value?: T, isKept = value !== undefined) => {
            if (this.#underWay.get(key) !== reading) return;
            this.#underWay.delete(key);
            if (isKept) this.#keep(key, reading);
          };
          reading.value.then(
            (value) => end(value, true),
            () => end(),
          );

caches-what-it-wrote:
  stage: pressure
  test: shows the last of its own changes, in whatever order the store’s answers to them arrive
  belief: 'What was just written need not be read: it goes straight into the cache.'
  edits:
    links.ts:
      - find: if (isDone) return changed;
        put: if (isDone) return (await this.#cache?.get(code, () => Promise.resolve(changed))) ?? changed;

callers-at-once-all-take-a-block:
  stage: pressure
  test: makes one call of the store for each block, also when all keys are asked for at once
  belief: Whoever finds the block used up takes the next.
  edits:
    keys.ts:
      - find: refill ??= takeBlock().finally(() => (refill = undefined));
        put: refill = takeBlock();

change-drops-all-look-ups:
  stage: pressure
  test: 'goes on sharing a look-up while other links are made, changed and deleted'
  belief: 'After a change, no look-up that is under way can be trusted.'
  edits:
    links.ts:
      - find: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.forget(code);
        put: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.invalidate(code);
    cache.ts:
      - find: 'forget(key: string): void {'
        put: |-
          invalidate(key: string): void {
            this.#kept.delete(key);
            this.#underWay.clear();
          }

          forget(key: string): void {

change-drops-the-expiry:
  stage: http
  test: keeps expiresAt when the target changes
  belief: A new target is a new link.
  edits:
    app.ts:
      - find: 'const link = await links.update(code, { url: checkUrl(url, baseUrl) });'
        put: 'const link = await links.update(code, { url: checkUrl(url, baseUrl), expiresAt: null });'

change-gives-up-on-conflict:
  stage: pressure
  test: 'lets two changes of a target at once both succeed: one of them is the last'
  belief: Whoever loses the race has lost.
  edits:
    links.ts:
      - find: if (isDone) return changed;
        put: |-
          if (isDone) return changed;
          throw new Refusal(409, 'conflict', 'The link has changed in the meantime.');

change-revives-a-deleted-link:
  stage: pressure
  test: keeps a link deleted when its target is changed at the same moment
  belief: The link was alive when it was read a moment ago.
  edits:
    links.ts:
      - find: const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
        put: |-
          await this.#env.store.put(linkKey(code), changed);
          const isDone = true;

checks-urls-on-post-only:
  stage: refuse
  test: 'refuses a javascript: url, on POST and on PATCH, with 422 invalid-url'
  belief: Links are checked when they are made.
  edits:
    app.ts:
      - find: 'const link = await links.update(code, { url: checkUrl(url, baseUrl) });'
        put: 'const link = await links.update(code, { url: String(url) });'

clicks-are-kept-for-a-month:
  stage: http
  test: 'keeps the clicks of a link for as long as it lives'
  belief: 'Nobody looks at last month’s numbers.'
  edits:
    links.ts:
      - find: 'await this.#env.store.increment(visitsKey(code));'
        put: 'await this.#env.store.increment(visitsKey(code), 1, 30 * 86_400_000);'

clock-read-twice:
  stage: http
  test: says no max-age below 0 when a link ends between two readings of the clock
  belief: Without an await between them, two readings of the clock are the same.
  edits:
    app.ts:
      - find: 'Math.max(0, expiresAt - now)'
        put: '(expiresAt - now)'

code-is-found-anywhere-in-the-path:
  stage: shorten
  test: answers 404 for every other path
  belief: The code is what matches in the path.
  edits:
    app.ts:
      - find: const [, api, code] = /^(\/api\/links)?\/([\w-]+)$/.exec(pathname) ?? [];
        put: const [, api, code] = /^(\/api\/links)?\/([\w-]+)/.exec(pathname) ?? [];

code-overwrites-a-taken-one:
  stage: codes
  test: draws again when a code is taken, once
  belief: Out of 3.5 million million codes, no two are ever equal.
  edits:
    links.ts:
      - find: |-
          const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
          this.#cache?.forget(code);
          return isPlaced;
        put: |-
          await this.#env.store.put(linkKey(code), link);
          this.#cache?.forget(code);
          return true;

copies-fields-one-by-one:
  stage: refuse
  test: 'takes a field called __proto__ for one that nobody knows, and what it holds for nothing'
  belief: 'To assign a field is to copy it.'
  edits:
    http.ts:
      - find: 'return body as Record<string, unknown>;'
        put: |-
          const fields: Record<string, unknown> = {};
          for (const [name, value] of Object.entries(body as object)) fields[name] = value;
          return fields;

counts-by-read-and-write:
  stage: pressure
  test: counts four visits at once on four instances, in whatever order their calls of the store come
  belief: To count is to read, to add one and to write.
  edits:
    links.ts:
      - find: await this.#env.store.increment(visitsKey(code));
        put: await this.#env.store.put(visitsKey(code), (await this.visits(code)) + 1);

crashes-when-a-client-goes-away:
  stage: http
  test: 'answers a client that goes away in the middle of its body with an error, and changes nothing'
  belief: 'A body that begins also ends.'
  edits:
    http.ts:
      - find: 'const decoder = new TextDecoder();'
        put: |-
          const decoder = new TextDecoder();
          void reader.closed.then(() => decoder.decode());

decode-accepts-zeros-in-front:
  stage: codes
  test: refuses to read a zero too many in 00, with a RangeError
  belief: Zeros in front change nothing.
  edits:
    base62.ts:
      - find: if (encode(number) !== text)
        put: if (!text || encode(number) !== text.replace(/^0+(?=.)/, ''))

deleted-aliases-are-given-away:
  stage: http
  test: gives the alias of a deleted link to nobody else
  belief: The name of a link that is gone is free.
  edits:
    links.ts:
      - find: return isPlaced;
        put: |-
          const old = isPlaced ? undefined : await this.#fetch(code);
          if (!old?.deleted) return isPlaced;
          await this.#env.store.put(linkKey(code), link);
          return true;

deleted-links-are-404:
  stage: http
  test: answers DELETE with 204 and no body, and everything after it with 410, without Location
  belief: What is deleted is removed.
  edits:
    app.ts:
      - find: 'await links.update(code, { deleted: true });'
        put: |-
          await links.read(code);
          await env.store.delete(`link:${code}`);

does-not-check-stored-urls:
  stage: refuse
  test: "does not follow a link to 'javascript:alert(1)' that is in the store already: 410"
  belief: What is in the store was checked when it went in.
  edits:
    app.ts:
      - find: import { faultOf, checkUrl } from './checks';
        put: import { checkUrl } from './checks';
      - find: if (faultOf(link.url, baseUrl)) throw gone();
        put: ''

empty-expiry-is-none:
  stage: http
  test: refuses an empty text for expiresAt, with 422 invalid-expiry
  belief: A field that was left empty was left out.
  edits:
    links.ts:
      - find: 'fields.expiresAt ?? null'
        put: "fields.expiresAt === '' ? null : (fields.expiresAt ?? null)"

end-checked-before-look-up:
  stage: pressure
  test: with a cache, says no max-age below 0 when a link ends while it is being looked up
  belief: A link that was alive before the look-up is alive after it.
  edits:
    links.ts:
      - find: 'return this.#alive(await this.#cache.get(code, () => this.#fetch(code)));'
        put: |-
          const time = this.#env.now();
              return this.#alive(await this.#cache.get(code, () => this.#fetch(code)), time);
      - find: '#alive(link: Link | undefined)'
        put: '#alive(link: Link | undefined, time = this.#env.now())'
      - find: 'this.#env.now() >= link'
        put: 'time >= link'
    app.ts:
      - find: 'Math.max(0, expiresAt - now)'
        put: '(expiresAt - now)'
      - find: 'cacheControl(link, now())'
        put: 'cacheControl(link, env.cache ? now() : time)'
      - find: 'const link = await links.readCached(code);'
        put: |-
          const time = now();
          const link = await links.readCached(code);

ends-of-the-alphabet-are-drawn-less:
  stage: codes
  test: uses all 62 characters in every place of its codes, each as often as the others
  belief: '`Math.round(random() * 61)` is a number from 0 to 61.'
  edits:
    links.ts:
      - find: 'return keys ? keys.next() : Math.floor(random() * 62 ** codeLength);'
        put: |-
          if (keys) return keys.next();
          let number = 0;
          for (let i = 0; i < codeLength; i++) number = number * 62 + Math.round(random() * 61);
          return number;

equal-requests-share-one-answer:
  stage: codes
  test: gives an alias to one of two who ask the same instance for it at once
  belief: Two requests for one alias at once are one request sent twice.
  edits:
    links.ts:
      - find: 'readonly #cache: Cache<Link> | undefined;'
        put: |-
          readonly #cache: Cache<Link> | undefined;
          readonly #placing = new Map<string, Promise<boolean>>();
      - find: 'if (await this.#place(alias, link)) return { code: alias, link };'
        put: 'if (await this.#placeOnce(alias, link)) return { code: alias, link };'
      - find: |-
          }

          async #placeAnywhere(link: Link): Promise<string> {
        put: |-
          }

          #placeOnce(alias: string, link: Link): Promise<boolean> {
            const placing = this.#placing.get(alias) ?? this.#place(alias, link);
            this.#placing.set(alias, placing);
            const end = () => this.#placing.delete(alias);
            placing.then(end, end);
            return placing;
          }

          async #placeAnywhere(link: Link): Promise<string> {

errors-may-be-cached:
  stage: http
  test: forbids to cache every answer that is no redirect, the 404 and the 410 too
  belief: Errors are not cached.
  edits:
    http.ts:
      - find: 'return json(refusal.status, { error: refusal.error, message: refusal.message }, refusal.headers);'
        put: |-
          const { status, error: name, message, headers } = refusal;
          return Response.json({ error: name, message }, { status, headers });
      - find: |-
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const stream = request.body ?? new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);

expiry-as-a-date:
  stage: http
  test: 'takes an expiresAt that is later than any date of JavaScript'
  belief: 'Every time is a Date.'
  edits:
    checks.ts:
      - find: 'if (Number.isInteger(value) && Number(value) > now) return value as number;'
        put: 'if (Number.isInteger(value) && Number(value) > now) return Date.parse(new Date(Number(value)).toISOString());'

falls-back-to-x-real-ip:
  stage: pressure
  test: 'tells clients apart by no other header than X-Forwarded-For'
  belief: 'Without X-Forwarded-For, X-Real-IP says who the client is.'
  edits:
    limit.ts:
      - find: "?? '')"
        put: "?? request.headers.get('x-real-ip') ?? '')"

joins-reads-from-before-the-change:
  stage: pressure
  test: does not let a visitor who comes after the link was deleted join a read from before
  belief: A read that is under way brings the truth.
  edits:
    cache.ts:
      - find: |-
          this.#kept.delete(key);
          this.#underWay.delete(key);
        put: this.#kept.delete(key);

key-blocks-by-read-and-write:
  stage: pressure
  test: hands each key to one caller only, on three instances at once, in whatever order their calls of the store come
  belief: The counter is read, and the next block begins there.
  edits:
    keys.ts:
      - find: end = await store.increment('keys', block);
        put: |-
          end = Number((await store.get('keys')) ?? 0) + block;
          await store.put('keys', end);

limit-counters-stay-for-ever:
  stage: pressure
  test: leaves nothing of a window in the store when the next has begun
  belief: A counter is a few bytes.
  edits:
    limit.ts:
      - find: const count = await store.increment(key, 1, end - time);
        put: const count = await store.increment(key, 1);

limit-keys-live-whole-seconds:
  stage: pressure
  test: 'leaves nothing of a window in the store when the next has begun'
  belief: 'The seconds of Retry-After will do as the lifetime of the counter.'
  edits:
    limit.ts:
      - find: '1, end - time)'
        put: '1, Math.ceil((end - time) / 1_000) * 1_000)'

limit-of-zero-is-no-limit:
  stage: pressure
  test: 'refuses every request when a client may send none'
  belief: 'Who sets no number sets no limit.'
  edits:
    limit.ts:
      - find: 'if (!limit) return;'
        put: 'if (!limit?.requests) return;'

limit-reads-before-it-counts:
  stage: pressure
  test: counts a client’s requests on all instances together, in whatever order their calls of the store come
  belief: Who has requests left when asked has requests left.
  edits:
    limit.ts:
      - find: const count = await store.increment(key, 1, end - time);
        put: |-
          const before = Number((await store.get(key)) ?? 0);
          if (before < limit.requests) await store.increment(key, 1, end - time);
          const count = before + 1;

link-is-left-half-made:
  stage: http
  test: 'answers POST with an alias with 503 whichever call of the store fails, has changed nothing by then, and does it when asked again'
  belief: 'Two writes that follow each other belong together.'
  edits:
    links.ts:
      - find: 'const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);'
        put: |-
          const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
          if (isPlaced) await this.#env.store.put(`newest`, code);

links-in-memory:
  stage: shorten
  test: 'keeps everything in the store: another instance of the app knows every link'
  belief: Memory is faster than any store, and the process runs for weeks.
  edits:
    app.ts:
      - find: import type { App, Env } from './env';
        put: import { memoryStore, type App, type Env } from './env';
      - find: const links = new Links(env);
        put: 'const links = new Links({ ...env, store: memoryStore(now) });'

looks-before-it-stores:
  stage: codes
  test: gives three instances that draw the same code at once a code each
  belief: A code that was free a moment ago is free now.
  edits:
    links.ts:
      - find: const isPlaced = await this.#env.store.putIfAbsent(linkKey(code), link);
        put: |-
          const isPlaced = (await this.#env.store.get(linkKey(code))) === undefined;
          if (isPlaced) await this.#env.store.put(linkKey(code), link);

loop-check-by-prefix:
  stage: refuse
  test: refuses HTTPS://SHO.RT/guide, which leads back to the service, with 422 loop
  belief: A link to this service begins with its address.
  edits:
    checks.ts:
      - find: const isOwn = hostOf(url) === hostOf(baseUrl);
        put: const isOwn = url.startsWith(baseUrl) || (void hostOf, false);

loop-check-by-search:
  stage: refuse
  test: 'takes https://example.com/?to=https://sho.rt/guide: it only looks like the service’s own'
  belief: A url that names the service leads to it.
  edits:
    checks.ts:
      - find: const isOwn = hostOf(url) === hostOf(baseUrl);
        put: const isOwn = decodeURI(url).toLowerCase().includes(hostOf(baseUrl));

lowercases-urls:
  stage: shorten
  test: 'redirects to the url exactly as it was given: the case of its path'
  belief: URLs are not case-sensitive.
  edits:
    links.ts:
      - find: 'url: checkUrl(fields.url, baseUrl),'
        put: 'url: checkUrl(fields.url, baseUrl).toLowerCase(),'

max-age-below-zero:
  stage: http
  test: 'says no max-age below 0 when a link ends while its visit is being counted'
  belief: 'A link that was alive a moment ago still is.'
  edits:
    app.ts:
      - find: |-
          const headers = { location: link.url, 'cache-control': cacheControl(link, now()) };
          if (request.method === 'GET') await links.countVisit(code);
        put: |-
          if (request.method === 'GET') await links.countVisit(code);
          const headers = { location: link.url, 'cache-control': cacheControl(link, now()) };
      - find: Math.max(0, expiresAt - now)
        put: (expiresAt - now)

max-age-outlives-the-link:
  stage: http
  test: lets a redirect with 301 be cached for the whole seconds that the link has left, if that is less than a day
  belief: A day is a day.
  edits:
    app.ts:
      - find: return `public, max-age=${Math.min(left, dayInSeconds)}`;
        put: return `public, max-age=${Math.max(Math.min(left, 0), dayInSeconds)}`;

missing-link-is-told-before-bad-body:
  stage: refuse
  test: answers PATCH of a code that nobody made with 404, and makes nothing
  belief: Without a link there is no need to read the body.
  edits:
    app.ts:
      - find: 'const change: Handler = async (request, code) => {'
        put: |-
          const change: Handler = async (request, code) => {
            await links.read(code);

normalizes-urls:
  stage: shorten
  test: 'redirects to the url exactly as it was given: a host without a path'
  belief: What `new URL` makes of a url is the same url.
  edits:
    links.ts:
      - find: 'url: checkUrl(fields.url, baseUrl),'
        put: 'url: new URL(checkUrl(fields.url, baseUrl)).href,'

old-copy-when-the-store-fails:
  stage: pressure
  test: 'answers 503 when a link is too old and the store cannot be read'
  belief: 'An old answer is better than none.'
  edits:
    cache.ts:
      - find: 'const reading = { askedAt: this.#now(), value: read() };'
        put: |-
          const old = this.#kept.get(key)?.value;
          const reading = { askedAt: this.#now(), value: old ? read().catch(() => old) : read() };

one-decoder-for-all-bodies:
  stage: pressure
  test: 'reads a body by itself while another has stopped in the middle of a character'
  belief: 'A TextDecoder has no state, so one will do for all requests.'
  edits:
    http.ts:
      - find: 'const decoder = new TextDecoder();'
        put: 'const decoder = sharedDecoder;'
      - find: 'const maxBytes = 4_096;'
        put: |-
          const maxBytes = 4_096;
          const sharedDecoder = new TextDecoder();

one-link-per-url:
  stage: shorten
  test: makes two links of the same url
  belief: One url needs only one short link.
  edits:
    links.ts:
      - find: 'if (alias === null) return { code: await this.#placeAnywhere(link), link };'
        put: |-
          const known = await this.#env.store.get(`url:${link.url}`);
          if (alias === null && known) return { code: String(known), link };
          if (alias === null) {
            const code = await this.#placeAnywhere(link);
            await this.#env.store.put(`url:${link.url}`, code);
            return { code, link };
          }

only-get-and-head-use-the-cache:
  stage: pressure
  test: 'makes no call of the store for other methods than GET when the link is in the cache'
  belief: 'A POST is never answered from a cache.'
  edits:
    app.ts:
      - find: 'await links.readCached(code);'
        put: "await (['GET', 'HEAD'].includes(request.method) ? links.readCached(code) : links.read(code));"

only-visits-notice-the-end:
  stage: http
  test: 'answers the first request after a link has expired with 410, whichever it is'
  belief: 'A link ends for its visitors.'
  edits:
    links.ts:
      - find: 'return this.#alive(await this.#fetch(code));'
        put: 'return this.#alive(await this.#fetch(code), true);'
      - find: 'if (!this.#cache) return this.read(code);'
        put: 'if (!this.#cache) return this.#alive(await this.#fetch(code));'
      - find: '#alive(link: Link | undefined): Link {'
        put: '#alive(link: Link | undefined, isForOwner = false): Link {'
      - find: 'if (link.deleted || isOver) throw gone();'
        put: 'if (link.deleted || (isOver && !isForOwner)) throw gone();'

overwrites-after-ten-draws:
  stage: codes
  test: 'gives up after ten codes that are taken: 503, exhausted, and nothing has changed'
  belief: It is better to answer than to fail.
  edits:
    links.ts:
      - find: throw new Refusal(503, 'exhausted', 'No free code was found.');
        put: |-
          const code = encode(await this.#draw()).padStart(codeLength, '0');
          await this.#env.store.put(linkKey(code), link);
          return code;

own-changes-stay-unseen:
  stage: pressure
  test: shows its own PATCH and DELETE at once
  belief: What is in the cache is at most five seconds old.
  edits:
    links.ts:
      - find: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          this.#cache?.forget(code);
        put: const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);

own-host-keeps-its-dot:
  stage: refuse
  test: 'refuses https://sho.rt/guide when baseUrl is https://sho.rt.'
  belief: 'Only the target can have a dot at the end of its host.'
  edits:
    checks.ts:
      - find: 'hostOf(baseUrl)'
        put: 'new URL(baseUrl).hostname'

prefetches-are-not-counted:
  stage: http
  test: 'redirects and counts a GET whatever its headers say'
  belief: 'A prefetch is no click.'
  edits:
    app.ts:
      - find: "request.method === 'GET')"
        put: "request.method === 'GET' && request.headers.get('purpose') !== 'prefetch')"

query-is-taken-for-path:
  stage: shorten
  test: ignores the query of a request, and adds nothing of it to the target
  belief: What follows the host is the path.
  edits:
    app.ts:
      - find: |-
          const { pathname } = new URL(request.url);
          if (pathname === '/api/links') return byMethod(request, { POST: create })(request, '');
          const [, api, code] = /^(\/api\/links)?\/([\w-]+)$/.exec(pathname) ?? [];
        put: |-
          const pathname = request.url.slice(new URL(request.url).origin.length);
          if (pathname === '/api/links') return byMethod(request, { POST: create })(request, '');
          const [, api, code] = /^(\/api\/links)?\/([\w-]+)(?:\?.*)?$/.exec(pathname) ?? [];

reads-endless-bodies:
  stage: refuse
  test: 'stops reading a body that does not end: 413'
  belief: First one reads a body, then one sees how large it is.
  edits:
    http.ts:
      - find: |-
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const stream = new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);

redirect-rewrites-the-url:
  stage: shorten
  test: 'redirects to the url exactly as it was given: a host without a path'
  belief: '`Response.redirect` is the way to redirect.'
  edits:
    app.ts:
      - find: 'return new Response(null, { status: link.redirect, headers });'
        put: |-
          const { headers: own } = Response.redirect(link.url, link.redirect);
          return new Response(null, {
            status: link.redirect,
            headers: { ...headers, location: own.get('location') ?? '' },
          });

redirects-without-waiting-for-the-count:
  stage: http
  test: answers a visit that cannot be counted with 503
  belief: A visitor must not wait for statistics.
  edits:
    app.ts:
      - find: if (request.method === 'GET') await links.countVisit(code);
        put: if (request.method === 'GET') links.countVisit(code).catch(() => {});

reserved-words-in-an-object:
  stage: codes
  test: takes constructor for an alias like any other
  belief: An object is a set of names.
  edits:
    checks.ts:
      - find: const reserved = new Set(['api', 'admin', 'assets', 'health', 'help', 'login']);
        put: 'const reserved: Record<string, unknown> = { api: 1, admin: 1, assets: 1, health: 1, help: 1, login: 1 };'
      - find: if (reserved.has(value.toLowerCase())) throw invalid('alias', `${value} is reserved.`);
        put: if (reserved[value] || reserved[value.toLowerCase()]) throw invalid('alias', `${value} is reserved.`);

reserved-words-in-lower-case-only:
  stage: refuse
  test: refuses api for an alias, in any case, with 422 invalid-alias
  belief: /API is another address than /api.
  edits:
    checks.ts:
      - find: if (reserved.has(value.toLowerCase())) throw invalid('alias', `${value} is reserved.`);
        put: if (reserved.has(value)) throw invalid('alias', `${value} is reserved.`);

retry-after-is-rounded-down:
  stage: pressure
  test: 'says Retry-After: 1 when 59999 ms of a window of 60,000 have passed'
  belief: A fraction of a second does not matter.
  edits:
    limit.ts:
      - find: const seconds = Math.ceil((end - time) / 1_000);
        put: const seconds = Math.floor((end - time) / 1_000);

same-target-keeps-cache:
  stage: pressure
  test: shows its own PATCH at once, though the store had that target already
  belief: A PATCH that changes nothing in the store has nothing to do.
  edits:
    links.ts:
      - find: 'const isDone ='
        put: |-
          if (changes.url === link.url) return link;
                const isDone =

shared-reads-in-an-object:
  stage: pressure
  test: 'with a cache, keeps links apart whose names every object has'
  belief: 'An empty object has no members.'
  edits:
    links.ts:
      - find: 'readonly #cache: Cache<Link> | undefined;'
        put: |-
          readonly #cache: Cache<Link> | undefined;
          readonly #asked: Record<string, Promise<Link | undefined>> = {};
      - find: 'return this.#alive(await this.#cache.get(code, () => this.#fetch(code)));'
        put: |-
          const cache = this.#cache;
          this.#asked[code] ??= cache
            .get(code, () => this.#fetch(code))
            .finally(() => delete this.#asked[code]);
          return this.#alive(await this.#asked[code]);

short-url-from-the-request:
  stage: shorten
  test: builds short links from baseUrl, whatever name the request came under
  belief: A request knows best under which name the service is reached.
  edits:
    app.ts:
      - find: |-
          const { code, link } = await links.create(await readBody(request));
          return json(201, describe(code, link, 0), { location: `${baseUrl}/api/links/${code}` });
        put: |-
          const { origin } = new URL(request.url);
          const { code, link } = await links.create(await readBody(request));
          const body = { ...describe(code, link, 0), shortUrl: `${origin}/${code}` };
          return json(201, body, { location: `${origin}/api/links/${code}` });

slow-clients-hold-up-others:
  stage: pressure
  test: 'lets nobody wait for a client that sends its body slowly'
  belief: 'One change after the other keeps everything in order.'
  edits:
    app.ts:
      - find: |-
          return {
            async fetch(request) {
              const response = await answer(request).catch(failed);
        put: |-
          let last: Promise<unknown> = Promise.resolve();
          return {
            async fetch(request) {
              const turn = request.method === 'GET' ? Promise.resolve() : last;
              const answered = turn.then(() => answer(request)).catch(failed);
              if (request.method !== 'GET') last = answered;
              const response = await answered;

store-keys-without-prefixes:
  stage: pressure
  test: leaves every allowed name free for aliases, whatever else it keeps in the store
  belief: 'A code is a good key: it is unique.'
  edits:
    links.ts:
      - find: 'const linkKey = (code: string) => `link:${code}`;'
        put: 'const linkKey = (code: string) => code;'

stores-every-field-sent:
  stage: refuse
  test: takes nothing from a body but what it asks for
  belief: The body is the link; the rest is defaults.
  edits:
    links.ts:
      - find: 'deleted: false,'
        put: |-
          deleted: false,
          ...(fields as Partial<Link>),

taken-alias-resets-its-clicks:
  stage: http
  test: keeps the clicks of a link whose alias another asks for
  belief: Whoever makes a link sets its counter up first.
  edits:
    links.ts:
      - find: 'async #place(code: string, link: Link): Promise<boolean> {'
        put: |-
          async #place(code: string, link: Link): Promise<boolean> {
            await this.#env.store.put(visitsKey(code), 0);

trusts-content-length:
  stage: refuse
  test: takes a body of 4,096 bytes, and answers 413 for one of 4,097, made of letters
  belief: Content-Length says how long a body is.
  edits:
    http.ts:
      - find: |-
          // Firefox has no `body` on requests: there, all of it has to be read.
          const { body } = request.body ? request : new Response(await request.arrayBuffer());
          const reader = (body as ReadableStream<Uint8Array>).getReader();
          const decoder = new TextDecoder();
          let [text, bytes] = ['', 0];
        put: |-
          const length = Number(request.headers.get('content-length') ?? 0);
          if (length > maxBytes) throw new Refusal(413, 'too-large', `The body may have ${maxBytes} bytes.`);
          if (length >= 0) return request.text();
          // Firefox has no `body` on requests: there, all of it has to be read.
          const stream = request.body ?? new Blob([await request.arrayBuffer()]).stream();
          const reader = stream.getReader();
          const chunks: Uint8Array<ArrayBuffer>[] = [];
          let bytes = 0;
      - find: |-
          if (done) return text + decoder.decode();
          text += decoder.decode(value, { stream: true });
        put: |-
          if (done) return new Blob(chunks).text();
          chunks.push(value);

trusts-small-content-length:
  stage: refuse
  test: counts the bytes of a body, and answers 413 though Content-Length says fewer
  belief: A body is no longer than its header says.
  edits:
    http.ts:
      - find: '// Firefox has'
        put: |-
          if (Number(request.headers.get('content-length') ?? Infinity) <= maxBytes) return request.text();
            // Firefox has

trusts-the-first-forwarded-address:
  stage: pressure
  test: 'counts each client by itself: the last address in X-Forwarded-For'
  belief: The first address in X-Forwarded-For is the client.
  edits:
    limit.ts:
      - find: (request.headers.get('x-forwarded-for') ?? '').replace(/^.*,/, '').trim();
        put: (request.headers.get('x-forwarded-for') ?? '').replace(/,.*$/, '').trim();

two-deletes-both-succeed:
  stage: pressure
  test: 'tells one of two who delete a link at once 204, and the other 410'
  belief: 'Whoever deletes need not look what is there.'
  edits:
    links.ts:
      - find: 'const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);'
        put: |-
          const isDone = changes.deleted
            ? (await this.#env.store.put(linkKey(code), changed), true)
            : await this.#env.store.compareAndSet(linkKey(code), link, changed);

update-gives-up:
  stage: pressure
  test: does not give up a change or a deletion that loses the race for the store 25 times
  belief: Ten tries are enough for a change, as they are for a code.
  edits:
    links.ts:
      - find: 'for (;;) {'
        put: |-
          for (let attempt = 0; ; attempt++) {
                if (attempt === attempts) throw new Error('too many conflicts');

visitors-at-once-all-read:
  stage: pressure
  test: reads the store once for a hundred visitors of a link who come at once
  belief: A link is in the cache once it has been read.
  edits:
    cache.ts:
      - find: const known = this.#kept.get(key) ?? this.#underWay.get(key);
        put: const known = this.#kept.get(key);

windows-begin-with-the-instance:
  stage: pressure
  test: 'begins windows on the clock, whenever the instance began'
  belief: 'The first window begins when the service does.'
  edits:
    limit.ts:
      - find: 'return async (request) => {'
        put: |-
          const began = now();
          return async (request) => {
      - find: 'const end = (Math.floor(time / limit.windowMs) + 1) * limit.windowMs;'
        put: 'const end = began + (Math.floor((time - began) / limit.windowMs) + 1) * limit.windowMs;'

writes-blindly-after-conflicts:
  stage: pressure
  test: 'keeps a link deleted though a change of its target has lost the race for the store many times before'
  belief: 'After three attempts, politeness has to end.'
  edits:
    links.ts:
      - find: 'for (;;) {'
        put: 'for (let attempt = 0; ; attempt++) {'
      - find: 'const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);'
        put: |-
          const isDone = await (attempt < 3
            ? this.#env.store.compareAndSet(linkKey(code), link, changed)
            : this.#env.store.put(linkKey(code), changed).then(() => true));

method-before-target:
  stage: http
  test: 'answers 410 to every method when the target of a link would be refused today, and not 405'
  belief: 'Only who is redirected needs the target checked.'
  edits:
    app.ts:
      - find: 'if (faultOf(link.url, baseUrl)) throw gone();'
        put: |-
          if (link.redirect < 307) requireMethod(request, ['GET', 'HEAD']);
          if (faultOf(link.url, baseUrl)) throw gone();

forgets-after-the-clicks:
  stage: pressure
  test: 'sends visitors to the target that the store has, whichever call of the store a PATCH fails at'
  belief: 'The cache is told of a change when its answer is ready.'
  edits:
    links.ts:
      - find: 'const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);'
        put: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);
          if (changes.url) await this.visits(code);

takes-a-key-before-the-checks:
  stage: pressure
  test: 'takes no key for a POST that it refuses'
  belief: 'The code can be made first, and the fields checked then.'
  edits:
    links.ts:
      - find: 'const { baseUrl, now } = this.#env;'
        put: |-
          const { baseUrl, now } = this.#env;
          const first = (fields.alias ?? null) === null ? await this.#env.keys?.next() : undefined;
      - find: 'this.#placeAnywhere(link), link'
        put: 'this.#placeAnywhere(link, first), link'
      - find: '#placeAnywhere(link: Link)'
        put: '#placeAnywhere(link: Link, first?: number)'
      - find: 'encode(await this.#draw())'
        put: 'encode(attempt === 0 && first !== undefined ? first : await this.#draw())'

gives-the-count-back:
  stage: pressure
  test: 'counts a POST that ends in a 503, and one whose body is too large or no JSON'
  belief: 'What fails through no fault of the client’s should not count against it.'
  edits:
    app.ts:
      - find: 'await checkLimit(request);'
        put: 'const giveBack = await checkLimit(request);'
      - find: 'const { code, link } = await links.create(await readBody(request));'
        put: |-
          const { code, link } = await links.create(await readBody(request)).catch(async (error: unknown) => {
            if (failed(error).status === 503) await giveBack?.();
            throw error;
          });
    limit.ts:
      - find: 'Promise<void> {'
        put: 'Promise<(() => Promise<number>) | undefined> {'
      - find: 'if (count <= limit.requests) return;'
        put: 'if (count <= limit.requests) return () => store.increment(key, -1, end - time);'

checks-a-cached-target-once:
  stage: pressure
  test: 'with a cache, answers every visit of a link whose target would be refused today with 410, not only the first'
  belief: 'A link in the cache was checked when it came in.'
  edits:
    app.ts:
      - find: 'const dayInSeconds = 86_400;'
        put: |-
          const dayInSeconds = 86_400;
          const checked = new WeakSet<Link>();
      - find: 'if (faultOf(link.url, baseUrl)) throw gone();'
        put: |-
          const isNew = !checked.has(link);
          checked.add(link);
          if (isNew && faultOf(link.url, baseUrl)) throw gone();

empties-the-cache-at-an-error:
  stage: pressure
  test: 'keeps a link in the cache when the store fails at requests about others'
  belief: 'After a write that failed, nothing in the cache can be trusted.'
  edits:
    links.ts:
      - find: 'const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed);'
        put: |-
          const isDone = await this.#env.store.compareAndSet(linkKey(code), link, changed).catch((error: unknown) => {
            this.#cache?.clear();
            throw error;
          });
    cache.ts:
      - find: 'forget(key: string): void {'
        put: |-
          clear(): void {
            this.#kept.clear();
          }

          forget(key: string): void {

counts-again-after-a-failure:
  stage: pressure
  test: 'with keys and a limit, answers POST with 503 whichever one call of the store fails'
  belief: 'A count that fails deserves a second try.'
  edits:
    limit.ts:
      - find: 'const count = await store.increment(key, 1, end - time);'
        put: |-
          const add = () => store.increment(key, 1, end - time);
          const count = await add().catch(add);

windows-in-whole-seconds:
  stage: pressure
  test: keeps windows of 250 ms exact to the millisecond
  belief: A window is a whole number of seconds long.
  edits:
    limit.ts:
      - find: const end = (Math.floor(time / limit.windowMs) + 1) * limit.windowMs;
        put: |-
          const length = Math.ceil(limit.windowMs / 1_000) * 1_000;
          const end = (Math.floor(time / length) + 1) * length;

cache-ttl-in-whole-seconds:
  stage: pressure
  test: keeps a ttlMs of 1,500 exact to the millisecond, also from the middle of a second
  belief: A TTL is a whole number of seconds.
  edits:
    cache.ts:
      - find: this.#ttlMs = ttlMs;
        put: this.#ttlMs = Math.ceil(ttlMs / 1_000) * 1_000;

cache-clock-in-whole-seconds:
  stage: pressure
  test: keeps a ttlMs of 1,500 exact to the millisecond, also from the middle of a second
  belief: The second in which a link was read is precise enough.
  edits:
    cache.ts:
      - find: 'askedAt: this.#now(),'
        put: 'askedAt: Math.floor(this.#now() / 1_000) * 1_000,'

created-at-in-whole-seconds:
  stage: shorten
  test: 'answers POST /api/links with 201 and the new link: code, shortUrl, url and createdAt, as JSON'
  belief: Timestamps are stored in seconds.
  edits:
    links.ts:
      - find: 'createdAt: now(),'
        put: 'createdAt: Math.floor(now() / 1_000) * 1_000,'

patch-skips-equivalent-url:
  stage: refuse
  test: changes the target on PATCH also if the new one is almost the same
  belief: A URL that parses to the same address is no change.
  edits:
    links.ts:
      - find: const changed = { ...link, ...changes };
        put: |-
          if (changes.url && URL.canParse(link.url) && new URL(changes.url).href === new URL(link.url).href)
            changes = {};
          const changed = { ...link, ...changes };

patch-ignores-case:
  stage: refuse
  test: changes the target on PATCH also if the new one is almost the same
  belief: URLs that differ only in case are the same.
  edits:
    links.ts:
      - find: const changed = { ...link, ...changes };
        put: |-
          if (changes.url?.toLowerCase() === link.url.toLowerCase()) changes = {};
          const changed = { ...link, ...changes };

patch-ignores-fragment:
  stage: refuse
  test: changes the target on PATCH also if the new one is almost the same
  belief: The fragment is not part of the target.
  edits:
    links.ts:
      - find: const changed = { ...link, ...changes };
        put: |-
          if (changes.url !== link.url && changes.url?.split('#')[0] === link.url.split('#')[0]) changes = {};
          const changed = { ...link, ...changes };

client-without-punctuation:
  stage: pressure
  test: keeps apart clients whose addresses are equal without their dots and colons
  belief: Dots and colons can be dropped from an address to make a key.
  edits:
    limit.ts:
      - find: ${clientOf(request)}
        put: ${clientOf(request).replace(/\W/g, '')}

caches-a-link-that-lost-a-drawn-code:
  stage: pressure
  test: with a cache, leaves the target and the clicks of a link alone when its code is drawn again
  belief: A link can go into the cache before the store has accepted its code.
  edits:
    links.ts:
      - find: '      if (await this.#place(code, link)) return code;'
        put: |2-
                if (await this.#place(code, link)) return code;
                void this.#cache?.get(code, () => Promise.resolve(link));

collision-resets-clicks:
  stage: pressure
  test: with a cache, leaves the target and the clicks of a link alone when its code is drawn again
  belief: A new link starts with no clicks, so each drawn code gets a fresh counter.
  edits:
    links.ts:
      - find: '      if (await this.#place(code, link)) return code;'
        put: |2-
                if (await this.#place(code, link)) return code;
                await this.#env.store.delete(visitsKey(code));
