import type { Env } from 'lockstep/kit';
import type { Daily, Fail, Job, Put, QueueOptions, Request, Task } from './api';
import type { Dead as DeadLetter, Hold as FinishOrExtend, Try as Attempt } from './api';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const BASE_BACKOFF = 1_000;
const MAX_BACKOFF = 60 * MINUTE;

interface Entry {
  id: number;
  job: Job;
  due: number;
  priority: number;
  token: number | null;
  until: number;
  history: Attempt[];
}

interface State {
  lastId: number;
  lastToken: number;
  jobs: Entry[];
  deadLetters: DeadLetter[];
  keys: Record<string, number>;
  schedules: Record<string, { job: Job; nextRun: number; lastJobId: number }>;
}

export class JobQueue {
  readonly #env: Env;
  readonly #options: QueueOptions;
  readonly #state: State;

  constructor(env: Env, options: QueueOptions) {
    this.#env = env;
    this.#options = options;
    const empty = { lastId: 0, lastToken: 0, jobs: [], deadLetters: [], keys: {}, schedules: {} };
    this.#state = env.storage.get<State>('state') ?? empty;
  }

  request(request: Request, requestId: number): void {
    for (const entry of this.#state.jobs)
      if (entry.token !== null && entry.until <= this.#env.now()) this.#release(entry);
    this.#enqueueDailyJobs();
    const response = this.#handle(request);
    this.#env.storage.set('state', this.#state);
    this.#env.storage.sync();
    this.#env.reply(requestId, response);
  }

  receive(): void {}

  #handle(request: Request): unknown {
    if (request.op === 'put') return this.#put(request);
    if (request.op === 'take') return this.#take(request.worker);
    if (request.op === 'dead') return this.#state.deadLetters;
    if (request.op === 'daily') return this.#setSchedule(request);
    return this.#updateLeased(request);
  }

  #put({ job, key, at = this.#env.now(), priority = 0 }: Put): number {
    const duplicate = key && this.#state.keys[key];
    if (duplicate) return duplicate;
    const id = ++this.#state.lastId;
    if (key) this.#state.keys[key] = id;
    this.#state.jobs.push({ id, job, due: at, priority, token: null, until: 0, history: [] });
    return id;
  }

  #take(worker: string): Task | null {
    const now = this.#env.now();
    const rank = ({ due, priority }: Entry): number => due - priority * MINUTE;
    const [entry] = this.#state.jobs
      .filter(({ due, token }) => due <= now && token === null)
      .sort((a, b) => rank(a) - rank(b));
    if (!entry) return null;
    entry.token = ++this.#state.lastToken;
    entry.until = now + this.#options.leaseMs;
    entry.history.push({ worker, at: now, error: 'the lease ended' });
    return { id: entry.id, job: entry.job, token: entry.token, until: entry.until };
  }

  #updateLeased(request: FinishOrExtend | Fail): boolean {
    const entry = this.#state.jobs.find(({ id, token }) => id === request.id && token === request.token);
    if (!entry) return false;
    if (request.op === 'fail') {
      const attempt = entry.history.at(-1);
      if (attempt) attempt.error = request.error;
      const maxDelay = Math.min(MAX_BACKOFF, BASE_BACKOFF * 2 ** (entry.history.length - 1));
      entry.due = this.#env.now() + this.#env.random.int(maxDelay / 2, maxDelay);
      this.#release(entry);
    } else if (request.op === 'extend') entry.until = this.#env.now() + this.#options.leaseMs;
    else this.#state.jobs = this.#state.jobs.filter((other) => other !== entry);
    return true;
  }

  #release(entry: Entry): void {
    entry.token = null;
    if (entry.history.length < this.#options.tries) return;
    this.#state.jobs = this.#state.jobs.filter((other) => other !== entry);
    this.#state.deadLetters.push({ id: entry.id, job: entry.job, history: entry.history });
  }

  #setSchedule({ name, time, job }: Daily): true {
    const now = this.#env.now();
    const [hours = 0, minutes = 0] = time.split(':').map(Number);
    const today = now - (now % DAY) + (hours * 60 + minutes) * MINUTE;
    this.#state.schedules[name] = { job, nextRun: today > now ? today : today + DAY, lastJobId: 0 };
    return true;
  }

  #enqueueDailyJobs(): void {
    for (const schedule of Object.values(this.#state.schedules))
      for (; schedule.nextRun <= this.#env.now(); schedule.nextRun += DAY) {
        this.#state.jobs = this.#state.jobs.filter(
          ({ id, history }) => id !== schedule.lastJobId || history.length > 0,
        );
        schedule.lastJobId = this.#put({ op: 'put', job: schedule.job, at: schedule.nextRun });
      }
  }
}
