import type { ServeEvent, ServeJob, ServeMessage } from '../core/serve-protocol.ts';
import type { EngineHost } from './host.ts';
import { openAndTell, prepareWorld } from './serve-app.ts';
import type { App } from './serve-app.ts';
import { fromResponse, toRequest } from './wire.ts';

const now = performance.now.bind(performance);

/** Keeps a learner's server without a network: each request is a message. Returns what hears them. */
export function serveMessages(job: ServeJob, host: EngineHost<ServeEvent>): (message: ServeMessage) => void {
  prepareWorld(job, host);
  let app: App | undefined;
  let baseUrl = '';
  host.emit({ type: 'listening' });
  return (message) => {
    if (message.type === 'open') {
      ({ baseUrl } = message);
      app = openAndTell(job, baseUrl, host);
    } else if (app) void answer(app, message, baseUrl, host);
  };
}

async function answer(
  app: App,
  { id, request: asked }: Extract<ServeMessage, { type: 'request' }>,
  baseUrl: string,
  host: EngineHost<ServeEvent>,
): Promise<void> {
  const start = now();
  let dropped: string[] = [];
  const say = (outcome: object): void =>
    host.emit({ type: 'answered', id, durationMs: now() - start, dropped, ...outcome });
  try {
    const made = toRequest(asked, baseUrl);
    dropped = made.dropped;
    say({ response: await app.answer(made.request, fromResponse) });
  } catch (error) {
    say({ failure: app.fail(error) });
  }
}
