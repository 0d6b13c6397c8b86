import type { App } from '../solution/env.ts';
import type { Stage } from './stage.ts';
import type { Instance, Message, Place } from './trace.ts';

export const baseUrl = 'https://sho.rt';
const visitorAt: Record<Instance, Place> = { a: 'first', b: 'second' };

export type Sent = [method: string, path: string, body?: { url: string; alias?: string | undefined }];

export interface Asked {
  response: Response | undefined;
  /** The response's message in the trace. Callers may add text or a fault to it. */
  answer: Message;
}

/** Sends a request to instance `at` and records the exchange. An exception from the app is recorded as its response. */
export async function ask(stage: Stage, app: App, at: Instance, [method, path, body]: Sent): Promise<Asked> {
  const visitor = visitorAt[at];
  stage.say({ from: visitor, to: at, text: [method, path, body?.alias].filter(Boolean).join(' ') });
  const from = stage.messages.length;
  const headers = { 'content-type': 'application/json' };
  const init = { method, ...(body && { body: JSON.stringify(body), headers }) };
  const answer: Message = { from: at, to: visitor, text: '' };
  let response: Response | undefined;
  try {
    const returned: unknown = await app.fetch(new Request(`${baseUrl}${path}`, init));
    if (returned instanceof Response) response = returned;
    else answer.fault = 'no Response was returned';
  } catch (error) {
    answer.fault = `fetch threw ${error instanceof Error ? error.message : String(error)}`;
  }
  answer.text = response ? String(response.status) : 'no answer';
  if (method === 'GET' && response?.headers.has('location')) tellOfCache(stage.messages, at, from);
  stage.say(answer);
  return { response, answer };
}

/** A redirect without a store lookup must have come from the instance's cache. */
function tellOfCache(messages: Message[], at: Instance, from: number): void {
  const asked = messages
    .slice(from)
    .some((message) => message.from === at && message.text.startsWith('get '));
  if (!asked) messages.splice(from, 0, { from: at, to: at, text: 'has it in its cache' });
}
