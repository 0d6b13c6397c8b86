/** Runs in the engine, beside a kata's server: sends it what the kata prepares. See `judge-server.ts`. */
import type { PreparedRequest } from '../../domain/http.ts';
import { blanksOf, fillIn, valueIn } from '../../domain/requests-file.ts';

export interface Handler {
  fetch(request: Request): unknown;
}

/** What became of one prepared request: a status, or what could not be filled in or came in its place. */
export interface RequestResult {
  title: string;
  status?: number;
  problem?: string;
}

/** Sends each request in turn, blanks filled in from the answers before it. */
export async function sendRequests(
  handler: Handler,
  requests: PreparedRequest[],
  baseUrl: string,
): Promise<RequestResult[]> {
  const bodies: string[] = [];
  const valueOf = (name: string) =>
    bodies.map((body) => valueIn(body, name)).find((value) => value !== undefined);
  const results: RequestResult[] = [];
  for (const prepared of requests) {
    const { title, target, method, headers, body } = fillIn(prepared, valueOf);
    const [blank] = blanksOf({ target, method, headers, body });
    if (blank === undefined) {
      const init = {
        method,
        headers: headers.map((pair): [string, string] => [...pair]),
        ...(body !== '' && { body }),
      };
      const response = await handler.fetch(new Request(`${baseUrl}${target}`, init));
      if (response instanceof Response) {
        results.push({ title, status: response.status });
        bodies.unshift(await response.text());
      } else results.push({ title, problem: 'is answered with something that is no `Response`' });
    } else
      results.push({ title, problem: `holds \`{{${blank}}}\`, which no answer before it has in its JSON` });
  }
  return results;
}
