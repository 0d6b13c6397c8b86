import { expect, it } from 'vitest';
import {
  allOf,
  electionSafety,
  leadershipAfterHealing,
  nodeNames,
  simulate,
  startWorld,
  story,
  tellTrace,
} from 'lockstep/kit';
import type { Ballot, RunCheck, Cluster, Trace, World } from 'lockstep/kit';
import { allKeep, seeded } from './all-keep';
import { observe } from './lab';
import { RaftNode } from './raft-node';

const cluster: Cluster<RaftNode> = { create: (env) => new RaftNode(env), observe, storage: 'buffered' };

it(
  'elects one leader in 3 s, in clusters of 1 to 7, and keeps it as long as nothing goes wrong',
  allKeep({
    why: 'Every election is a pause for the clients. A healthy cluster needs one, and then none for months.',
    within: cluster,
    schedules: seeded(14, (seed) => ({ nodes: nodeNames(1 + (seed % 7)), until: 8_000 })),
    check: allOf(electionSafety, leadershipAfterHealing(3_000)),
  }),
);

it(
  'elects a leader though messages take so long that votes are often split',
  allKeep({
    why: 'A split vote is no disaster if the candidates do not meet again in the next election.',
    within: { ...cluster, network: { latency: { low: 20, high: 30 } } },
    schedules: seeded(12, (seed) => ({ nodes: nodeNames(4 + (seed % 4)), until: 6_000 })),
    check: allOf(electionSafety, leadershipAfterHealing(5_000)),
  }),
);

/** Fails if one of these nodes ever leads. */
const neverLeads =
  (nodes: readonly string[]): RunCheck =>
  ({ history }) => {
    const change = history.find(
      ({ node, state }) => nodes.includes(node) && (state as Ballot | undefined)?.role === 'leader',
    );
    if (!change) return undefined;
    const { at, node } = change;
    const expected = 'no leader without a majority';
    return {
      rule: 'no quorum',
      at,
      message: `${node} leads a minority`,
      expected,
      received: `${node} leads`,
    };
  };

const divided: [size: number, side: string[], minority: string[]][] = [
  [4, ['n1', 'n2'], nodeNames(4)],
  [5, ['n1', 'n2'], ['n1', 'n2']],
  [3, ['n2', 'n3'], ['n1']],
];
for (const [size, side, minority] of divided) {
  it(
    `elects nobody among ${minority.join(', ')} when ${side.join(' and ')} are cut off from the rest of ${size}`,
    allKeep({
      why: 'Both sides of a cut see the same: silence. If less than a majority could elect, both would.',
      within: cluster,
      schedules: seeded(5, () => ({
        nodes: nodeNames(size),
        until: 4_000,
        faults: [{ kind: 'partition', side, at: 0 }],
      })),
      check: neverLeads(minority),
    }),
  );
}

const leadersIn = (world: World<RaftNode>, nodes: readonly string[]): string[] =>
  nodes.filter((id) => world.node(id)?.role === 'leader');

/** A cluster that has run for 2 s and has a leader. */
const ledCluster = (size: number, seed: number) => {
  const nodes = nodeNames(size);
  const world = startWorld(cluster, { seed, nodes, until: 0 });
  world.advance(2_000);
  return { world, nodes, leader: leadersIn(world, nodes)[0] ?? 'nobody' };
};

/** Runs a test's body on clusters of 3, 4, 5 and 7. One that fails lives through the same again, to be told. */
const onClusters = (why: string, body: (led: ReturnType<typeof ledCluster>) => void, seeds = [1, 2, 3]) =>
  story(why, (s) => {
    for (const size of [3, 4, 5, 7]) {
      for (const seed of seeds) {
        const led = ledCluster(size, seed);
        try {
          expect(led.nodes, 'the nodes, one of which leads after 2 s').toContain(led.leader);
          body(led);
        } catch (error) {
          const { schedule, failure } = led.world.run();
          const { trace } = simulate(cluster, schedule, { trace: true });
          for (const line of tellTrace(trace as Trace)) s.say(line);
          throw failure?.error ?? error;
        }
      }
    }
  });

/** The one of these nodes that leads; each of them must know it. */
const onlyLeader = (world: World<RaftNode>, nodes: readonly string[]): string => {
  const leaders = leadersIn(world, nodes);
  expect(leaders.length, `leaders among ${nodes.join(', ')}, ${world.now()} ms after the start`).toBe(1);
  const [leader = ''] = leaders;
  for (const node of nodes)
    expect(world.node(node)?.leader, `whom ${node} takes for the leader`).toBe(leader);
  return leader;
};

it(
  'elects another leader soon after the first one is gone, in a higher term, and all that are left follow it',
  onClusters(
    'This is what it is all for: a machine dies at night, and nobody has to get up.',
    ({ world, nodes, leader }) => {
      const { term } = world.node(leader) as RaftNode;
      world.inject({ kind: 'crash', node: leader, at: 2_001 });
      world.advance(4_000);
      const left = nodes.filter((node) => node !== leader);
      const next = onlyLeader(world, left);
      const newTerm = world.node(next)?.term ?? 0;
      expect(newTerm, 'the new term').toBeGreaterThan(term);
      for (const node of left) expect(world.node(node)?.term, `the term of ${node}`).toBe(newTerm);
    },
  ),
);

it(
  'has one leader again soon after its leader was cut off for a while',
  onClusters(
    'The old leader leads on, alone, and does not know. When the cable is back in, it must give way.',
    ({ world, nodes, leader }) => {
      world.inject({ kind: 'partition', side: [leader], at: 2_001, for: 1_000 });
      world.advance(4_500);
      onlyLeader(world, nodes);
    },
  ),
);

/** How many messages of which kind go from whom to whom in the time to come, if nothing goes wrong. */
const sentIn = (world: World<RaftNode>, ms: number): ReadonlyMap<string, number> => {
  const { schedule } = world.run();
  const { trace } = simulate(cluster, { ...schedule, until: schedule.until + ms }, { trace: true });
  const sent = new Map<string, number>();
  for (const event of (trace as Trace).events) {
    if (event.kind !== 'send' || event.at <= schedule.until) continue;
    const { type } = event.message as { type: string };
    const line = `${event.node} to ${event.to}: ${type}`;
    sent.set(line, (sent.get(line) ?? 0) + 1);
  }
  return sent;
};

it(
  'sends, in 5 s of peace, one heartbeat to each follower every 50 ms, and one answer to each of them',
  onClusters(
    'With a hundred groups on a machine, every message that is not needed is sent a hundred times.',
    ({ world, nodes, leader }) => {
      const sent = sentIn(world, 5_000);
      const followers = nodes.filter((node) => node !== leader);
      const expected = followers.flatMap((node) => [
        `${leader} to ${node}: append`,
        `${node} to ${leader}: append-reply`,
      ]);
      expect([...sent.keys()].sort(), 'who sent what to whom').toEqual(expected.sort());
      for (const [line, count] of sent) {
        expect(count, `messages from ${line}`).toBeGreaterThanOrEqual(99);
        expect(count, `messages from ${line}`).toBeLessThanOrEqual(101);
      }
    },
    [1],
  ),
);
