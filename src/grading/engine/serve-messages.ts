import type { ServeEvent, ServeJob, ServeMessage } from '../core/serve-protocol.ts';
import type { EngineHost } from './host.ts';
import { loadAndReport, prepareSandbox } from './serve-app.ts';
import type { App } from './serve-app.ts';
import { fromResponse, toRequest } from './http-data.ts';

const now = performance.now.bind(performance);

/** Runs a learner's server without a network: each request is a message. Returns the message handler. */
export function serveMessages(job: ServeJob, host: EngineHost<ServeEvent>): (message: ServeMessage) => void {
  prepareSandbox(job, host);
  let app: App | undefined;
  let baseUrl = '';
  host.emit({ type: 'listening' });
  return (message) => {
    if (message.type === 'open') {
      ({ baseUrl } = message);
      app = loadAndReport(job, baseUrl, host);
    } else if (app) void handleRequest(app, message, baseUrl, host);
  };
}

async function handleRequest(
  app: App,
  { id, request }: Extract<ServeMessage, { type: 'request' }>,
  baseUrl: string,
  host: EngineHost<ServeEvent>,
): Promise<void> {
  const start = now();
  let dropped: string[] = [];
  const emitOutcome = (outcome: object): void =>
    host.emit({ type: 'answered', id, durationMs: now() - start, dropped, ...outcome });
  try {
    const converted = toRequest(request, baseUrl);
    dropped = converted.dropped;
    emitOutcome({ response: await app.handle(converted.request, fromResponse) });
  } catch (error) {
    emitOutcome({ failure: app.toFailure(error) });
  }
}
