import { beforeAll, expect, it } from 'vitest';
import { readLessons } from '../../../loaders/lessons/lesson-files.ts';
import { readSearchRecords } from '../../../loaders/search-records.ts';
import { createSearcher, type Searcher } from './searcher.ts';

const records = await readSearchRecords();
let searchIndex: Searcher;
beforeAll(async () => {
  searchIndex = await createSearcher(records);
});

/** Realistic queries, and the page that must rank first. */
it.each([
  ['consistent hashing', '/lessons/partitioning/consistent-hashing/'],
  ['consistant hashing', '/lessons/partitioning/consistent-hashing/'],
  ['redis vs memcached', '/lessons/caching/redis-and-memcached/'],
  ['memcahced', '/lessons/caching/redis-and-memcached/'],
  ['N+1', '/lessons/networks/rpc-and-rest/'],
  ['n+1 calls', '/lessons/networks/rpc-and-rest/'],
  ['lru', '/lessons/caching/lru/'],
  ['least recently used', '/lessons/caching/lru/'],
  ['cache aside', '/lessons/caching/update-strategies/'],
  ['write-through cache', '/lessons/caching/update-strategies/'],
  ['cache invalidation', '/lessons/caching/invalidation/'],
  ['thundering herd', '/lessons/caching/invalidation/'],
  ['bloom filter', '/lessons/caching/sketches/'],
  ['etag', '/lessons/caching/http-caching/'],
  ['cdn', '/lessons/front/cdn/'],
  ['load balancer', '/lessons/front/load-balancing/'],
  ['l4 vs l7 load balancing', '/lessons/front/layers-4-and-7/'],
  ['what is dns', '/lessons/front/dns/'],
  ['reverse proxy', '/lessons/front/reverse-proxy/'],
  ['raft', '/lessons/consensus/raft-election/'],
  ['leader election', '/lessons/consensus/raft-election/'],
  ['paxos', '/lessons/consensus/paxos/'],
  ['vector clock', '/lessons/consensus/clocks/'],
  ['lamport', '/lessons/consensus/clocks/'],
  ['byzantine generals', '/lessons/consensus/two-generals/'],
  ['cap theorem', '/lessons/consistency/cap/'],
  ['eventual consistency', '/lessons/consistency/what-a-read-returns/'],
  ['linearizability', '/lessons/consistency/what-a-read-returns/'],
  ['2pc', '/lessons/consistency/two-phase-commit/'],
  ['two phase commit', '/lessons/consistency/two-phase-commit/'],
  ['saga pattern', '/lessons/consistency/sagas/'],
  ['isolation levels', '/lessons/consistency/isolation/'],
  ['acid', '/lessons/consistency/all-or-nothing/'],
  ['b-tree', '/lessons/data/storage-engines/'],
  ['lsm tree', '/lessons/data/storage-engines/'],
  ['normalisation', '/lessons/data/normalisation/'],
  ['sharding', '/lessons/partitioning/range-or-hash/'],
  ['quorum', '/lessons/partitioning/quorums/'],
  ['read your writes', '/lessons/partitioning/replication-lag/'],
  ['kafka', '/lessons/messaging/kafka/'],
  ['rabitmq', '/lessons/messaging/rabbitmq/'],
  ['exactly once', '/lessons/messaging/at-least-once/'],
  ['websocket', '/lessons/networks/push/'],
  ['grpc vs rest', '/lessons/networks/rpc-and-rest/'],
  ['circuit breaker', '/lessons/reliability/storms/'],
  ['little’s law', '/lessons/performance/queues/'],
  ['p99', '/lessons/thinking/percentiles/'],
  ['DAU', '/lessons/thinking/envelope/'],
  ['QPS', '/lessons/thinking/envelope/'],
  ['microservices', '/lessons/scalability/microservices/'],
  ['kubernetes', '/lessons/operations/kubernetes/'],
  ['canary deployment', '/lessons/operations/deployment-strategies/'],
  ['CI/CD', '/lessons/operations/deployment/'],
  ['vector search', '/lessons/dataflow/vector-search/'],
  ['jwt', '/lessons/security/tokens/'],
  ['sql injection', '/lessons/security/injection-xss-csrf/'],
  ['design a url shortener', '/lessons/designs/url-shortener/'],
  ['news feed', '/lessons/designs/news-feed/'],
  ['design Twitter', '/lessons/designs/news-feed/'],
  ['YouTube', '/lessons/designs/video/'],
  ['autocomplete', '/lessons/designs/autocomplete/'],
])('%s leads to %s', (query, url) => {
  expect(searchIndex.find(query)[0]?.url.split('#')[0]).toBe(url);
});

it('ranks a keyword above a heading and repeated mentions', async () => {
  const searcher = await createSearcher([
    { url: '/a/#b', kind: 'Lesson', name: 'Graphs', section: 'Twitter', text: 'Twitter, and Twitter again' },
    { url: '/feed/', kind: 'Lesson', name: 'Feeds', keywords: 'Twitter', text: 'Posts and followers' },
  ]);
  expect(searcher.find('twitter').map(({ url }) => url)).toEqual(['/feed/', '/a/#b']);
});

it('indexes the keywords and the subtitle of every lesson', async () => {
  for (const { id, data } of await readLessons()) {
    const { keywords } = records.find(({ url }) => url === `/lessons/${id}/`) ?? {};
    for (const name of [...data.keywords, data.subtitle ?? '']) expect(keywords, id).toContain(name);
  }
});
