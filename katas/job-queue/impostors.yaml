# yaml-language-server: $schema=../impostors.schema.json
a-new-plan-beside-the-old:
  stage: daily
  test: 'goes by the last word on a name, from then on, and keeps other names apart'
  belief: 'Who asks for something new gets something new.'
  edits:
    job-queue.ts:
      - find: 'if (known) Object.assign(known[1], { time, job, seen });'
        put: ''
      - find: 'else plans.push'
        put: 'plans.push'
      - find: 'const known = plans.find(([other]) => other === name);'
        put: ''

a-skipped-time-is-skipped:
  stage: daily
  test: 'counts a time that clocks skip as so much later: 2:30 is 3:30 on that day'
  belief: 'What there is not on a day is not done on that day.'
  edits:
    daily.ts:
      - find: 'return !isRight(before) && isRight(after) ? after : before;'
        put: 'return isRight(before) ? before : isRight(after) ? after : -Infinity;'

all-missed-days:
  stage: daily
  test: 'has one job, the latest, when nobody came for it for days'
  belief: 'A report for each day is a report for each day.'
  edits:
    job-queue.ts:
      - find: 'if (waiting) this.#remove(waiting);'
        put: 'if (waiting && plan.seen > at) this.#remove(waiting);'
      - find: 'if (at <= plan.seen) continue;'
        put: |-
          if (at <= plan.seen) continue;
          for (let day = at - 864e5; day > plan.seen; day -= 864e5) this.#put({ job: plan.job, at: day });

answers-first:
  stage: asleep
  test: 'loses and doubles no job, at whatever write or answer the power fails'
  belief: 'The client is waiting, and the disk is slow.'
  edits:
    job-queue.ts:
      - find: |-
          this.#env.storage.set('state', this.#state);
          this.#env.storage.sync();
          this.#env.reply(number, answer);
        put: |-
          this.#env.reply(number, answer);
          this.#env.storage.set('state', this.#state);
          this.#env.storage.sync();

anyone-may-finish:
  stage: take
  test: 'lets only who has it finish a job, and only once'
  belief: 'Done is done, whoever says so.'
  edits:
    job-queue.ts:
      - find: 'id === request.id && token === request.token'
        put: 'id === request.id'

as-they-died:
  stage: again
  test: 'lists the dead by their ids, whichever died first'
  belief: 'The list is in the order in which it came about.'
  edits:
    job-queue.ts:
      - find: 'this.#state.dead.sort((a, b) => a.id - b.id);'
        put: ''

begins-with-today:
  stage: daily
  test: 'begins with the next time, if that of today is over'
  belief: 'A job for every day is a job for today.'
  edits:
    job-queue.ts:
      - find: 'const seen = this.#env.now();'
        put: 'const seen = this.#env.now() - 864e5;'

capped-after-the-draw:
  stage: again
  test: 'still draws the wait when it has grown to an hour'
  belief: 'It makes no difference whether the cap or the draw comes first.'
  edits:
    job-queue.ts:
      - find: 'Math.min(HOUR, SECOND * 2 ** (entry.tries.length - 1))'
        put: 'Math.min(4 * HOUR, SECOND * 2 ** (entry.tries.length - 1))'
      - find: 'this.#env.random.int(most / 2, most)'
        put: 'Math.min(HOUR, this.#env.random.int(most / 2, most))'

clocks-change-near-utc:
  stage: daily
  test: 'finds 03:30 on the day on which clocks are put forward in Los Angeles'
  belief: 'Three hours to either side are enough to see a change of clocks.'
  edits:
    daily.ts:
      - find: '[zone(wall - DAY), zone(wall + DAY)]'
        put: '[zone(wall - DAY / 8), zone(wall + DAY / 8)]'

empty-key-is-none:
  stage: take
  test: "tells keys apart, '__proto__' and the empty text too, and jobs without a key are never the same"
  belief: 'A key that is empty is no key.'
  edits:
    job-queue.ts:
      - find: 'if (key !== undefined) this.#state.keys'
        put: 'if (key) this.#state.keys'

