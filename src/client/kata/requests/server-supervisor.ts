import { effect, signal, type ReadonlySignal } from '@preact/signals';
import type { Files } from '../../../domain/files.ts';
import type { HttpRequest } from '../../../domain/http.ts';
import type { Limits } from '../../../domain/kata/kata.ts';
import type { Failure } from '../../../domain/report.ts';
import {
  startServer,
  type RequestResult,
  type Server,
  type ServerNotification,
} from '../../../grading/core/serve.ts';
import type { ServerRuntime } from '../../../grading/core/serve-protocol.ts';
import { fingerprint } from '../../../domain/fingerprint.ts';

/** Requests go directly to the handler in a Worker, or to a real HTTP server in a WebContainer. */
export const serverRuntimes = ['worker', 'webcontainer'] as const;
export type ServerRuntimeName = (typeof serverRuntimes)[number];

export interface RunningServer {
  place: ServerRuntimeName;
  baseUrl: string;
}

export interface SupervisorOptions {
  /** A CommonJS module that exports `serve`. */
  serve: string;
  limits: Limits;
  /** The learner's current code. */
  files: ReadonlySignal<Files>;
  /** The selected runtime. */
  place: ReadonlySignal<ServerRuntimeName>;
  placeOf: (name: ServerRuntimeName) => ServerRuntime | undefined;
  /** Receives server events that are not responses. */
  onNote: (text: string, failure?: Failure) => void;
}

/** A server, with the fingerprint of the code that it runs. */
interface ServerInstance {
  server?: Server;
  codeHash: string;
  place: ServerRuntimeName;
}

/** The preview picks up new code after this long a pause in typing. */
const debounceMs = 1_000;

const restartedWithNewCode = 'The server was restarted with your new code, so its data is gone.';
const restarted = 'The server was restarted, so its data is gone.';

/** Runs one server for the current code. The first request starts it, and changed code restarts it. */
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
  async dispatch(request: HttpRequest): Promise<{ answer: RequestResult; baseUrl: string }> {
    this.#pendingRequests += 1;
    const server = await this.#enqueue(() => this.#start());
    const answer = await server.send(request);
    this.#pendingRequests -= 1;
    return { answer, baseUrl: this.running.value?.baseUrl ?? '' };
  }

  /** Discards the server's data. */
  restart(): void {
    void this.#enqueue(async () => {
      await this.#stop(restarted);
      if (this.#options.place.value === 'webcontainer') await this.#start();
    });
  }

  /** Serialises starts and stops, so that two requests never start two servers. */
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
    const found = container ?? (placeOf('worker') as ServerRuntime);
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

  #onServerEvent(event: ServerNotification, place: ServerRuntimeName): void {
    if (event.type === 'ready') this.running.value = { place, baseUrl: event.baseUrl };
    else if (event.type === 'stray')
      this.#options.onNote('An error occurred outside a request.', event.failure);
    else {
      this.#clear();
      // A pending request reports the failure itself.
      if (this.#pendingRequests === 0) this.#options.onNote('The server has stopped.', event.failure);
    }
  }

  /** The preview sends no request through `dispatch`, so new code must restart the server by itself. */
  #followPreview(): (() => void) | undefined {
    const codeHash = fingerprint(this.#options.files.value);
    if (this.running.value?.place !== 'webcontainer') return undefined;
    const timer = setTimeout(() => {
      if (this.#current && this.#current.codeHash !== codeHash) void this.#enqueue(() => this.#start());
    }, debounceMs);
    return () => clearTimeout(timer);
  }
}
