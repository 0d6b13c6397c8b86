# yaml-language-server: $schema=../impostors.schema.json
a-limit-on-each-server:
  stage: shared
  test: 'keeps one limit for a key, whichever server is asked'
  belief: 'Each server guards its own door.'
  edits:
    shared.ts:
      - find: 'store.get(key)'
        put: 'store.get(mine + key)'
      - find: 'store.compareAndSet(key,'
        put: 'store.compareAndSet(mine + key,'
      - find: 'const ttlMs = 2 * fillMs(rule);'
        put: |-
          const ttlMs = 2 * fillMs(rule);
          const mine = `${(servers += 1)} `;
      - find: '/** One token bucket for each key, in a store.'
        put: |-
          let servers = 0;

          /** One token bucket for each key, in a store.

adds-up-fractions:
  stage: exact
  test: 'has a token after 334 ms, two after 667 and three after 1,000, at 3 a second'
  belief: 'Numbers in JavaScript have sixteen digits. That is exact enough.'
  edits:
    bucket.ts:
      - find: 'const capacity = ({ perMs, burst }: Rule): number => burst * perMs;'
        put: 'const capacity = ({ burst }: Rule): number => burst;'
      - find: 'Math.ceil(capacity(rule) / rule.limit)'
        put: 'Math.ceil((capacity(rule) * rule.perMs) / rule.limit)'
      - find: 'drops + passed * rule.limit)'
        put: 'drops + (passed * rule.limit) / rule.perMs)'
      - find: 'const needed = cost * rule.perMs;'
        put: 'const needed = cost;'
      - find: 'Math.ceil((needed - bucket.drops) / rule.limit)'
        put: 'Math.ceil(((needed - bucket.drops) * rule.perMs) / rule.limit)'
      - find: 'Math.floor(left.drops / rule.perMs)'
        put: 'Math.floor(left.drops)'

allows-after-half-the-wait:
  stage: exact
  test: 'refuses 1 ms before retryAfterMs is over, and allows at it'
  belief: 'To be on the safe side, clients should wait a little longer.'
  edits:
    bucket.ts:
      - find: 'Math.ceil((needed - bucket.drops) / rule.limit)'
        put: '2 * Math.ceil((needed - bucket.drops) / rule.limit)'

always-open:
  stage: shared
  test: 'answers ‘closed’ while the store is down, and asks it again afterwards'
  belief: 'A limiter that fails must not take the service down with it.'
  edits:
    shared.ts:
      - find: "whenDown === 'open' && cost"
        put: 'cost'
      - find: '{ store, whenDown, ...rule }'
        put: '{ store, whenDown: _, ...rule }'

asks-again-after-a-failure:
  stage: shared
  test: 'takes no more than the cost if the answer to its write is lost (‘open’)'
  belief: 'A second try often helps.'
  edits:
    shared.ts:
      - find: 'return await ask(key, cost);'
        put: 'return await ask(key, cost).catch(() => ask(key, cost));'

begins-empty:
  stage: refill
  test: 'lets a new key take its whole burst at once, and not one more'
  belief: 'Tokens have to be earned before they are spent.'
  edits:
    bucket.ts:
      - find: '({ drops: capacity(rule), at })'
        put: '({ drops: 0, at })'

clock-set-back-fills-the-bucket:
  stage: exact
  test: 'gives nothing away when the clock is set back, again and again (bucket)'
  belief: 'If the clock is wrong, it is best to begin anew.'
  edits:
    steady-clock.ts:
      - find: 'Math.max(0, time - last)'
        put: 'Math.abs(time - last)'

clock-set-back-leaves-a-debt:
  stage: exact
  test: 'locks nobody out when the clock is set back (bucket)'
  belief: 'The time that has passed is now minus then.'
  edits:
    steady-clock.ts:
      - find: 'Math.max(0, time - last)'
        put: 'time - last'
    bucket.ts:
      - find: 'Math.max(0, now - at)'
        put: 'now - at'

compares-with-what-is-there-now:
  stage: shared
  test: 'does not write what it worked out before others were there'
  belief: 'Reading once more just before the write makes the comparison come out right.'
  edits:
    shared.ts:
      - find: 'store.compareAndSet(key, value, left, ttlMs)'
        put: 'store.compareAndSet(key, (await store.get(key)).value, left, ttlMs)'

counts-one-ms-too-long:
  stage: window
  test: 'counts each take until just before perMs have passed, and no longer'
  belief: 'A minute after 12:00:00 is still within the minute.'
  edits:
    passes.ts:
      - find: 'this.#oldest.at <= time'
        put: 'this.#oldest.at < time'

counts-what-it-refuses:
  stage: window
  test: 'does not count what it refuses'
  belief: 'Whoever goes on knocking is not let in.'
  edits:
    window.ts:
      - find: 'if (allowed) passes.add(time, cost);'
        put: |-
          passes.add(time, allowed ? cost : 0);
          if (!allowed) passes.renew(time);
    passes.ts:
      - find: '/** Forgets what passed'
        put: |-
          /** Lets all that passed count from now on. */
          renew(time: number): void {
            for (let pass = this.#oldest; pass; pass = pass.next) pass.at = time;
          }

          /** Forgets what passed

estimates-from-two-counters:
  stage: window
  test: 'counts each take until just before perMs have passed, and no longer'
  belief: 'The share of the last window that is still in view is close enough.'
  edits:
    window.ts:
      - find: 'passes.forgetUntil(time - perMs);'
        put: |-
          const before = passes.count;
          passes.forgetUntil(time - (time % perMs) - 1);
          passes.count += Math.floor((before - passes.count) * (1 - (time % perMs) / perMs));

every-take-costs-one:
  stage: refill
  test: 'takes as many tokens as a request costs, or none'
  belief: 'A request is a request.'
  edits:
    bucket.ts:
      - find: 'const needed = cost * rule.perMs;'
        put: 'const needed = rule.perMs;'

forgets-a-few-at-a-time:
  stage: million
  test: 'lets forgotten keys go with the next take, whatever key that is for'
  belief: 'Two keys out for each key in is enough.'
  edits:
    recent.ts:
      - find: |-
          this.#forget(now);
          const old = this.#entries.get(key);
        put: |-
          for (let n = 0; n < 2; n++)
            if (now - this.#ends.newer.usedAt >= this.#idleMs) this.#remove(this.#ends.newer);
          const old = this.#entries.get(key);

forgets-before-it-is-full:
  stage: refill
  test: 'gives limit tokens back in perMs, though the bucket has room for more'
  belief: 'After perMs a key has its limit back, so there is nothing left to remember.'
  edits:
    limiter.ts:
      - find: 'fillMs(rule)'
        put: 'rule.perMs'

forgets-only-for-new-keys:
  stage: million
  test: 'lets forgotten keys go with the next take, whatever key that is for'
  belief: 'Memory grows only when a key is added.'
  edits:
    recent.ts:
      - find: |-
          this.#forget(now);
          const old = this.#entries.get(key);
        put: |-
          if (!this.#entries.has(key)) this.#forget(now);
          const old = this.#entries.get(key);

forgets-only-the-key-it-is-asked-for:
  stage: million
  test: 'counts no key that was not asked for while an empty bucket would have filled'
  belief: 'A key is looked at when it is asked for, and that is the time to tidy up.'
  edits:
    recent.ts:
      - find: 'while (now - this.#ends.newer.usedAt >= this.#idleMs) this.#remove(this.#ends.newer);'
        put: 'if (now - this.#ends.newer.usedAt >= this.#idleMs) this.#remove(this.#ends.newer);'

gives-up-after-three-tries:
  stage: shared
  test: 'tries again as often as it is overtaken'
  belief: 'A loop needs an end.'
  edits:
    shared.ts:
      - find: 'for (;;) {'
        put: |-
          for (let tries = 0; ; tries++) {
            if (tries === 3) throw new Error(`too many others ask for ${key}`);

holds-any-number:
  stage: refill
  test: 'holds no more than its burst, however long nobody came'
  belief: 'What was not used yesterday can be used today.'
  edits:
    bucket.ts:
      - find: 'drops: Math.min(capacity(rule), drops + passed * rule.limit)'
        put: 'drops: drops + passed * rule.limit'
    limiter.ts:
      - find: 'fillMs(rule)'
        put: 'Infinity'

key-lives-as-long-as-its-bucket-fills:
  stage: shared
  test: 'does not give a new bucket to a server that was held up until the old one had left the store'
  belief: 'When a bucket is full, its key can go.'
  edits:
    shared.ts:
      - find: '2 * fillMs(rule)'
        put: 'fillMs(rule)'

key-lives-by-the-last-cost:
  stage: shared
  test: 'keeps a key for all that is missing from its bucket, however little the last take cost'
  belief: 'A small take is soon made up for.'
  edits:
    shared.ts:
      - find: 'left, ttlMs)'
        put: 'left, (5 * ttlMs * cost) / rule.burst)'

key-lives-for-one-period:
  stage: shared
  test: 'keeps a key in the store until its bucket is full'
  belief: 'After perMs the limit is back.'
  edits:
    shared.ts:
      - find: '2 * fillMs(rule)'
        put: 'rule.perMs'

keys-are-fields:
  stage: refill
  test: 'has a bucket for each key, as a Map tells keys apart'
  belief: 'An object is the simplest map there is.'
  edits:
    limiter.ts:
      - find: 'const entry = buckets.use(key, time);'
        put: 'const entry = (entries[key as string] ??= buckets.use(key, time)) as { value?: Bucket };'
      - find: |-
          return {
            take(key, cost = 1) {
        put: |-
          const entries: Record<string, { value?: Bucket }> = {};
          return {
            take(key, cost = 1) {

keys-are-texts:
  stage: refill
  test: 'has a bucket for each key, as a Map tells keys apart'
  belief: 'A key is a name, and a name is a text.'
  edits:
    limiter.ts:
      - find: 'buckets.use(key, time)'
        put: 'buckets.use(String(key) as K, time)'

keys-stay-for-ever:
  stage: shared
  test: 'leaves no key in the store for more than ten times as long as an empty bucket takes to fill'
  belief: 'The store is large.'
  edits:
    shared.ts:
      - find: 'left, ttlMs)'
        put: 'left)'
      - find: 'const ttlMs = 2 * fillMs(rule);'
        put: ''
      - find: 'fillMs, '
        put: ''

leaves-old-keys-out-of-the-size-only:
  stage: million
  test: 'lets forgotten keys go with the next take, whatever key that is for'
  belief: 'What nobody counts is gone.'
  edits:
    recent.ts:
      - find: |-
          use(key: K, now: number): { value?: T } {
            this.#forget(now);
        put: 'use(key: K, now: number): { value?: T } {'
      - find: |-
          /** How many keys there are at `now`. */
          sizeAt(now: number): number {
            this.#forget(now);
            return this.#entries.size;
        put: |-
          /** How many keys there are at `now`. */
          sizeAt(now: number): number {
            return [...this.#entries.values()].filter(({ usedAt }) => now - usedAt < this.#idleMs).length;
      - find: |-
          #forget(now: number): void {
            while (now - this.#ends.newer.usedAt >= this.#idleMs) this.#remove(this.#ends.newer);
          }

        put: ''

looks-through-all-keys:
  stage: million
  test: 'take costs the same with 40,000 keys as with 100 (createLimiter)'
  belief: 'Tidying up at each call keeps the memory clean.'
  edits:
    recent.ts:
      - find: 'while (now - this.#ends.newer.usedAt >= this.#idleMs) this.#remove(this.#ends.newer);'
        put: 'for (const entry of this.#entries.values()) if (now - entry.usedAt >= this.#idleMs) this.#remove(entry);'

looks-through-the-whole-window:
  stage: million
  test: 'take costs the same in a window of 40,000 requests as in one of 100'
  belief: 'Adding up what counts is the safest way to count.'
  edits:
    passes.ts:
      - find: '/** Forgets what passed'
        put: |-
          /** Adds up what is there. */
          sum(): number {
            let sum = 0;
            for (let pass = this.#oldest; pass; pass = pass.next) sum += pass.cost;
            return sum;
          }

          /** Forgets what passed
    window.ts:
      - find: 'passes.count + cost - limit'
        put: 'passes.sum() + cost - limit'

mistakes-count-as-outages:
  stage: shared
  test: 'rejects with a RangeError for a bad cost, whether the store is up or down, and changes nothing'
  belief: 'Whatever goes wrong, the service goes on.'
  edits:
    shared.ts:
      - find: |-
          requireCost(cost);
          try {
        put: |-
          try {
            requireCost(cost);

never-forgets:
  stage: million
  test: 'counts no key that was not asked for while an empty bucket would have filled'
  belief: 'Memory is cheap.'
  edits:
    limiter.ts:
      - find: 'fillMs(rule)'
        put: 'Infinity'

notes-stay-for-ever:
  stage: shared
  test: 'lets a key expire whose last write noted that the clock was set back'
  belief: 'A key keeps the time to live that it has.'
  edits:
    shared.ts:
      - find: 'left, ttlMs)'
        put: 'left, answer.allowed ? ttlMs : undefined)'

one-answer-for-all-refusals:
  stage: exact
  test: 'gives each caller an answer of its own'
  belief: 'All refusals of a bucket look alike, so one object will do.'
  edits:
    limiter.ts:
      - find: 'return answer;'
        put: |-
          if (answer.allowed) return answer;
          refusal ??= answer;
          return Object.assign(refusal, { remaining: answer.remaining, retryAfterMs: answer.retryAfterMs });
      - find: 'const clock = steadyClock(now);'
        put: |-
          const clock = steadyClock(now);
          let refusal: Answer | undefined;
      - find: "import type { Limiter } from './types';"
        put: "import type { Answer, Limiter } from './types';"

one-answer-while-down:
  stage: shared
  test: 'gives each caller an answer of its own while the store is down'
  belief: 'An answer that is always the same can be a constant.'
  edits:
    shared.ts:
      - find: 'const ttlMs ='
        put: |-
          const refusal = { allowed: false, remaining: 0, retryAfterMs: 0 };
          const ttlMs =
      - find: 'return { allowed: whenDown'
        put: |-
          if (whenDown !== 'open') return refusal;
          return { allowed: whenDown

one-memory-for-all:
  stage: refill
  test: 'shares nothing with another limiter'
  belief: 'A server has one limiter, so its buckets can live in the module.'
  edits:
    limiter.ts:
      - find: 'const buckets = new Recent<K, Bucket>(fillMs(rule));'
        put: 'const buckets = (all ??= new Recent<unknown, Bucket>(fillMs(rule)));'
      - find: '/** A token bucket for each key.'
        put: |-
          let all: Recent<unknown, Bucket> | undefined;

          /** A token bucket for each key.

one-token-each-so-many-ms:
  stage: exact
  test: 'has a token after 334 ms, two after 667 and three after 1,000, at 3 a second'
  belief: 'Three a second is one each 333 ms.'
  edits:
    bucket.ts:
      - find: 'drops + passed * rule.limit)'
        put: 'drops + (passed / Math.floor(rule.perMs / rule.limit || 1)) * rule.perMs)'

open-to-everything:
  stage: shared
  test: 'never allows what costs more than the burst, though the store is down and the door open'
  belief: 'Open means open.'
  edits:
    shared.ts:
      - find: "whenDown === 'open' && cost <= rule.burst"
        put: "whenDown === 'open'"

passes-the-failure-on:
  stage: shared
  test: 'answers ‘open’ while the store is down, and asks it again afterwards'
  belief: 'The caller must know that something is wrong.'
  edits:
    shared.ts:
      - find: "return { allowed: whenDown === 'open' && cost <= rule.burst, remaining: 0, retryAfterMs: 0 };"
        put: 'throw new Error(`the store is down (${whenDown})`);'

reads-the-clock-twice:
  stage: exact
  test: 'loses no time that passes while it is at work'
  belief: 'The clock does not move while a function runs.'
  edits:
    steady-clock.ts:
      - find: 'last = time;'
        put: 'last = now();'

refills-all-at-once:
  stage: refill
  test: 'gives one token back in each perMs / limit'
  belief: 'The limit is so many a second, so each second begins with a full bucket.'
  edits:
    bucket.ts:
      - find: 'return { drops: Math.min(capacity(rule), drops + passed * rule.limit), at: now };'
        put: 'return passed < rule.perMs ? { drops, at } : fullBucket(rule, now);'
    limiter.ts:
      - find: 'fillMs(rule)'
        put: 'Infinity'

refusals-note-nothing:
  stage: shared
  test: 'locks nobody out when the store’s clock is set back'
  belief: 'A refusal changes nothing, so there is nothing to write.'
  edits:
    shared.ts:
      - find: 'answer.allowed || now < old.at'
        put: 'answer.allowed'

refusals-push-the-refill-back:
  stage: exact
  test: 'takes nothing for what it refuses, and leaves the refill alone'
  belief: 'The time of the last request is the time of the last request.'
  edits:
    limiter.ts:
      - find: 'entry.value = left;'
        put: 'entry.value = answer.allowed ? left : { drops: entry.value?.drops ?? left.drops, at: time };'

remembers-bad-costs:
  stage: million
  test: 'remembers nothing of a take with a bad cost'
  belief: 'First look up the key, then see what is asked.'
  edits:
    limiter.ts:
      - find: |-
          requireCost(cost);

        put: ''
      - find: 'const entry = buckets.use(key, time);'
        put: |-
          const entry = buckets.use(key, time);
          requireCost(cost);

rounds-a-short-life-down:
  stage: shared
  test: 'works with limits of more than one request a millisecond'
  belief: 'Less than a millisecond makes no difference.'
  edits:
    shared.ts:
      - find: '2 * fillMs(rule)'
        put: '2 * Math.floor((rule.burst * rule.perMs) / rule.limit)'
      - find: 'fillMs, '
        put: ''

rounds-the-wait-down:
  stage: exact
  test: 'refuses 1 ms before retryAfterMs is over, and allows at it'
  belief: 'Less than a millisecond makes no difference.'
  edits:
    bucket.ts:
      - find: 'Math.ceil((needed - bucket.drops) / rule.limit)'
        put: 'Math.floor((needed - bucket.drops) / rule.limit)'

rounds-what-is-left:
  stage: exact
  test: 'says how many whole tokens are left after the call'
  belief: 'Rounded, the number is closest to the truth.'
  edits:
    bucket.ts:
      - find: 'Math.floor(left.drops / rule.perMs)'
        put: 'Math.round(left.drops / rule.perMs)'

stays-down:
  stage: shared
  test: 'answers ‘open’ while the store is down, and asks it again afterwards'
  belief: 'A store that failed once will fail again: leave it alone for a while.'
  edits:
    shared.ts:
      - find: 'return await ask(key, cost);'
        put: |-
          if (failures > 0 && failures++ < 20) throw new Error(`not asked`);
          return await ask(key, cost);
      - find: '// The store may have'
        put: |-
          failures ||= 1;
          // The store may have
      - find: 'const ask = async'
        put: |-
          let failures = 0;
          const ask = async

takes-any-number-for-a-cost:
  stage: exact
  test: 'throws a RangeError for a cost that is not a whole number from 1 on, and changes nothing (bucket)'
  belief: 'Who calls take knows what a cost is.'
  edits:
    cost.ts:
      - find: 'if (!Number.isInteger(cost) || cost < 1) {'
        put: 'if (Number.isNaN(cost)) {'

takes-costs-that-are-texts:
  stage: exact
  test: 'throws a RangeError for a cost that is not a whole number from 1 on, and changes nothing (bucket)'
  belief: 'A text that looks like a number is one.'
  edits:
    cost.ts:
      - find: '!Number.isInteger(cost)'
        put: '!Number.isInteger(Number(cost))'

takes-what-is-left:
  stage: refill
  test: 'takes as many tokens as a request costs, or none'
  belief: 'Who asks for more than there is gets nothing, and has used up the rest.'
  edits:
    bucket.ts:
      - find: 'const left = allowed ? { ...bucket, drops: bucket.drops - needed } : bucket;'
        put: 'const left = { ...bucket, drops: Math.max(0, bucket.drops - needed) };'

tells-what-was-there-before:
  stage: exact
  test: 'says how many whole tokens are left after the call'
  belief: 'Remaining is what the bucket held when it was asked.'
  edits:
    bucket.ts:
      - find: 'Math.floor(left.drops / rule.perMs)'
        put: 'Math.floor(bucket.drops / rule.perMs)'

trusts-the-clock-of-the-server:
  stage: shared
  test: 'answers as exactly as one limiter would, by the store’s clock'
  belief: 'Servers keep their clocks in step.'
  edits:
    shared.ts:
      - find: 'const { value, now } = await store.get(key);'
        put: |-
          const { value } = await store.get(key);
          const now = Date.now();

waits-for-one-token:
  stage: exact
  test: 'refuses 1 ms before retryAfterMs is over, and allows at it'
  belief: 'Come back when there is something in the bucket again.'
  edits:
    bucket.ts:
      - find: 'Math.ceil((needed - bucket.drops) / rule.limit)'
        put: 'Math.ceil((rule.perMs - (bucket.drops % rule.perMs)) / rule.limit)'

waits-for-the-clock-to-catch-up:
  stage: exact
  test: 'locks nobody out when the clock is set back (bucket)'
  belief: 'As long as the clock is behind, time stands still.'
  edits:
    steady-clock.ts:
      - find: 'last = time;'
        put: 'last = Math.max(last, time);'

waits-for-the-oldest-only:
  stage: window
  test: 'tells a take that costs more to wait until as much has left the window'
  belief: 'When the first request leaves the window, there is room again.'
  edits:
    window.ts:
      - find: 'passes.timeOf(tooMany)'
        put: 'passes.timeOf(cost > limit ? Infinity : 1)'

waits-for-what-never-fits:
  stage: exact
  test: 'never allows what costs more than there can be, and says so with Infinity (bucket)'
  belief: 'Every request has its time, if it waits long enough.'
  edits:
    bucket.ts:
      - find: 'cost > rule.burst ? Infinity : Math'
        put: 'Math'

whole-tokens-only:
  stage: exact
  test: 'lets the whole limit through if somebody asks every millisecond, at 3 a second'
  belief: 'A bucket holds whole tokens, so only whole ones come back.'
  edits:
    bucket.ts:
      - find: 'drops + passed * rule.limit)'
        put: 'drops + Math.floor((passed * rule.limit) / rule.perMs) * rule.perMs)'

window-forgets-too-early:
  stage: million
  test: 'remembers a window while something counts in it, and forgets it perMs after the last take'
  belief: 'A size is for a graph, where half a window more or less cannot be seen.'
  edits:
    window.ts:
      - find: 'windows.sizeAt(clock())'
        put: 'windows.sizeAt(clock() + perMs / 2) '

window-keys-are-texts:
  stage: window
  test: 'has a window for each key, as a Map tells keys apart'
  belief: 'A key is a name, and a name is a text.'
  edits:
    window.ts:
      - find: 'windows.use(key, time)'
        put: 'windows.use(String(key) as K, time)'

window-takes-any-cost:
  stage: window
  test: 'throws a RangeError for a cost that is not a whole number from 1 on, and changes nothing (window)'
  belief: 'The bucket checks costs already.'
  edits:
    window.ts:
      - find: |-
          requireCost(cost);

        put: ''
      - find: |-
          import { requireCost } from './cost';

        put: ''

window-waits-for-what-never-fits:
  stage: window
  test: 'never allows what costs more than there can be, and says so with Infinity (window)'
  belief: 'When the window is empty, there is room.'
  edits:
    passes.ts:
      - find: 'pass?.at ?? Infinity'
        put: 'pass?.at ?? this.#newest?.at ?? 0'

windows-begin-at-full-minutes:
  stage: window
  test: 'lets no more than its limit through around the end of a minute'
  belief: 'A minute begins when the clock says so.'
  edits:
    window.ts:
      - find: 'time - perMs'
        put: 'time - 1 - ((now() % perMs) + perMs) % perMs'

windows-begin-with-the-first:
  stage: window
  test: 'counts each take until just before perMs have passed, and no longer'
  belief: 'A minute begins with the first request, and when it is over the count starts again.'
  edits:
    window.ts:
      - find: 'passes.forgetUntil(time - perMs);'
        put: 'if (passes.timeOf(1) <= time - perMs) passes.forgetUntil(time);'

writes-refusals:
  stage: shared
  test: 'calls the store twice for what is allowed, and once for what is refused'
  belief: 'What has changed with time should be written down.'
  edits:
    shared.ts:
      - find: 'const isNews = answer.allowed || now < old.at;'
        put: 'const isNews = true;'

writes-without-comparing:
  stage: shared
  test: 'lets 10 of 30 pass that come to three servers at the same moment'
  belief: 'What I have just read is what is there when I write.'
  edits:
    shared.ts:
      - find: 'if (!isNews || (await store.compareAndSet(key, value, left, ttlMs))) return answer;'
        put: |-
          if (isNews) await store.compareAndSet(key, value, left, ttlMs);
          return answer;

zero-means-never:
  stage: exact
  test: 'works with a clock that shows 0, or less (bucket)'
  belief: 'A time of 0 means that the clock was not read yet.'
  edits:
    steady-clock.ts:
      - find: 'passed += Math'
        put: 'if (last) passed += Math'

bucket-keys-ignore-case:
  stage: refill
  test: has a bucket for each key, as a Map tells keys apart
  belief: Case does not matter in a key.
  edits:
    limiter.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.toLowerCase() as K) : key, time)"

window-keys-ignore-case:
  stage: window
  test: has a window for each key, as a Map tells keys apart
  belief: Case does not matter in a key.
  edits:
    window.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.toLowerCase() as K) : key, time)"

shared-keys-ignore-case:
  stage: shared
  test: has a bucket for each key, however similar two keys are
  belief: Case does not matter in a key.
  edits:
    shared.ts:
      - find: ask(key, cost);
        put: ask(key.toLowerCase(), cost);

bucket-keys-are-trimmed:
  stage: refill
  test: has a bucket for each key, as a Map tells keys apart
  belief: Spaces around a key are a typing mistake.
  edits:
    limiter.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.trim() as K) : key, time)"

window-keys-are-trimmed:
  stage: window
  test: has a window for each key, as a Map tells keys apart
  belief: Spaces around a key are a typing mistake.
  edits:
    window.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.trim() as K) : key, time)"

shared-keys-are-trimmed:
  stage: shared
  test: has a bucket for each key, however similar two keys are
  belief: Spaces around a key are a typing mistake.
  edits:
    shared.ts:
      - find: ask(key, cost);
        put: ask(key.trim(), cost);

bucket-keys-are-normalized:
  stage: refill
  test: has a bucket for each key, as a Map tells keys apart
  belief: Two keys that look the same are the same.
  edits:
    limiter.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.normalize() as K) : key, time)"

window-keys-are-normalized:
  stage: window
  test: has a window for each key, as a Map tells keys apart
  belief: Two keys that look the same are the same.
  edits:
    window.ts:
      - find: use(key, time)
        put: "use(typeof key === 'string' ? (key.normalize() as K) : key, time)"

shared-keys-are-normalized:
  stage: shared
  test: has a bucket for each key, however similar two keys are
  belief: Two keys that look the same are the same.
  edits:
    shared.ts:
      - find: ask(key, cost);
        put: ask(key.normalize(), cost);

shared-keys-are-sanitized:
  stage: shared
  test: has a bucket for each key, however similar two keys are
  belief: Replacing punctuation makes a key safe for the store.
  edits:
    shared.ts:
      - find: ask(key, cost);
        put: ask(key.replace(/\W/g, '_'), cost);

shared-keys-are-cut-short:
  stage: shared
  test: has a bucket for each key, however similar two keys are
  belief: The first 64 characters identify a key.
  edits:
    shared.ts:
      - find: ask(key, cost);
        put: ask(key.slice(0, 64), cost);

retry-keeps-first-clock:
  stage: shared
  test: retries with the time of its new read, not with that of the first attempt
  belief: One reading of the clock serves all attempts.
  edits:
    shared.ts:
      - find: |2-
              for (;;) {
                const { value, now } = await store.get(key);
        put: |2-
              let now: number | undefined;
              for (;;) {
                const { value, now: time } = await store.get(key);
                now ??= time;

ttl-in-whole-seconds:
  stage: shared
  test: lets the key of a bucket that fills in 50 ms expire within 500 ms
  belief: A TTL is a whole number of seconds.
  edits:
    shared.ts:
      - find: 2 * fillMs(rule)
        put: Math.ceil((2 * fillMs(rule)) / 1_000) * 1_000

ttl-capped-at-an-hour:
  stage: shared
  test: keeps a key in the store for a bucket that takes a year to fill
  belief: No key needs to stay in the store for more than an hour.
  edits:
    shared.ts:
      - find: 2 * fillMs(rule)
        put: Math.min(3_600_000, 2 * fillMs(rule))

idle-capped-at-an-hour:
  stage: million
  test: remembers a key that is idle for almost a year, if its limit is for a year
  belief: A key that was idle for an hour can be forgotten.
  edits:
    recent.ts:
      - find: this.#idleMs = idleMs;
        put: this.#idleMs = Math.min(idleMs, 3_600_000);

window-idle-capped-at-an-hour:
  stage: million
  test: remembers a key that is idle for almost a year, if its limit is for a year
  belief: A key that was idle for an hour can be forgotten.
  edits:
    window.ts:
      - find: Passes>(perMs)
        put: Passes>(Math.min(perMs, 3_600_000))

at-most-10000-keys:
  stage: million
  test: take costs the same with 40,000 keys as with 100 (createLimiter)
  belief: Dropping the oldest keys is a harmless bound on memory.
  edits:
    recent.ts:
      - find: |2-
              this.#entries.set(key, entry);
              older.newer = this.#ends.older = entry;
        put: |2-
              this.#entries.set(key, entry);
              older.newer = this.#ends.older = entry;
              if (this.#entries.size > 10_000) this.#remove(this.#ends.newer);
