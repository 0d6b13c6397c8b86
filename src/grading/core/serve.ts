import type { Files } from '../../domain/files.ts';
import type { HttpRequest } from '../../domain/http.ts';
import type { Limits } from '../../domain/kata.ts';
import type { ConsoleLine, Failure, Location } from '../../domain/report.ts';
import { awakeTimeout } from './suspend-aware-timer.ts';
import { compileFiles } from '../compile/compile.ts';
import type { Answered, ServeEvent, ServeMessage, ServerPlace } from './serve-protocol.ts';

/** What is served: a learner's files, and CommonJS that exports `serve` (see `build/server-bundle.ts`). */
export interface ServeRequest {
  files: Files;
  serve: string;
  limits: Limits;
}

/** What became of a request; `lines` is what was printed since the one before. */
export type Answer = Omit<Answered, 'dropped'> & { dropped?: string[]; lines: ConsoleLine[] };

/** What happens to a server beside its answers. After `ended` it answers nothing any more. */
export type ServerNews =
  | { type: 'ready'; baseUrl: string }
  | { type: 'stray'; failure: Failure }
  | { type: 'ended'; failure: Failure };

/** A learner's server, watched. */
export interface Server {
  /** Never rejects; requests that come before the server is ready wait for it. */
  send(request: HttpRequest): Promise<Answer>;
  /** Ends the server without a word; what is under way is answered with that. Resolves when it is gone. */
  stop(): Promise<void>;
}

/** Starting a world and loading files may take this long on a slow machine, in ms. */
const loadMs = 10_000;
/** The engine ends a slow promise itself; it is given this long to do so, in ms. */
const graceMs = 1_000;

/**
 * Starts a learner's server in `place`. A handler that never comes back to its event loop is ended with the
 * world that it lives in; nobody waits longer than the kata's limit for one test.
 */
export function startServer(
  asked: ServeRequest,
  place: ServerPlace,
  onNews: (news: ServerNews) => void,
): Server {
  const server = new WatchedServer(asked, place, onNews);
  const gone = server.start();
  return {
    send: (request) => server.send(request),
    stop() {
      server.finish(stopped, false);
      return gone;
    },
  };
}

interface Pending {
  message: ServeMessage;
  /** When it was sent: when it was asked for or, if that was later, when the server was ready. */
  since: number;
  settle: (answer: Answer) => void;
}

class WatchedServer implements Pick<Server, 'send'> {
  readonly #asked: ServeRequest;
  readonly #place: ServerPlace;
  readonly #onNews: (news: ServerNews) => void;
  readonly #world = new AbortController();
  readonly #pending = new Map<number, Pending>();
  #tell: (message: ServeMessage) => void = () => undefined;
  #baseUrl = '';
  #handler: Location | undefined;
  #isReady = false;
  #end: Failure | undefined;
  #lines: ConsoleLine[] = [];
  #stopTimer: () => void = () => undefined;
  #watched: Pending | undefined;
  #count = 0;

  constructor(asked: ServeRequest, place: ServerPlace, onNews: (news: ServerNews) => void) {
    this.#asked = asked;
    this.#place = place;
    this.#onNews = onNews;
  }

  /** Resolves when the server's world is gone. */
  async start(): Promise<void> {
    const { files, serve, limits } = this.#asked;
    const compiled = compileFiles(files);
    if ('failure' in compiled) return this.finish(compiled.failure);
    this.#stopTimer = awakeTimeout(() => this.finish(notLoaded), loadMs);
    const job = { modules: compiled.modules, serve, limits };
    const hear = (event: ServeEvent, tell: (message: ServeMessage) => void): void => {
      this.#tell = tell;
      if (!this.#end) this.#hear(event);
    };
    const exit = await this.#place.serve(job, hear, this.#world.signal);
    this.finish(crashed(exit.how === 'died' ? exit.reason : 'it has come to its end'));
  }

  send(request: HttpRequest): Promise<Answer> {
    if (this.#end) return Promise.resolve({ failure: this.#end, durationMs: 0, lines: [] });
    this.#count += 1;
    const message = { type: 'request', id: this.#count, request } as const;
    return new Promise((settle) => {
      this.#pending.set(message.id, { message, since: performance.now(), settle });
      if (!this.#isReady) return;
      this.#tell(message);
      this.#watch();
    });
  }

  finish(failure: Failure, isSaid = true): void {
    if (this.#end) return;
    this.#end = failure;
    this.#stopTimer();
    this.#world.abort();
    for (const [id, { since }] of [...this.#pending])
      this.#settle(id, { failure, durationMs: performance.now() - since });
    if (isSaid) this.#onNews({ type: 'ended', failure });
  }

  #hear(event: ServeEvent): void {
    switch (event.type) {
      case 'listening':
        return void this.#open(event.port);
      case 'ready':
        return this.#becomeReady(event.handler);
      case 'unready':
        return this.finish(event.failure);
      case 'console':
        return void this.#lines.push(event.line);
      case 'stray':
        return this.#onNews(event);
      case 'answered':
        this.#settle(event.id, event);
        return this.#watch();
    }
  }

  async #open(port: number | undefined): Promise<void> {
    try {
      this.#baseUrl = await this.#place.address(port);
      this.#tell({ type: 'open', baseUrl: this.#baseUrl });
    } catch (error) {
      this.finish(crashed((error as Error).message));
    }
  }

  #becomeReady(handler: Location | undefined): void {
    this.#isReady = true;
    this.#handler = handler;
    this.#onNews({ type: 'ready', baseUrl: this.#baseUrl });
    for (const pending of this.#pending.values()) {
      pending.since = performance.now();
      this.#tell(pending.message);
    }
    this.#watch();
  }

  /** Gives the oldest of what is under way its time, from when it became the oldest. */
  #watch(): void {
    const [oldest] = this.#pending.values();
    if (oldest && oldest === this.#watched) return;
    this.#watched = oldest;
    this.#stopTimer();
    const { testMs } = this.#asked.limits;
    if (oldest)
      this.#stopTimer = awakeTimeout(() => this.finish(looped(testMs, this.#handler)), testMs + graceMs);
  }

  #settle(id: number, answer: Omit<Answer, 'lines'>): void {
    this.#pending.get(id)?.settle({ ...answer, lines: this.#lines });
    this.#pending.delete(id);
    this.#lines = [];
  }
}

const gone = 'The server was ended, and with it went what it had stored. The next request starts a new one.';

const looped = (ms: number, location: Location | undefined): Failure => ({
  kind: 'timeout',
  message: `The handler was still at work after ${String(ms)} ms, and nothing else could run. ${gone}`,
  why: 'Usually a loop whose condition never becomes false.',
  ...(location && { location }),
});

const crashed = (reason: string): Failure => ({
  kind: 'crash',
  message: `The server’s world has ended: ${reason}. What it had stored is gone.`,
});

const notLoaded: Failure = {
  kind: 'timeout',
  message: `The server had not started after ${String(loadMs / 1_000)} s.`,
  why: 'Usually a loop in code that runs when a file is loaded, or when the app is created.',
};

const stopped: Failure = { kind: 'crash', message: 'The server was stopped before it answered.' };
