# yaml-language-server: $schema=../impostors.schema.json
a-counter-modulo-the-machines:
  stage: leases
  test: 'lends the number that is free first, from that time on, if none is free'
  belief: 'Each machine takes the next number, and after the last comes the first again.'
  edits:
    lease.ts:
      - find: 'const from = Math.max(now, first);'
        put: 'const from = now;'

a-write-for-each-key:
  stage: blocks
  test: 'writes and syncs once for each block of keys, and not before the first is asked for'
  belief: 'Safe is safe.'
  edits:
    key-server.ts:
      - find: 'this.#next + this.#block'
        put: 'this.#next + 1'

all-leases-are-equally-long:
  stage: leases
  test: 'goes by when leases end, if they are of different lengths'
  belief: 'It is enough to store when a lease began.'
  edits:
    lease.ts:
      - find: 'Math.max(now, first)'
        put: 'Math.max(now, first + forMs)'
      - find: 'ends.with(machine, until)'
        put: 'ends.with(machine, from)'

always-the-first-free-number:
  stage: leases
  test: 'lends the number that is free first, from that time on, if none is free'
  belief: 'Take the first that is free, and if there is none, the first.'
  edits:
    lease.ts:
      - find: 'const machine = ends.indexOf(first);'
        put: 'const machine = Math.max(0, ends.findIndex((end) => end <= now));'
      - find: 'const first = Math.min(...ends);'
        put: ''
      - find: 'Math.max(now, first)'
        put: 'Math.max(now, ends[machine] as number)'

asks-for-each-number-in-turn:
  stage: leases
  test: 'calls the store twice if nobody is faster, however many numbers there are'
  belief: 'Each number has its own entry, as each machine has.'
  edits:
    lease.ts:
      - find: 'const { value, now } = await store.get(key);'
        put: |-
          await store.get(`is anybody there?`);
          const { value, now } = await store.get(key);

asks-for-ever:
  stage: leases
  test: 'rejects if the store fails, and works when it is back'
  belief: 'It will work in the end.'
  edits:
    lease.ts:
      - find: 'if (await store.compareAndSet(key, value, ends.with(machine, until)))'
        put: 'if (await store.compareAndSet(key, value, ends.with(machine, until)).catch(() => false))'

begins-anew-when-the-clock-is-back:
  stage: back
  test: 'waits until the clock has caught up with its last id, and then goes on counting'
  belief: 'When the clock has caught up, a new millisecond begins.'
  edits:
    ids.ts:
      - find: 'if (clock < time) return { waitMs: time - clock };'
        put: |-
          if (clock < time) {
            sequence = 0;
            return { waitMs: time - clock };
          }

borrows-the-next-millisecond:
  stage: full
  test: 'says that it takes 1 ms when the millisecond is full, as often as it is asked'
  belief: 'The next millisecond will come, so it can be used already.'
  edits:
    ids.ts:
      - find: 'if (clock < time) return { waitMs: time - clock };'
        put: 'if (clock < time - 1_000) return { waitMs: time - clock };'

counts-from-1970:
  stage: parts
  test: 'puts the time since 2020, the machine and the sequence into one bigint'
  belief: 'Time begins in 1970.'
  edits:
    ids.ts:
      - find: 'BigInt(time - epoch)'
        put: 'BigInt(time)'

counts-only-in-memory:
  stage: blocks
  test: 'tells no key twice that it told before a crash'
  belief: 'A server that is well made does not crash.'
  edits:
    key-server.ts:
      - find: "storage.get<number>('end') ?? 0"
        put: 'this.#end'

forgets-leases-that-are-over:
  stage: leases
  test: 'lets no leases overlap when the store’s clock is set back'
  belief: 'A lease that is over can be deleted.'
  edits:
    lease.ts:
      - find: 'ends.with(machine, until)'
        put: 'ends.map((end) => (end <= now ? 0 : end)).with(machine, until)'

forgets-that-it-was-full:
  stage: back
  test: 'waits 1 ms more if the last millisecond is full'
  belief: 'The wait is the difference between two clocks.'
  edits:
    ids.ts:
      - find: 'else if (sequence === sequences) [time, sequence] = [time + 1, 0];'
        put: 'else if (sequence === sequences && clock === time) [time, sequence] = [time + 1, 0];'

