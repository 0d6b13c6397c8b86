import { expect, it } from 'vitest';
import { isolate, down } from './faults';
import { clusterTest, put } from './harness';

it(
  'replaces the value that the client has read, through any replica',
  clusterTest('If every write added a sibling, the value would grow with every update.', (newCluster) => {
    const cluster = newCluster();
    for (const [i, node] of ['n3', 'n3', 'n1', 'n2', 'n1'].entries()) {
      cluster.put(node, `v${i}`, cluster.get('n2'));
      cluster.expectEverywhere([`v${i}`]);
    }
  }),
);

it(
  'returns the writes from both sides of a partition until a write has seen both',
  clusterTest(
    'Both writes were acknowledged, and neither client saw the other’s. Only the application can merge them.',
    (newCluster) => {
      const cluster = newCluster({ r: 3, w: 1 });
      cluster.put('n2', 'pen');
      const pen = cluster.get('n2');
      cluster.during(isolate('n1'), () => {
        cluster.put('n1', 'book', pen);
        cluster.put('n3', 'lamp', pen);
      });
      const both = cluster.get('n2');
      expect(both.values).toEqual(['book', 'lamp']);
      cluster.put('n2', 'book and lamp', both);
      cluster.expectEverywhere(['book and lamp']);
    },
  ),
);

it(
  'keeps two concurrent writes through one coordinator',
  clusterTest(
    'The coordinator has seen the first write, but the second client has not. Without dots, the second write looks newer.',
    (newCluster) => {
      const cluster = newCluster();
      cluster.put('n1', 'pen');
      const pen = cluster.get('n1');
      cluster.askAll('n1', [put('book', pen), put('lamp', pen)]);
      cluster.wait(10);
      cluster.expectEverywhere(['book', 'lamp']);
    },
  ),
);

it(
  'replaces one sibling and keeps the other',
  clusterTest(
    'When two clients alternate, each replaces only what it has read, so there are always exactly two siblings.',
    (newCluster) => {
      const cluster = newCluster();
      const reads = [cluster.get('n1'), cluster.get('n1')];
      for (let i = 0; i < 5; i++) {
        cluster.put('n1', `v${i}`, reads[i]);
        reads.push(cluster.get('n2'));
        expect(reads.at(-1)?.values).toEqual(i === 0 ? ['v0'] : [`v${i - 1}`, `v${i}`]);
      }
    },
  ),
);

it(
  'replaces nothing without a context, not even an equal value',
  clusterTest('A client that has read nothing has not agreed to overwrite anything.', (newCluster) => {
    const cluster = newCluster();
    cluster.put('n1', 'pen');
    const first = cluster.get('n1');
    cluster.put('n1', 'pen');
    cluster.put('n2', 'pen');
    cluster.delete('n3');
    expect(cluster.get('n3').values).toEqual(['pen', 'pen', 'pen']);
    cluster.put('n3', 'book', first);
    cluster.expectEverywhere(['book', 'pen', 'pen']);
  }),
);

it(
  'replaces a value that the coordinator has not received yet',
  clusterTest(
    'The client read through one replica and writes through another. Only its context says what it has seen.',
    (newCluster) => {
      for (const values of [['book'], []]) {
        const cluster = newCluster();
        const pen = cluster.during(down('n3'), () => {
          cluster.put('n1', 'pen');
          return cluster.get('n1');
        });
        if (values.length > 0) cluster.put('n3', 'book', pen);
        else cluster.delete('n3', pen);
        cluster.expectEverywhere(values);
      }
    },
  ),
);

it(
  'does not return a value that one of the replicas has replaced',
  clusterTest('A stale value is not a sibling, however many writes its replica has missed.', (newCluster) => {
    for (const reader of ['n1', 'n3']) {
      const cluster = newCluster({ r: 2, w: 1, size: 4, n: 4 });
      cluster.put('n1', 'pen');
      cluster.during(down('n1', 'n2'), () => {
        cluster.put('n4', 'book', cluster.get('n4'));
        cluster.put('n3', 'lamp', cluster.get('n3'));
      });
      cluster.begin(down('n2', 'n4'));
      expect(cluster.get(reader).values).toEqual(['lamp']);
    }
  }),
);

it(
  'keeps 25 concurrent writes',
  clusterTest('Every sibling is an acknowledged write. A limit on their number loses some.', (newCluster) => {
    const cluster = newCluster();
    const values = Array.from({ length: 25 }, (_, i) => `v${i}`);
    for (const value of values) cluster.put('n1', value);
    expect(cluster.get('n2').values, 'the values read').toEqual(values.toSorted());
  }),
);
