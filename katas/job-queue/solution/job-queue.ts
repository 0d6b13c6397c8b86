import type { Env } from 'lockstep/kit';
import type { Daily, Fail, Job, Put, QueueOptions, Request, Task } from './api';
import type { Dead as DeadLetter, Hold as FinishOrExtend, Try as Attempt } from './api';
import { latestOccurrence } from './daily';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const BASE_BACKOFF = SECOND;
const MAX_BACKOFF = 60 * MINUTE;
const LEASE_EXPIRED = 'the lease ended';

/** A job that is waiting or leased. */
interface Entry {
  id: number;
  job: Job;
  /** When the job may be taken, in ms. */
  due: number;
  priority: number;
  attempts: Attempt[];
  /** The fencing token of the current lease, or null while the job is waiting. */
  token: number | null;
  /** When the current lease expires, in ms. */
  until: number;
}

interface Schedule {
  name: string;
  time: string;
  job: Job;
  /** Every run up to this time, in ms, has been enqueued or skipped. */
  handledUntil: number;
  /** The ID of the schedule's most recent job, or null before its first run. */
  lastJobId: number | null;
}

/** The queue's whole state. It is stored as one value, so that each request is atomic. */
interface State {
  lastId: number;
  lastToken: number;
  jobs: Entry[];
  deadLetters: DeadLetter[];
  /** Idempotency keys. A Map is not JSON, and a plain object would mishandle the key '__proto__'. */
  keys: { key: string; id: number }[];
  schedules: Schedule[];
}

/** A durable job queue with leases, retries and daily schedules. */
export class JobQueue {
  readonly #env: Env;
  readonly #options: QueueOptions;
  readonly #state: State;

  constructor(env: Env, options: QueueOptions) {
    this.#env = env;
    this.#options = options;
    const empty: State = {
      lastId: 0,
      lastToken: 0,
      jobs: [],
      deadLetters: [],
      keys: [],
      schedules: [],
    };
    this.#state = env.storage.get<State>('state') ?? empty;
  }

  request(request: Request, requestId: number): void {
    this.#expireLeases();
    this.#enqueueDailyJobs();
    const response = this.#handle(request);
    // Sync before replying, so that a crash cannot lose anything that has been acknowledged.
    this.#env.storage.set('state', this.#state);
    this.#env.storage.sync();
    this.#env.reply(requestId, response);
  }

  /** Required by the simulator. The queue receives no messages from other nodes. */
  receive(): void {}

  #handle(request: Request): unknown {
    switch (request.op) {
      case 'put':
        return this.#put(request);
      case 'take':
        return this.#take(request.worker);
      case 'finish':
        return this.#finish(request);
      case 'extend':
        return this.#extend(request);
      case 'fail':
        return this.#fail(request);
      case 'dead':
        return this.#state.deadLetters;
      case 'daily':
        return this.#setSchedule(request);
    }
  }

  #put({ job, key, at = this.#env.now(), priority = 0 }: Omit<Put, 'op'>): number {
    const duplicate = this.#state.keys.find((used) => used.key === key);
    if (duplicate) return duplicate.id;
    const id = ++this.#state.lastId;
    if (key !== undefined) this.#state.keys.push({ key, id });
    this.#state.jobs.push({ id, job, due: at, priority, attempts: [], token: null, until: 0 });
    return id;
  }

  #take(worker: string): Task | null {
    const now = this.#env.now();
    const entry = this.#nextDue(now);
    if (!entry) return null;
    entry.token = ++this.#state.lastToken;
    entry.until = now + this.#options.leaseMs;
    // A worker that crashes reports nothing, so the attempt is recorded now. `fail` overwrites the error.
    entry.attempts.push({ worker, at: now, error: LEASE_EXPIRED });
    return { id: entry.id, job: entry.job, token: entry.token, until: entry.until };
  }

  #nextDue(now: number): Entry | undefined {
    // Ageing: a priority point is worth only a minute of waiting, so no job starves.
    const rank = ({ due, priority }: Entry): number => due - priority * MINUTE;
    return this.#state.jobs
      .filter(({ due, token }) => due <= now && token === null)
      .sort((a, b) => rank(a) - rank(b) || a.id - b.id)[0];
  }

  #finish(request: FinishOrExtend): boolean {
    const entry = this.#findLeased(request);
    if (!entry) return false;
    this.#remove(entry);
    return true;
  }

  #extend(request: FinishOrExtend): boolean {
    const entry = this.#findLeased(request);
    if (!entry) return false;
    entry.until = this.#env.now() + this.#options.leaseMs;
    return true;
  }

  #fail(request: Fail): boolean {
    const entry = this.#findLeased(request);
    if (!entry) return false;
    // Capped exponential backoff. The jitter comes after the cap, so that capped delays still differ.
    const maxDelay = Math.min(MAX_BACKOFF, BASE_BACKOFF * 2 ** (entry.attempts.length - 1));
    const delay = this.#env.random.int(maxDelay / 2, maxDelay);
    this.#release(entry, this.#env.now() + delay, request.error);
    return true;
  }

  /** Returns the request's job, unless the request's token is stale. */
  #findLeased(request: FinishOrExtend | Fail): Entry | undefined {
    return this.#state.jobs.find(({ id, token }) => id === request.id && token === request.token);
  }

  #expireLeases(): void {
    const expired = this.#state.jobs.filter(({ token, until }) => token !== null && until <= this.#env.now());
    for (const entry of expired) this.#release(entry, entry.until, LEASE_EXPIRED);
  }

  /** Ends a failed attempt. The job is retried at `due`, or dead-lettered if it has no attempts left. */
  #release(entry: Entry, due: number, error: string): void {
    const attempt = entry.attempts.at(-1) as Attempt;
    attempt.error = error;
    entry.token = null;
    entry.due = due;
    if (entry.attempts.length < this.#options.tries) return;
    this.#remove(entry);
    this.#state.deadLetters.push({ id: entry.id, job: entry.job, history: entry.attempts });
    this.#state.deadLetters.sort((a, b) => a.id - b.id);
  }

  #remove(entry: Entry): void {
    this.#state.jobs = this.#state.jobs.filter((other) => other !== entry);
  }

  #setSchedule({ name, time, job }: Daily): true {
    const { schedules } = this.#state;
    const existing = schedules.find((schedule) => schedule.name === name);
    const handledUntil = this.#env.now();
    if (existing) Object.assign(existing, { time, job, handledUntil });
    else schedules.push({ name, time, job, handledUntil, lastJobId: null });
    return true;
  }

  /** Enqueues each schedule's latest run, unless that has been done already. */
  #enqueueDailyJobs(): void {
    const now = this.#env.now();
    for (const schedule of this.#state.schedules) {
      const at = latestOccurrence(schedule.time, now, this.#options.zone);
      if (at <= schedule.handledUntil) continue;
      // Coalesce missed runs: the new job replaces the previous one if no worker ever took that.
      const previous = this.#state.jobs.find(({ id }) => id === schedule.lastJobId);
      if (previous?.attempts.length === 0) this.#remove(previous);
      schedule.handledUntil = at;
      schedule.lastJobId = this.#put({ job: schedule.job, at });
    }
  }
}
