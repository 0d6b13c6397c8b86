import type { Cluster, Env, SimNode } from 'lockstep/kit';
import type { Replica } from '../solution/replica.ts';
import type { Request } from '../solution/types.ts';
import { KEY, roleOf } from './clients.ts';
import { inWords, isOk, textsOf } from './seen.ts';

interface Watched extends SimNode {
  look(): unknown;
}

interface Exchange {
  readonly request: Request;
  readonly number: number;
  answer?: unknown;
}

function tell({ request, answer }: Exchange): string {
  const asked = request.op === 'put' ? `put ${request.value}` : request.op;
  if (answer === undefined) return `${asked} …`;
  if (!isOk(answer)) return `${asked} → failed`;
  return `${asked} → ${request.op === 'get' ? inWords(textsOf(answer, 'values')) : 'ok'}`;
}

/** Wraps a node to expose its stored values, its hints and its client's last request. */
function watched(env: Env, create: (env: Env) => Replica): Watched {
  let last: Exchange | undefined;
  const reply: Env['reply'] = (number, answer) => {
    if (last?.number === number) last.answer ??= answer;
    env.reply(number, answer);
  };
  const replica = create({ ...env, reply });
  return {
    start: () => replica.start(),
    timer: (name) => replica.timer(name),
    receive: (from, message) => replica.receive(from, message as never),
    request: (request, number) => {
      last = { request: request as Request, number };
      return replica.request(request as never, number);
    },
    look: () => ({
      role: roleOf(env.id),
      stored: replica.stored(KEY),
      hinted: replica.hinted(KEY),
      client: last ? tell(last) : '',
    }),
  };
}

export const clusterOf = (create: (env: Env) => Replica): Cluster<Watched> => ({
  create: (env) => watched(env, create),
  observe: (node) => node.look(),
  // Slow enough for a message to be visible in flight.
  network: { latency: { low: 6, high: 18 } },
  storage: 'buffered',
  budget: 26_000,
});
