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
export const serverRuntimes = ['worker', 'webcontainer'] as const;
export type ServerRuntime = (typeof serverRuntimes)[number];

export interface RunningServer {
  place: ServerRuntime;
  baseUrl: string;
}

export interface SupervisorOptions {
  /** CommonJS that exports `serve`. */
  serve: string;
  limits: Limits;
  /** The learner's code as it stands. */
  files: ReadonlySignal<Files>;
  /** Where the server is to be. */
  place: ReadonlySignal<ServerRuntime>;
  placeOf: (name: ServerRuntime) => ServerPlace | undefined;
  /** Told what happens to the server beside its answers. */
  onNote: (text: string, failure?: Failure) => void;
}

/** A server, and the code that it was started with. */
interface ServerInstance {
  server?: Server;
  codeHash: string;
  place: ServerRuntime;
}

/** A preview shows new code once nothing has been typed for so many ms. */
const debounceMs = 1_000;

const restartedWithNewCode = 'The server was restarted with your new code, so its data is gone.';
const restarted = 'The server was restarted, so its data is gone.';

/** Keeps one server for the code as it stands: the first request starts it, new code restarts it. */
export class ServerSupervisor {
  readonly running = signal<RunningServer | undefined>();
  readonly #options: SupervisorOptions;
  #current: ServerInstance | undefined;
  #queueTail: Promise<unknown> = Promise.resolve();
  #pendingRequests = 0;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    effect(() => this.#followPreview());
  }

  /** Never rejects. */
  async dispatch(request: HttpRequest): Promise<{ answer: Answer; baseUrl: string }> {
    this.#pendingRequests += 1;
    const server = await this.#enqueue(() => this.#start());
    const answer = await server.send(request);
    this.#pendingRequests -= 1;
    return { answer, baseUrl: this.running.value?.baseUrl ?? '' };
  }

  /** Forgets all that the server has stored. */
  restart(): void {
    void this.#enqueue(async () => {
      await this.#stop(restarted);
      if (this.#options.place.value === 'webcontainer') await this.#start();
    });
  }

  /** One after the other, so that two requests never start two servers. */
  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const next = this.#queueTail.then(work);
    this.#queueTail = next.catch(() => undefined);
    return next;
  }

  async #start(): Promise<Server> {
    const { files, serve, limits, placeOf } = this.#options;
    const container = this.#options.place.value === 'webcontainer' ? placeOf('webcontainer') : undefined;
    const place = container ? 'webcontainer' : 'worker';
    const codeHash = fingerprint(files.value);
    if (this.#current && this.#current.codeHash !== codeHash) await this.#stop(restartedWithNewCode);
    if (this.#current && this.#current.place !== place) await this.#stop(restarted);
    if (this.#current?.server) return this.#current.server;
    const instance: ServerInstance = { codeHash, place };
    this.#current = instance;
    const found = container ?? (placeOf('worker') as ServerPlace);
    return (instance.server = startServer({ files: files.value, serve, limits }, found, (event) => {
      if (this.#current === instance) this.#onServerEvent(event, place);
    }));
  }

  async #stop(reason: string): Promise<void> {
    const instance = this.#current;
    this.#clear();
    if (instance) this.#options.onNote(reason);
    await instance?.server?.stop();
  }

  #clear(): void {
    this.#current = undefined;
    this.running.value = undefined;
  }

  #onServerEvent(event: ServerNews, place: ServerRuntime): void {
    if (event.type === 'ready') this.running.value = { place, baseUrl: event.baseUrl };
    else if (event.type === 'stray')
      this.#options.onNote('Something went wrong outside of any request.', event.failure);
    else {
      this.#clear();
      // What waits for an answer is answered with the same failure.
      if (this.#pendingRequests === 0) this.#options.onNote('The server has stopped.', event.failure);
    }
  }

  /** Who looks at a preview does not send a request first. */
  #followPreview(): (() => void) | undefined {
    const codeHash = fingerprint(this.#options.files.value);
    if (this.running.value?.place !== 'webcontainer') return undefined;
    const timer = setTimeout(() => {
      if (this.#current && this.#current.codeHash !== codeHash) void this.#enqueue(() => this.#start());
    }, debounceMs);
    return () => clearTimeout(timer);
  }
}
