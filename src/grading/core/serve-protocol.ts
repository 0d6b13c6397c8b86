import type { RuntimeName, Limits } from '../../domain/kata.ts';
import type { HttpRequest, HttpResponse } from '../../domain/http.ts';
import type { ConsoleLine, Failure, Location } from '../../domain/report.ts';
import type { Exit } from './runtime.ts';

/** All that an engine needs to keep a learner's server. Plain data: it crosses a `postMessage` or a pipe. */
export interface ServeJob {
  /** The submission compiled to CommonJS: path to code. */
  modules: Record<string, string>;
  /** CommonJS that exports `serve`; see `build/server-bundle.ts`. */
  serve: string;
  limits: Limits;
}

/** What a server is told: first its own address, then requests. */
export type ServeMessage =
  { type: 'open'; baseUrl: string } | { type: 'request'; id: number; request: HttpRequest };

/** What became of one request; `response` beside a `failure` is what HTTP clients got all the same. */
export interface RequestOutcome {
  response?: HttpResponse;
  failure?: Failure;
  durationMs: number;
  /** Headers that this runtime does not put into a `Request`. */
  dropped: string[];
}

/**
 * What a server says. `listening` comes first (`port` where there is one), then `ready` or `unready`; `stray`
 * is an error that belongs to none of the console's requests.
 */
export type ServeEvent =
  | { type: 'listening'; port?: number }
  | { type: 'ready'; handler?: Location }
  | { type: 'unready'; failure: Failure }
  | { type: 'console'; line: ConsoleLine }
  | ({ type: 'answered'; id: number } & RequestOutcome)
  | { type: 'stray'; failure: Failure };

/**
 * A place where servers live. `serve` keeps one in a fresh world and resolves, never rejects, when that world
 * is gone; aborting `signal` destroys it at once.
 */
export interface ServerPlace {
  readonly name: RuntimeName;
  serve(
    job: ServeJob,
    onEvent: (event: ServeEvent, send: (message: ServeMessage) => void) => void,
    signal: AbortSignal,
  ): Promise<Exit>;
  /** The address of the server that listens on `port`; rejects if there is none after a while. */
  address(port: number | undefined): Promise<string>;
}
