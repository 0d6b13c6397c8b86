/** Why a WebContainer did not boot. */
export type BootProblem =
  'plain-http' | 'not-isolated' | 'unsupported' | 'site' | 'unreachable' | 'timeout' | 'refused' | 'stopped';

const reasons: Record<BootProblem, string> = {
  'plain-http':
    'This page came over plain http, and browsers give a WebContainer the shared memory it needs only over https.',
  'not-isolated':
    'This page was served without cross-origin isolation (the headers COOP and COEP), and browsers give a WebContainer the shared memory it needs only with it.',
  unsupported:
    'This browser lacks the shared memory or the WebAssembly threads that a WebContainer is made of.',
  site: 'A part of this site that WebContainers need could not be loaded.',
  unreachable:
    'The server that WebContainers start from could not be reached: there is no network, or a firewall or content blocker in between.',
  timeout: 'The WebContainer did not start in time.',
  refused: 'The WebContainer refused to start.',
  stopped: 'The start of the WebContainer was called off.',
};

/** A failed boot. `message` explains it to a learner in one to three sentences. */
export class BootError extends Error {
  override readonly name = 'BootError';
  readonly problem: BootProblem;
  readonly detail: string;
  /** Whether a retry can succeed without reloading the page. */
  readonly canRetry: boolean;

  constructor(problem: BootProblem, detail = '', canRetry = true) {
    super(`${reasons[problem]} ${detail}`.trim());
    this.problem = problem;
    this.detail = detail;
    this.canRetry = canRetry;
  }

  /** A copy of this error that asks for a page reload instead of a retry. */
  requiringReload(): BootError {
    return new BootError(this.problem, `${this.detail} Reload the page to try again.`.trim(), false);
  }
}

/** Wraps any other error from the client library or its host as `refused`, quoting its message. */
export function toBootError(error: unknown): BootError {
  if (error instanceof BootError) return error;
  return new BootError('refused', `It said: ${error instanceof Error ? error.message : String(error)}.`);
}