extends-the-old-end:
  stage: lease
  test: 'lets the worker extend its lease, from now on, as often as it likes'
  belief: 'Whoever extends has so much more time.'
  edits:
    job-queue.ts:
      - find: "if (request.op === 'extend') entry.until = now + this.#options.leaseMs;"
        put: "if (request.op === 'extend') entry.until += this.#options.leaseMs;"

forgets-the-job-of-yesterday:
  stage: asleep
  test: 'knows after a crash which day was done, and which job the next day replaces'
  belief: 'Of a daily job, the time and the job are all that has to be stored.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: |-
          this.#state = env.storage.get<State>('state') ?? empty;
          for (const [, plan] of this.#state.plans) plan.last = 0;

guard-compares-texts:
  stage: asleep
  test: 'compares tokens as numbers, as many digits as they have'
  belief: 'Tokens are names, and names are compared as texts.'
  edits:
    guard.ts:
      - find: 'if (token < this.#highest) return false;'
        put: 'if (`${token}` < `${this.#highest}` && this.#highest > 0) return false;'

guard-remembers-the-last:
  stage: asleep
  test: 'writes what comes with the highest token so far, as often as it comes'
  belief: 'Another token is another worker.'
  edits:
    guard.ts:
      - find: 'if (token < this.#highest) return false;'
        put: 'if (token === this.#highest - 2) return false;'

guard-wants-a-higher-token:
  stage: asleep
  test: 'writes what comes with the highest token so far, as often as it comes'
  belief: 'Each token opens the door once.'
  edits:
    guard.ts:
      - find: 'if (token < this.#highest) return false;'
        put: 'if (token <= this.#highest) return false;'

ids-from-what-is-left:
  stage: asleep
  test: 'gives no id or token twice, and knows its keys, after a crash with nothing left to do'
  belief: 'The highest id can be found among the jobs.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: |-
          this.#state = env.storage.get<State>('state') ?? empty;
          this.#state.ids = Math.max(0, ...this.#state.jobs.map(({ id }) => id));

ids-sorted-as-texts:
  stage: again
  test: 'lists the dead by their ids, whichever died first'
  belief: 'The default order of `sort` will do for numbers.'
  edits:
    job-queue.ts:
      - find: 'dead.sort((a, b) => a.id - b.id)'
        put: 'dead.sort((a, b) => (`${a.id}` < `${b.id}` ? -1 : 1))'

jitter-on-top:
  stage: again
  test: 'lets a job that has failed once wait for half to all of 1000 ms'
  belief: 'A little chance is added to the wait.'
  edits:
    job-queue.ts:
      - find: 'this.#env.random.int(most / 2, most)'
        put: 'this.#env.random.int(most, 1.5 * most)'

jobs-without-a-key-are-one:
  stage: take
  test: "tells keys apart, '__proto__' and the empty text too, and jobs without a key are never the same"
  belief: 'No key is a key like any other.'
  edits:
    job-queue.ts:
      - find: 'if (key !== undefined) this.#state.keys.push([key, id]);'
        put: 'this.#state.keys.push([key as string, id]);'

keys-of-what-waits:
  stage: take
  test: 'has one job for one key, however often it is put: waiting, taken, or long finished'
  belief: 'A key is free again when its job is done.'
  edits:
    job-queue.ts:
      - find: 'const known = this.#state.keys.find(([other]) => other === key);'
        put: 'const known = this.#state.keys.find(([other, id]) => other === key && this.#state.jobs.some((job) => job.id === id));'

lapsed-jobs-come-first:
  stage: lease
  test: 'hands out a job whose lease has ended as though it were due since then'
  belief: 'It was there first.'
  edits:
    job-queue.ts:
      - find: 'this.#release(entry, entry.until, LAPSED)'
        put: 'this.#release(entry, entry.due, LAPSED)'

last-in-first-out:
  stage: take
  test: 'hands out first what has been due for longest, and of two the one that was put first'
  belief: 'The newest is on top of the pile.'
  edits:
    job-queue.ts:
      - find: 'rank(a) - rank(b) || a.id - b.id'
        put: 'rank(a) - rank(b) || b.id - a.id'

lease-a-ms-longer:
  stage: lease
  test: 'gives a job to somebody else when its lease ends, and not a ms before'
  belief: 'A lease until 11:00 includes 11:00.'
  edits:
    job-queue.ts:
      - find: 'entry.until <= this.#env.now()'
        put: 'entry.until < this.#env.now()'

lease-from-putting:
  stage: lease
  test: 'counts the lease from when the job is taken, however long it was waiting'
  belief: 'A job has its time, from the beginning.'
  edits:
    job-queue.ts:
      - find: 'const until = now + this.#options.leaseMs;'
        put: 'const until = first.due + this.#options.leaseMs;'

leases-end-with-the-queue:
  stage: asleep
  test: 'still has all jobs after a crash, those that wait and those in somebody’s hands'
  belief: 'After a restart, everything is there to be taken.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: |-
          this.#state = env.storage.get<State>('state') ?? empty;
          for (const entry of this.#state.jobs) entry.token = null;

never-syncs:
  stage: asleep
  test: 'still has all jobs after a crash, those that wait and those in somebody’s hands'
  belief: 'What was set is on the disk.'
  edits:
    job-queue.ts:
      - find: 'this.#env.storage.sync();'
        put: ''

no-backoff:
  stage: again
  test: 'lets a job that has failed 5 times wait for half to all of 16000 ms'
  belief: 'A second is long enough for anything to recover.'
  edits:
    job-queue.ts:
      - find: 'const most = Math.min(HOUR, SECOND * 2 ** (entry.tries.length - 1));'
        put: 'const most = SECOND;'

no-cap:
  stage: again
  test: 'lets a job that has failed 40 times wait for half to all of 3600000 ms'
  belief: 'Twice as long each time, as it says in the book.'
  edits:
    job-queue.ts:
      - find: 'const most = Math.min(HOUR, SECOND * 2 ** (entry.tries.length - 1));'
        put: 'const most = Math.min(2 ** 32, SECOND * 2 ** (entry.tries.length - 1));'
      - find: 'const HOUR = 60 * MINUTE;'
        put: ''

no-falsy-jobs:
  stage: take
  test: 'takes null, 0, false, the empty text and nested lists for jobs, and gives each an id of its own'
  belief: 'A job that is nothing is no job.'
  edits:
    job-queue.ts:
      - find: 'if (!first) return null;'
        put: 'if (!first?.job) return null;'

no-jitter:
  stage: again
  test: 'draws each wait anew, over all of its range'
  belief: 'The doubling spreads the load.'
  edits:
    job-queue.ts:
      - find: 'this.#env.random.int(most / 2, most)'
        put: 'most'

not-yet-due:
  stage: take
  test: 'keeps back what is not due yet, to the ms'
  belief: 'What is in the queue can be taken.'
  edits:
    job-queue.ts:
      - find: 'due <= now && token === null'
        put: 'token === null'

one-try-more:
  stage: again
  test: 'gives a job up after so many tries, and tells what came of each'
  belief: 'Three tries after the first.'
  edits:
    job-queue.ts:
      - find: 'entry.tries.length < this.#options.tries'
        put: 'entry.tries.length <= this.#options.tries'

only-failures-count:
  stage: again
  test: 'counts a try when the job is taken, also if nobody is ever heard of again'
  belief: 'A worker that dies says nothing about the job.'
  edits:
    job-queue.ts:
      - find: 'if (entry.tries.length < this.#options.tries) return;'
        put: 'if (entry.tries.filter((one) => one.error !== LAPSED).length < this.#options.tries) return;'

priority-makes-due:
  stage: take
  test: 'keeps back what is not due, whatever its priority'
  belief: 'Sooner is sooner.'
  edits:
    job-queue.ts:
      - find: '.filter(({ due, token }) => due <= now && token === null)'
        put: '.filter((entry) => rank(entry) <= now && entry.token === null)'

refusals-wake-the-job:
  stage: lease
  test: 'answers like a naive queue, whatever is put, taken, extended and finished, and how late'
  belief: 'Who asks for a job again wants it now.'
  edits:
    job-queue.ts:
      - find: 'if (known) return known[1];'
        put: |-
          for (const job of this.#state.jobs) if (known && job.id === known[1]) job.due = Math.min(job.due, at);
          if (known) return known[1];

replaces-what-was-begun:
  stage: daily
  test: 'replaces what nobody has taken, and leaves alone what somebody has begun'
  belief: 'The new report makes the old one pointless.'
  edits:
    job-queue.ts:
      - find: 'id === plan.last && tries.length === 0'
        put: 'id === plan.last && tries.length < 99'

retries-lose-their-priority:
  stage: again
  test: 'keeps the priority of a job that has failed'
  belief: 'A job that has failed is put again like a new one.'
  edits:
    job-queue.ts:
      - find: "if (request.op === 'fail') {"
        put: |-
          if (request.op === 'fail') {
            entry.priority = 0;

strictly-by-priority:
  stage: take
  test: 'counts each point of priority like a minute of waiting, so that nobody starves'
  belief: 'Important is important: it always comes first.'
  edits:
    job-queue.ts:
      - find: 'due - priority * MINUTE'
        put: 'due - priority * 1e6 * MINUTE'

taken-when-last-extended:
  stage: again
  test: 'tells of each try its own worker, time and error, whatever was extended or refused'
  belief: 'A try began `leaseMs` before its lease ends.'
  edits:
    job-queue.ts:
      - find: 'last.error = error;'
        put: |-
          last.error = error;
          last.at = entry.until - this.#options.leaseMs;

the-date-of-utc:
  stage: daily
  test: 'finds the next time, wherever it is and whenever it is asked'
  belief: 'The date is the same everywhere, but for an hour or two.'
  edits:
    daily.ts:
      - find: 'const today = Math.floor((now + zone(now) * MINUTE) / DAY) * DAY;'
        put: 'const today = Math.floor(now / DAY) * DAY;'
      - find: '[1, 0, -1, -2]'
        put: '[0, -1, -2]'

the-dead-free-their-keys:
  stage: again
  test: 'keeps to itself what was given up: its key brings back the id, and not the job'
  belief: 'Whoever asks again wants another try.'
  edits:
    job-queue.ts:
      - find: |-
          this.#remove(entry);
          this.#state.dead.push({ id: entry.id, job: entry.job, history: entry.tries });
        put: |-
          this.#remove(entry);
          this.#state.keys = this.#state.keys.filter(([, id]) => id !== entry.id);
          this.#state.dead.push({ id: entry.id, job: entry.job, history: entry.tries });

the-dead-in-a-second-write:
  stage: asleep
  test: 'puts a daily job once and gives it up once, at whatever write or answer the power fails'
  belief: 'Two writes before one sync are one write.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: |-
          this.#state = env.storage.get<State>('state') ?? empty;
          this.#state.dead = env.storage.get<Dead[]>('dead') ?? [];
      - find: "this.#env.storage.set('state', this.#state);"
        put: |-
          this.#env.storage.set('state', this.#state);
          this.#env.storage.set('dead', this.#state.dead);

the-late-may-finish:
  stage: lease
  test: 'refuses to finish when the lease is over, though nobody else has the job yet'
  belief: 'As long as nobody else has the job, there is no harm in it.'
  edits:
    job-queue.ts:
      - find: |-
          this.#lapse();
          this.#plan();
        put: |-
          if (request.op === 'take' || request.op === 'dead') this.#lapse();
          this.#plan();

the-offset-of-today:
  stage: daily
  test: 'counts the first of a time that clocks show twice'
  belief: 'The offset is what it is now.'
  edits:
    daily.ts:
      - find: 'momentOf(today + day * DAY + (hours * 60 + minutes) * MINUTE, zone)'
        put: 'momentOf(today + day * DAY + (hours * 60 + minutes) * MINUTE, () => zone(now))'

the-second-counts:
  stage: daily
  test: 'counts the first of a time that clocks show twice'
  belief: 'After the change it is really 2:30.'
  edits:
    daily.ts:
      - find: 'return !isRight(before) && isRight(after) ? after : before;'
        put: 'return isRight(after) ? after : before;'

tokens-for-each-job:
  stage: take
  test: 'lets only who has it finish a job, and only once'
  belief: 'The number of the try is a token.'
  edits:
    job-queue.ts:
      - find: 'const token = ++this.#state.tokens;'
        put: 'const token = first.tries.length + 1;'

tokens-from-1-again:
  stage: asleep
  test: 'goes on with higher tokens after a crash'
  belief: 'A token is for a few seconds: it need not outlive the queue.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: "this.#state = { ...(env.storage.get<State>('state') ?? empty), tokens: 0 };"

utc-is-enough:
  stage: daily
  test: 'means the time on the wall in Kathmandu, 5:45 ahead'
  belief: 'A time is a time.'
  edits:
    daily.ts:
      - find: 'const today = Math.floor((now + zone(now) * MINUTE) / DAY) * DAY;'
        put: 'const today = Math.floor(now / DAY) * DAY;'
      - find: 'momentOf(today + day * DAY + (hours * 60 + minutes) * MINUTE, zone)'
        put: 'momentOf(today + day * DAY + (hours * 60 + minutes) * MINUTE, (ms) => 0 * zone(ms))'

waits-double-too-soon:
  stage: again
  test: 'lets a job that has failed once wait for half to all of 1000 ms'
  belief: 'The first time, the power is one.'
  edits:
    job-queue.ts:
      - find: '2 ** (entry.tries.length - 1)'
        put: '2 ** entry.tries.length'

waits-drawn-again:
  stage: asleep
  test: 'draws no wait again after a crash'
  belief: 'One random wait is as good as another.'
  edits:
    job-queue.ts:
      - find: "this.#state = env.storage.get<State>('state') ?? empty;"
        put: |-
          this.#state = env.storage.get<State>('state') ?? empty;
          for (const entry of this.#state.jobs)
            if (entry.token === null && entry.tries.length === 1) entry.due = env.now() + env.random.int(500, 1_000);

whole-hours:
  stage: daily
  test: 'means the time on the wall in Kathmandu, 5:45 ahead'
  belief: 'Time zones are hours apart.'
  edits:
    daily.ts:
      - find: 'wall - minutes * MINUTE'
        put: 'wall - Math.round(minutes / 60) * 60 * MINUTE'

writes-nothing-down:
  stage: asleep
  test: 'still has all jobs after a crash, those that wait and those in somebody’s hands'
  belief: 'The queue runs on a good machine.'
  edits:
    job-queue.ts:
      - find: "this.#env.storage.set('state', this.#state);"
        put: ''

same-time-keeps-old-job:
  stage: daily
  test: replaces the job of a schedule whose time stays the same, however similar the new job is
  belief: A schedule with the same name and time is a duplicate.
  edits:
    job-queue.ts:
      - find: if (known) Object.assign(known[1], { time, job, seen });
        put: 'if (known) Object.assign(known[1], known[1].time === time ? {} : { time, job, seen });'

compares-jobs-as-strings:
  stage: daily
  test: replaces the job of a schedule whose time stays the same, however similar the new job is
  belief: Two jobs are equal if they convert to the same string.
  edits:
    job-queue.ts:
      - find: if (known) Object.assign(known[1], { time, job, seen });
        put: |-
          if (known && known[1].time === time && String(known[1].job) === String(job)) return true;
          if (known) Object.assign(known[1], { time, job, seen });

merges-old-and-new-job:
  stage: daily
  test: replaces the job of a schedule whose time stays the same, however similar the new job is
  belief: Updating a schedule merges the new payload into the old one.
  edits:
    job-queue.ts:
      - find: if (known) Object.assign(known[1], { time, job, seen });
        put: |-
          const old = known?.[1].job;
          if (old?.constructor === Object && job?.constructor === Object)
            job = Object.assign({}, old, job);
          if (known) Object.assign(known[1], { time, job, seen });

null-keeps-old-job:
  stage: daily
  test: replaces the job of a schedule whose time stays the same, however similar the new job is
  belief: A job of null means that the job does not change.
  edits:
    job-queue.ts:
      - find: if (known) Object.assign(known[1], { time, job, seen });
        put: 'if (known) Object.assign(known[1], { time, job: job ?? known[1].job, seen });'

keys-ignore-case:
  stage: take
  test: treats keys as different if they differ only in case, spaces, leading zeros or Unicode form
  belief: Case does not matter in a key.
  edits:
    job-queue.ts:
      - find: this.#state.keys.find(([other]) => other === key)
        put: this.#state.keys.find(([other]) => other.toLowerCase() === key?.toLowerCase())

names-ignore-case:
  stage: daily
  test: keeps schedules apart whose names differ only in case, spaces, leading zeros or Unicode form
  belief: Case does not matter in a name.
  edits:
    job-queue.ts:
      - find: plans.find(([other]) => other === name)
        put: plans.find(([other]) => other.toLowerCase() === name.toLowerCase())

keys-are-trimmed:
  stage: take
  test: treats keys as different if they differ only in case, spaces, leading zeros or Unicode form
  belief: Spaces around a key are a typing mistake.
  edits:
    job-queue.ts:
      - find: this.#state.keys.find(([other]) => other === key)
        put: this.#state.keys.find(([other]) => other.trim() === key?.trim())

names-are-trimmed:
  stage: daily
  test: keeps schedules apart whose names differ only in case, spaces, leading zeros or Unicode form
  belief: Spaces around a name are a typing mistake.
  edits:
    job-queue.ts:
      - find: plans.find(([other]) => other === name)
        put: plans.find(([other]) => other.trim() === name.trim())

keys-are-normalized:
  stage: take
  test: treats keys as different if they differ only in case, spaces, leading zeros or Unicode form
  belief: Two keys that look the same are the same.
  edits:
    job-queue.ts:
      - find: this.#state.keys.find(([other]) => other === key)
        put: this.#state.keys.find(([other]) => other.normalize() === key?.normalize())

names-are-normalized:
  stage: daily
  test: keeps schedules apart whose names differ only in case, spaces, leading zeros or Unicode form
  belief: Two names that look the same are the same.
  edits:
    job-queue.ts:
      - find: plans.find(([other]) => other === name)
        put: plans.find(([other]) => other.normalize() === name.normalize())

daily-shares-keys-with-put:
  stage: daily
  test: runs a schedule although clients have used keys made of its name and time
  belief: The name and the due time make a key that no client uses.
  edits:
    job-queue.ts:
      - find: for (const [, plan] of
        put: for (const [name, plan] of
      - find: 'this.#put({ job: plan.job, at })'
        put: 'this.#put({ job: plan.job, at, key: `${name}:${at}` })'

replaces-any-equal-job:
  stage: daily
  test: replaces only the missed job of the same schedule, not other jobs with the same payload
  belief: The job of an earlier day can be found by its payload.
  edits:
    job-queue.ts:
      - find: id === plan.last && tries
        put: JSON.stringify(job) === JSON.stringify(plan.job) && tries
      - find: find(({ id, tries })
        put: find(({ job, tries })

keys-expire:
  stage: take
  test: remembers the key of a finished job after ten years and 120 other keys
  belief: No client retries after a month.
  edits:
    job-queue.ts:
      - find: const known = this.#state.keys
        put: |-
          if (this.#env.now() > 30 * 24 * HOUR)
            this.#state.keys = this.#state.keys.filter(([, id]) => this.#state.jobs.some((entry) => entry.id === id));
          const known = this.#state.keys

keeps-100-keys:
  stage: take
  test: remembers the key of a finished job after ten years and 120 other keys
  belief: Only recent keys are retried.
  edits:
    job-queue.ts:
      - find: this.#state.keys.push([key, id]);
        put: this.#state.keys = [...this.#state.keys.slice(-99), [key, id]];

finish-removes-equal-jobs:
  stage: take
  test: finishes one job and keeps another with the same payload
  belief: A job is identified by its payload.
  edits:
    job-queue.ts:
      - find: other !== entry
        put: other.job !== entry.job

schedule-update-not-saved:
  stage: asleep
  test: keeps the new time and job of a schedule that was replaced just before a crash
  belief: The schedules need saving only when there is a new one.
  edits:
    job-queue.ts:
      - find: const answer = this.#answer(request);
        put: |-
          const count = this.#state.plans.length;
          const answer = this.#answer(request);
      - find: this.#env.storage.set('state', this.#state);
        put: |-
          if (request.op !== 'daily' || this.#state.plans.length > count)
            this.#env.storage.set('state', this.#state);

ids-in-a-second-write:
  stage: asleep
  test: loses and doubles no job, at whatever write or answer the power fails
  belief: Two writes before one sync are atomic.
  edits:
    job-queue.ts:
      - find: this.#env.storage.set('state', this.#state);
        put: |-
          this.#env.storage.set('state', this.#state);
          this.#env.storage.set('ids', this.#state.ids);
      - find: ?? empty;
        put: |-
          ?? empty;
          this.#state.ids = env.storage.get<State['ids']>('ids') ?? empty.ids;

priority-rounded:
  stage: take
  test: counts a priority of 0.05 as 3 seconds of waiting
  belief: A priority is a whole number.
  edits:
    job-queue.ts:
      - find: due - priority * MINUTE
        put: due - Math.round(priority) * MINUTE

dead-daily-ends-schedule:
  stage: daily
  test: runs a schedule again after its job is dead, with a full set of tries and a history of its own
  belief: A daily job that is dead would only fail again tomorrow.
  edits:
    job-queue.ts:
      - find: this.#state.dead.sort(
        put: |-
          this.#state.plans = this.#state.plans.filter(([, plan]) => plan.last !== entry.id);
          this.#state.dead.sort(

daily-jobs-share-tries:
  stage: daily
  test: runs a schedule again after its job is dead, with a full set of tries and a history of its own
  belief: A daily job is one job, so its tries add up.
  edits:
    job-queue.ts:
      - find: 'plan.last = this.#put({ job: plan.job, at });'
        put: |-
          const before = this.#state.dead.find(({ id }) => id === plan.last);
          plan.last = this.#put({ job: plan.job, at });
          if (before) this.#state.jobs.at(-1)?.tries.push(...before.history);

guard-skips-the-same-value:
  stage: asleep
  test: goes by the token alone when a write has the value that is already there
  belief: Writing the value that is already there changes nothing.
  edits:
    guard.ts:
      - find: '    this.#highest = token;'
        put: |2-
              if (value === this.value) return true;
              this.#highest = token;

guard-accepts-the-same-value:
  stage: asleep
  test: goes by the token alone when a write has the value that is already there
  belief: A write of the value that is already there is a harmless retry.
  edits:
    guard.ts:
      - find: '    if (token <'
        put: |2-
              if (value === this.value && token < this.#highest) return true;
              if (token <

guard-keeps-an-equal-value:
  stage: asleep
  test: goes by the token alone when a write has the value that is already there
  belief: A value with the same content need not be replaced.
  edits:
    guard.ts:
      - find: this.value = value;
        put: if (JSON.stringify(value) !== JSON.stringify(this.value)) this.value = value;

restart-loses-history-times:
  stage: asleep
  test: keeps the exact history and the key of a job that dies between crashes
  belief: Seconds are precise enough for a stored history.
  edits:
    job-queue.ts:
      - find: ?? empty;
        put: ?? empty; for (const e of this.#state.jobs) for (const t of e.tries) t.at = Math.floor(t.at/1000)*1000;

restart-drops-dead-keys:
  stage: asleep
  test: keeps the exact history and the key of a job that dies between crashes
  belief: Keys can be rebuilt from the jobs that are waiting or finished.
  edits:
    job-queue.ts:
      - find: ?? empty;
        put: ?? empty; this.#state.keys = this.#state.keys.filter(([, id]) => !this.#state.dead.some((dead) => dead.id === id));
