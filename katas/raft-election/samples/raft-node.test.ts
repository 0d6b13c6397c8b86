import { expect, it } from 'vitest';
import {
  electionSafety,
  leadershipAfterHealing,
  nodeNames,
  puppet,
  simulate,
  startWorld,
  formatTrace,
  type Cluster,
  type Trace,
} from 'lockstep/kit';
import { RaftNode, type Message } from './raft-node';

// These tests are yours: change them, add to them. "Submit" runs others, which you do not see.

/** n1 is your node. n2 and n3 are puppets: they say what the test makes them say. */
const lab = (seed = 1) => {
  const cluster: Cluster = {
    create: (env) => (env.id === 'n1' ? new RaftNode(env) : puppet(env)),
    network: { latency: { low: 0, high: 0 } },
    storage: 'buffered',
  };
  const world = startWorld(cluster, { seed, nodes: nodeNames(3), until: 0 }, { trace: true });
  world.advance(0);
  const trace = () => world.run().trace as Trace;
  return {
    wait: (ms: number) => world.advance(world.now() + ms),
    /** Lets n1 hear a message, and returns what it answers. */
    say: (node: string, message: Message) => {
      const at = world.now() + 1;
      world.request({ at, node, request: { to: 'n1', message: { ...message } } });
      const before = trace().events.length;
      world.advance(at);
      const after = trace().events.slice(before);
      return after.flatMap((event) => (event.kind === 'send' && event.node === 'n1' ? [event.message] : []));
    },
    crash: () => {
      world.inject({ kind: 'crash', node: 'n1', at: world.now() + 1, for: 1 });
      world.advance(world.now() + 2);
    },
    node: () => world.node('n1') as RaftNode,
    /** All that has happened, a line each: print it to see what your node does. */
    tell: () => formatTrace(trace()).join('\n'),
  };
};

it('stands for election when it hears nothing', () => {
  const { node, wait, tell } = lab();
  expect(node()).toMatchObject({ role: 'follower', term: 0 });
  wait(300);
  expect(node()).toMatchObject({ role: 'candidate', term: 1, votedFor: 'n1' });
  console.log(tell());
});

it('votes once in a term', () => {
  const { node, say } = lab();
  const request: Message = { type: 'request-vote', term: 5, lastLogIndex: 0, lastLogTerm: 0 };
  expect(say('n2', request)).toEqual([{ type: 'vote', term: 5, granted: true }]);
  expect(say('n3', request)).toEqual([{ type: 'vote', term: 5, granted: false }]);
  expect(node()).toMatchObject({ role: 'follower', term: 5, votedFor: 'n2' });
});

it('leads with two votes of three', () => {
  const { node, wait, say } = lab();
  wait(300);
  say('n3', { type: 'vote', term: node().term, granted: true });
  expect(node()).toMatchObject({ role: 'leader', leader: 'n1' });
});

it('remembers its vote through a crash', () => {
  const { node, say, crash } = lab();
  say('n2', { type: 'request-vote', term: 5, lastLogIndex: 0, lastLogTerm: 0 });
  crash();
  expect(node()).toMatchObject({ role: 'follower', term: 5, votedFor: 'n2' });
});

it('elects a leader in a whole cluster, another while that one is cut off, and never two in one term', () => {
  const cluster: Cluster<RaftNode> = {
    create: (env) => new RaftNode(env),
    observe: ({ role, term }) => ({ role, term }),
  };
  const run = simulate(cluster, {
    seed: 1, // any whole number: another seed, another run
    nodes: nodeNames(5),
    until: 5_000,
    faults: [{ kind: 'partition', side: ['n1', 'n2'], at: 1_000, for: 1_000 }],
  });
  expect(electionSafety(run)).toBe(undefined);
  expect(leadershipAfterHealing(1_000)(run)).toBe(undefined);
});