frees-a-number-that-is-silent:
  stage: leases
  test: 'lends the number that is free first, from that time on, if none is free'
  belief: 'Who has had a number for half of its time and more has most likely gone.'
  edits:
    lease.ts:
      - find: 'Math.max(now, first)'
        put: 'Math.max(now, first - forMs / 2)'

from-replaces-2020:
  stage: back
  test: 'makes no id with a time before 2020, or with one that needs more than 41 bits'
  belief: '2020 is only the default for `from`.'
  edits:
    ids.ts:
      - find: 'Math.max(from, epoch)'
        put: 'from'

gives-up-after-a-hundred-tries:
  stage: leases
  test: 'tries again as often as it is overtaken'
  belief: 'Nobody is overtaken a hundred times.'
  edits:
    lease.ts:
      - find: 'for (;;) {'
        put: |-
          for (let tries = 0; ; tries++) {
            if (tries === 100) throw new Error('too many others want a number');

gives-up-when-overtaken:
  stage: leases
  test: 'lends ten numbers to ten machines that ask at the same moment'
  belief: 'A loop needs an end.'
  edits:
    lease.ts:
      - find: 'for (;;) {'
        put: |-
          for (let tries = 0; ; tries++) {
            if (tries === 3) throw new Error(`too many others want a number`);

goes-on-in-the-last-millisecond:
  stage: back
  test: 'waits until the clock has caught up with its last id, and then goes on counting'
  belief: 'As long as ids rise, it does not matter what the clock says.'
  edits:
    ids.ts:
      - find: 'if (clock < time) return { waitMs: time - clock };'
        put: 'if (clock < time && (sequence === 0 || time === from)) return { waitMs: time - clock };'

ignores-from:
  stage: back
  test: 'carries times from `from` to before `until`, and says how long there is none'
  belief: 'If I have the number now, I can use it now.'
  edits:
    ids.ts:
      - find: 'Math.max(from, epoch)'
        put: 'Math.min(from, epoch)'

leases-by-the-clock-alone:
  stage: leases
  test: 'lets no leases overlap when the store’s clock is set back'
  belief: 'No lease is longer than forMs, so one that seems to be is a mistake.'
  edits:
    lease.ts:
      - find: 'Math.max(now, first)'
        put: 'first - now > forMs ? now : Math.max(now, first)'

leases-expire-in-the-store:
  stage: leases
  test: 'lends nothing on the strength of an old look, however long a machine was held up'
  belief: 'When all leases are over, there is nothing left to know.'
  edits:
    lease.ts:
      - find: 'ends.with(machine, until))'
        put: 'ends.with(machine, until), Math.max(...ends, until) - now)'

looks-again-before-it-takes:
  stage: leases
  test: 'lends nothing on the strength of an old look, however long a machine was held up'
  belief: 'Looking once more just before the write makes the comparison come out right.'
  edits:
    lease.ts:
      - find: 'compareAndSet(key, value,'
        put: 'compareAndSet(key, (await store.get(key)).value,'

looks-then-takes:
  stage: leases
  test: 'lends ten numbers to ten machines that ask at the same moment'
  belief: 'I have just seen that it is free.'
  edits:
    lease.ts:
      - find: 'if (await store.compareAndSet(key, value, ends.with(machine, until))) return'
        put: |-
          await store.compareAndSet(key, value, ends.with(machine, until));
          return

machine-and-sequence-swapped:
  stage: parts
  test: 'puts the time since 2020, the machine and the sequence into one bigint'
  belief: 'In which order the lower parts stand makes no difference.'
  edits:
    ids.ts:
      - find: '(BigInt(machine) << 12n) | BigInt(sequence++)'
        put: '(BigInt(sequence++) << 10n) | BigInt(machine)'

machine-modulo-256:
  stage: parts
  test: 'puts the time since 2020, the machine and the sequence into one bigint'
  belief: 'A byte is enough for a machine.'
  edits:
    ids.ts:
      - find: 'BigInt(machine)'
        put: 'BigInt(machine % 256)'

never-syncs:
  stage: blocks
  test: 'tells no key twice that it told before a crash'
  belief: 'What is written is written.'
  edits:
    key-server.ts:
      - find: 'storage.sync();'
        put: ''

no-end-of-41-bits:
  stage: back
  test: 'makes no id with a time before 2020, or with one that needs more than 41 bits'
  belief: '2089 is far away.'
  edits:
    ids.ts:
      - find: 'Math.min(until, end)'
        put: 'until'

no-time-before-2020-is-checked:
  stage: back
  test: 'makes no id with a time before 2020, or with one that needs more than 41 bits'
  belief: 'No clock shows 2019 any more.'
  edits:
    ids.ts:
      - find: 'Math.max(from, epoch)'
        put: 'from === epoch ? 0 : from'

numbers-instead-of-bigints:
  stage: parts
  test: 'puts the time since 2020, the machine and the sequence into one bigint'
  belief: 'Sixteen digits are plenty for a number.'
  edits:
    ids.ts:
      - find: 'return (BigInt(time - epoch) << 22n) | (BigInt(machine) << 12n) | BigInt(sequence++);'
        put: 'return BigInt((time - epoch) * 2 ** 22 + machine * 2 ** 12 + sequence++);'

one-id-too-few:
  stage: full
  test: 'says that it takes 1 ms when the millisecond is full, as often as it is asked'
  belief: 'The highest sequence is 4,095, so there are 4,095 of them.'
  edits:
    ids.ts:
      - find: '2 ** 12'
        put: '2 ** 12 - 1'

one-sequence-for-all-generators:
  stage: parts
  test: 'puts the time since 2020, the machine and the sequence into one bigint'
  belief: 'A process has one sequence.'
  edits:
    ids.ts:
      - find: 'let [time, sequence] = [Math.max(from, epoch), 0];'
        put: 'let time = Math.max(from, epoch);'
      - find: '/** Makes ids in the order'
        put: |-
          let sequence = 0;

          /** Makes ids in the order

reads-the-clock-twice:
  stage: parts
  test: 'makes ids that rise, though the clock moves on while it is at work'
  belief: 'The clock does not move while a function runs.'
  edits:
    ids.ts:
      - find: 'BigInt(time - epoch)'
        put: 'BigInt(now() - epoch)'

runs-over-into-the-machine:
  stage: full
  test: 'says that it takes 1 ms when the millisecond is full, as often as it is asked'
  belief: 'The sequence is added at the end, and takes what room it needs.'
  edits:
    ids.ts:
      - find: 'else if (sequence === sequences) [time, sequence] = [time + 1, 0];'
        put: ''
      - find: |-
          const sequences = 2 ** 12;

        put: ''

sequence-runs-on:
  stage: parts
  test: 'begins each millisecond with sequence 0'
  belief: 'The sequence is a counter, and a counter counts.'
  edits:
    ids.ts:
      - find: 'if (clock > time) [time, sequence] = [clock, 0];'
        put: 'if (clock > time) [time, sequence] = [clock, sequence % sequences];'

sequence-starts-again:
  stage: full
  test: 'says that it takes 1 ms when the millisecond is full, as often as it is asked'
  belief: '4,096 ids in a millisecond: nobody makes so many.'
  edits:
    ids.ts:
      - find: 'else if (sequence === sequences) [time, sequence] = [time + 1, 0];'
        put: 'else if (sequence === sequences) sequence = 0;'

skips-a-block-to-be-safe:
  stage: blocks
  test: 'loses no more than a block of keys in a crash'
  belief: 'After a crash nothing is certain, so leave some room.'
  edits:
    key-server.ts:
      - find: "storage.get<number>('end') ?? 0;"
        put: "(storage.get<number>('end') ?? -2 * this.#block) + (this.#end === 0 ? 2 * this.#block : 0);"

skips-one-key-more:
  stage: blocks
  test: 'loses no more than a block of keys in a crash'
  belief: 'After a crash, one goes on behind the number that is stored.'
  edits:
    key-server.ts:
      - find: 'this.#end = this.#next + this.#block;'
        put: |-
          if (this.#end === 0 && this.#next > 0) this.#next++;
          this.#end = this.#next + this.#block;

smaller-ids-after-a-step-back:
  stage: back
  test: 'waits until the clock has caught up with its last id, and then goes on counting'
  belief: 'The clock is right, whatever it says.'
  edits:
    ids.ts:
      - find: 'if (clock > time) [time, sequence]'
        put: 'if (clock > time || clock < time - 1) [time, sequence]'

stores-where-the-block-begins:
  stage: blocks
  test: 'tells no key twice that it told before a crash'
  belief: 'After a crash it goes on with the block that it was in.'
  edits:
    key-server.ts:
      - find: "storage.set('end', this.#end);"
        put: "storage.set('end', this.#next);"
      - find: "this.#next = storage.get<number>('end') ?? 0;"
        put: "this.#next = this.#end || (storage.get<number>('end') ?? 0);"

takes-a-block-at-the-start:
  stage: blocks
  test: 'writes and syncs once for each block of keys, and not before the first is asked for'
  belief: 'Who begins early has no need to hurry.'
  edits:
    key-server.ts:
      - find: 'this.#block = block;'
        put: |-
          this.#block = block;
          this.#takeBlock();

tells-then-stores:
  stage: blocks
  test: 'tells no key twice, whichever write, sync or reply a crash strikes after, and whatever of it the disk has kept'
  belief: 'The customer waits, and the disk can do it afterwards.'
  edits:
    key-server.ts:
      - find: |-
          if (this.#next === this.#end) this.#takeBlock();
          this.#env.reply(number, this.#next++);
        put: |-
          if (this.#next !== this.#end) return this.#env.reply(number, this.#next++);
          const key = this.#env.storage.get<number>('end') ?? 0;
          this.#env.reply(number, key);
          this.#takeBlock();
          this.#next = key + 1;

texts-cut-by-number:
  stage: parts
  test: 'writes ids as 13 digits and small letters that sort as they do'
  belief: 'Numbers can do what a bigint does, and faster.'
  edits:
    ids.ts:
      - find: 'id.toString(36)'
        put: 'Number(id).toString(36)'

texts-in-decimal:
  stage: parts
  test: 'writes the ids of seventy years as texts that are different and sort as they do'
  belief: 'The last thirteen digits tell ids apart.'
  edits:
    ids.ts:
      - find: "id.toString(36).padStart(13, '0')"
        put: "id.toString().padStart(13, '0').slice(-13)"

texts-without-zeros:
  stage: parts
  test: 'writes ids as 13 digits and small letters that sort as they do'
  belief: 'A number needs no zeros in front.'
  edits:
    ids.ts:
      - find: "id.toString(36).padStart(13, '0')"
        put: 'id.toString(36)'

until-is-included:
  stage: back
  test: 'carries times from `from` to before `until`, and says how long there is none'
  belief: 'Until means until and including.'
  edits:
    ids.ts:
      - find: 'time >= tooLate'
        put: 'time > tooLate'

uses-the-clock-of-the-machine:
  stage: leases
  test: 'lends a free number from now on, for forMs'
  belief: 'All clocks show the same time.'
  edits:
    lease.ts:
      - find: 'const { value, now } = await store.get(key);'
        put: |-
          const { value } = await store.get(key);
          const now = Date.now();

waits-1-ms-at-a-time:
  stage: back
  test: 'waits until the clock has caught up with its last id, and then goes on counting'
  belief: 'Ask again soon, and see.'
  edits:
    ids.ts:
      - find: '{ waitMs: time - clock }'
        put: '{ waitMs: 1 }'

waits-and-stamps-the-old:
  stage: full
  test: 'says that it takes 1 ms when the millisecond is full, as often as it is asked'
  belief: 'After the wait it can go on where it was.'
  edits:
    ids.ts:
      - find: 'else if (sequence === sequences) [time, sequence] = [time + 1, 0];'
        put: 'else if (sequence === sequences) return (sequence = 0), { waitMs: 1 };'

waits-for-a-time-that-is-over:
  stage: back
  test: 'waits for ever if the last millisecond before `until` is full, wherever the clock is'
  belief: 'The end is checked when the clock gets there.'
  edits:
    ids.ts:
      - find: 'if (time >= tooLate) return'
        put: 'if (clock >= tooLate) return'

gives-up-after-500-tries:
  stage: leases
  test: tries again as often as it is overtaken
  belief: No client is overtaken 500 times.
  edits:
    lease.ts:
      - find: for (;;) {
        put: |-
          for (let tries = 0; ; tries++) {
            if (tries === 500) throw new Error('too much contention');
