import type { Cluster, Env, SimNode } from 'lockstep/kit';
import type { Replica } from '../solution/replica.ts';
import type { Request } from '../solution/types.ts';
import { KEY, roleOf } from './clients.ts';
import { formatValues, isOk, stringsOf } from './values.ts';

interface ObservedNode extends SimNode {
  observe(): unknown;
}

interface Exchange {
  readonly request: Request;
  readonly number: number;
  response?: unknown;
}

function describeExchange({ request, response }: Exchange): string {
  const label = request.op === 'put' ? `put ${request.value}` : request.op;
  if (response === undefined) return `${label} …`;
  if (!isOk(response)) return `${label} → failed`;
  return `${label} → ${request.op === 'get' ? formatValues(stringsOf(response, 'values')) : 'ok'}`;
}

/** Wraps a node to expose its stored values, its hints and its client's last request. */
function observed(env: Env, create: (env: Env) => Replica): ObservedNode {
  let last: Exchange | undefined;
  const reply: Env['reply'] = (number, response) => {
    if (last?.number === number) last.response ??= response;
    env.reply(number, response);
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
    observe: () => ({
      role: roleOf(env.id),
      stored: replica.stored(KEY),
      hinted: replica.hinted(KEY),
      client: last ? describeExchange(last) : '',
    }),
  };
}

export const clusterOf = (create: (env: Env) => Replica): Cluster<ObservedNode> => ({
  create: (env) => observed(env, create),
  observe: (node) => node.observe(),
  // Slow enough for a message to be visible in flight.
  network: { latency: { low: 6, high: 18 } },
  storage: 'buffered',
  budget: 26_000,
});
