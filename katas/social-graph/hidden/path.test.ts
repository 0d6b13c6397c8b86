import { expect, it } from 'vitest';
import { property, story, type Story } from 'lockstep/kit';
import {
  expectShortest,
  friendships,
  graphOf,
  hopsBetween,
  levelsFrom,
  longChain,
  openGraph,
  readerOf,
  users,
  type Graph,
} from './graphs';
import { shortestPath } from './social-graph';

function search(s: Story, graph: Graph, from: string, to: string): void {
  const { read, friendsOf } = readerOf(graph);
  const [find] = s.spy('shortestPath', (a: string, b: string) => shortestPath(a, b, friendsOf));
  expectShortest(find(from, to), graph, from, to);
  const tooFar = levelsFrom(graph, from)
    .slice(hopsBetween(graph, from, to) + 1)
    .flat();
  expect(
    tooFar.filter((user) => read.has(user)),
    `lists read of users beyond ${to}`,
  ).toEqual([]);
}

it(
  'follows a chain of friends',
  story('The profile page shows every person between you and its owner.', (s) => {
    search(s, openGraph(s, ['ann-bob-cy']), 'ann', 'cy');
    search(s, openGraph(s, [longChain]), 'u1', 'u14');
  }),
);

it(
  'takes the shorter of two routes',
  story('A depth-first search finds a path, but in a real network it can have thousands of hops.', (s) => {
    search(s, openGraph(s, ['ann-bob-cy-dee-zoe', 'ann-eve-zoe', 'ann-finn-gus-hal-zoe']), 'ann', 'zoe');
  }),
);

it(
  'visits a mutual friend only once',
  story(
    'Friends share many friends. Queuing a user once per mutual friend multiplies the work at every level.',
    (s) => {
      search(s, openGraph(s, ['ann-bob-dee', 'ann-cy-dee', 'bob-cy', 'dee-eve-zoe']), 'ann', 'zoe');
    },
  ),
);

it(
  'returns null without a path, and one user for no hops',
  story('People open the profiles of strangers, and their own.', (s) => {
    const graph = openGraph(s, ['ann-bob-cy-ann', 'yan-zoe']);
    search(s, graph, 'ann', 'zoe');
    search(s, graph, 'ann', 'ann');
  }),
);

it(
  'stops when it reaches the target',
  story('A search that continues reads the whole network to find a direct friend.', (s) => {
    search(s, openGraph(s, ['ann-bob-cy-dee-eve']), 'ann', 'bob');
  }),
);

it(
  'finds a shortest path in any graph',
  property(
    {
      why: 'A path that is too long looks just as plausible as a correct one.',
      seed: 1,
      runs: 40,
      of: friendships,
    },
    (chains, s) => {
      const graph = openGraph(s, chains);
      for (const to of users) search(s, graph, 'u10', to);
    },
  ),
);

it(
  'finds a path through one of 3,000 friends',
  story('A search that gives up after many users reports that two connected people are strangers.', (s) => {
    s.say('// ann has the friends f0 to f2999, and f1500 knows bob');
    const chains = Array.from({ length: 3_000 }, (_, i) => `ann-f${i}`);
    search(s, graphOf([...chains, 'f1500-bob']), 'ann', 'bob');
  }),
);
