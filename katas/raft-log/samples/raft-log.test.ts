import { expect, it } from 'vitest';
import {
  linearizability,
  nodeNames,
  puppet,
  register,
  simulate,
  startWorld,
  formatTrace,
} from 'lockstep/kit';
import type { Cluster, Trace } from 'lockstep/kit';
import type { Message, Request } from './messages';
import { RaftLog } from './raft-log';

// These tests are yours: change them, add to them. "Submit" runs others, which you do not see.

/** n1 is your node. n2 and n3 are puppets: they say what the test makes them say. */
const lab = () => {
  const cluster: Cluster = {
    create: (env) => (env.id === 'n1' ? new RaftLog(env) : puppet(env)),
    network: { latency: { low: 0, high: 0 } },
    storage: 'buffered',
  };
  const world = startWorld(cluster, { seed: 1, nodes: nodeNames(3), until: 0 }, { trace: true });
  world.advance(0);
  const trace = () => world.run().trace as Trace;
  return {
    node: () => world.node('n1') as RaftLog,
    /** Lets n1 hear a message, and returns what it answers. */
    say: (node: string, message: Message) => {
      const before = trace().events.length;
      world.request({ at: world.now() + 1, node, request: { to: 'n1', message: { ...message } as never } });
      world.advance(world.now() + 1);
      const after = trace().events.slice(before);
      return after.flatMap((event) => (event.kind === 'send' && event.node === 'n1' ? [event.message] : []));
    },
    /** All that has happened, a line each: print it to see what your node does. */
    tell: () => formatTrace(trace()).join('\n'),
  };
};

const write = (client: string, value: number): Request => ({ client, serial: 1, op: 'write', value });

it('takes over what its leader sends', () => {
  const { node, say, tell } = lab();
  const entries = [1, 2].map((value) => ({ term: 1, request: write(`client ${value}`, value) }));
  const append = {
    type: 'append',
    term: 1,
    prevIndex: 0,
    prevTerm: 0,
    entries,
    commit: 0,
    round: 7,
  } as const;
  expect(say('n2', append)).toEqual([{ type: 'append-reply', term: 1, success: true, index: 2, round: 7 }]);
  expect(node().entries).toEqual(entries);
  console.log(tell());
});

it('sells the last ticket once, though the leader is cut off', () => {
  const cluster: Cluster<RaftLog> = { create: (env) => new RaftLog(env) };
  const ask = (at: number, request: Request) =>
    nodeNames(3).map((node) => ({ at, node, request: { ...request } }));
  const run = simulate(cluster, {
    seed: 1, // any whole number: another seed, another run
    nodes: nodeNames(3),
    until: 3_000,
    faults: [{ kind: 'partition', side: ['n1'], at: 600, for: 800 }],
    requests: [
      ...ask(500, write('shop', 1)),
      ...ask(900, { client: 'ann', serial: 1, op: 'cas', expected: 1, value: 0 }),
      ...ask(2_500, { client: 'bob', serial: 1, op: 'cas', expected: 1, value: 0 }),
    ],
  });
  // Of all answers, those count that say that something is done.
  const done = run.operations.filter(({ result }) => (result as { ok?: boolean } | undefined)?.ok === true);
  const operations = done.map((one) => ({ ...one, result: (one.result as { value: null }).value }));
  expect(operations.map(({ result }) => result)).toEqual([null, true, false]);
  expect(linearizability(register())({ ...run, operations })).toBe(undefined);
});
