import { effect, signal, type ReadonlySignal } from '@preact/signals';
import type { Files } from '../../../domain/files.ts';
import type { HttpRequest } from '../../../domain/http.ts';
import type { Limits } from '../../../domain/kata.ts';
import type { Failure } from '../../../domain/report.ts';
import { startServer } from '../../../grading/core/serve.ts';
import type { Answer, Server, ServerNews } from '../../../grading/core/serve.ts';
import type { ServerPlace } from '../../../grading/core/serve-protocol.ts';
import { fingerprint } from '../../../domain/fingerprint.ts';

/** Who answers: the handler itself, in the Worker, or a real HTTP server with the handler in it. */
export const placeNames = ['worker', 'webcontainer'] as const;
export type PlaceName = (typeof placeNames)[number];

export interface Running {
  place: PlaceName;
  baseUrl: string;
}

export interface SupervisorParts {
  /** CommonJS that exports `serve`. */
  serve: string;
  limits: Limits;
  /** The learner's code as it stands. */
  files: ReadonlySignal<Files>;
  /** Where the server is to be. */
  place: ReadonlySignal<PlaceName>;
  placeOf: (name: PlaceName) => ServerPlace | undefined;
  /** Told what happens to the server beside its answers. */
  onNote: (text: string, failure?: Failure) => void;
}

/** A server, and the code that it was started with. */
interface Kept {
  server?: Server;
  text: string;
  place: PlaceName;
}

/** A preview shows new code once nothing has been typed for so many ms. */
const restMs = 1_000;

const newCode = 'The server was restarted with your new code, so its data is gone.';
const anew = 'The server was restarted, so its data is gone.';

/** Keeps one server for the code as it stands: the first request starts it, new code restarts it. */
export class ServerSupervisor {
  readonly running = signal<Running | undefined>();
  readonly #parts: SupervisorParts;
  #current: Kept | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  constructor(parts: SupervisorParts) {
    this.#parts = parts;
    effect(() => this.#followPreview());
  }

  /** Never rejects. */
  async ask(request: HttpRequest): Promise<{ answer: Answer; baseUrl: string }> {
    this.#waiting += 1;
    const server = await this.#queue(() => this.#start());
    const answer = await server.send(request);
    this.#waiting -= 1;
    return { answer, baseUrl: this.running.value?.baseUrl ?? '' };
  }

  /** Forgets all that the server has stored. */
  restart(): void {
    void this.#queue(async () => {
      await this.#stop(anew);
      if (this.#parts.place.value === 'webcontainer') await this.#start();
    });
  }

  /** One after the other, so that two requests never start two servers. */
  #queue<T>(work: () => Promise<T>): Promise<T> {
    const next = this.#turn.then(work);
    this.#turn = next.catch(() => undefined);
    return next;
  }

  async #start(): Promise<Server> {
    const { files, serve, limits, placeOf } = this.#parts;
    const container = this.#parts.place.value === 'webcontainer' ? placeOf('webcontainer') : undefined;
    const place = container ? 'webcontainer' : 'worker';
    const text = fingerprint(files.value);
    if (this.#current && this.#current.text !== text) await this.#stop(newCode);
    if (this.#current && this.#current.place !== place) await this.#stop(anew);
    if (this.#current?.server) return this.#current.server;
    const begun: Kept = { text, place };
    this.#current = begun;
    const found = container ?? (placeOf('worker') as ServerPlace);
    return (begun.server = startServer({ files: files.value, serve, limits }, found, (news) => {
      if (this.#current === begun) this.#hear(news, place);
    }));
  }

  async #stop(why: string): Promise<void> {
    const ending = this.#current;
    this.#forget();
    if (ending) this.#parts.onNote(why);
    await ending?.server?.stop();
  }

  #forget(): void {
    this.#current = undefined;
    this.running.value = undefined;
  }

  #hear(news: ServerNews, place: PlaceName): void {
    if (news.type === 'ready') this.running.value = { place, baseUrl: news.baseUrl };
    else if (news.type === 'stray')
      this.#parts.onNote('Something went wrong outside of any request.', news.failure);
    else {
      this.#forget();
      // What waits for an answer is answered with the same failure.
      if (this.#waiting === 0) this.#parts.onNote('The server has stopped.', news.failure);
    }
  }

  /** Who looks at a preview does not send a request first. */
  #followPreview(): (() => void) | undefined {
    const text = fingerprint(this.#parts.files.value);
    if (this.running.value?.place !== 'webcontainer') return undefined;
    const timer = setTimeout(() => {
      if (this.#current && this.#current.text !== text) void this.#queue(() => this.#start());
    }, restMs);
    return () => clearTimeout(timer);
  }
}
