import { expect, it } from 'vitest';
import { challengeWithHandlers } from './challenge-fixture.ts';
import { handlerTypes } from './handler-types.ts';
import type { Parts } from './schema.ts';

const challenge = challengeWithHandlers();
const typesOf = (parts: Parts): string => handlerTypes(challenge, parts).replaceAll(/\s+/g, ' ');
const calling = (...ids: string[]): Parts[string] => ({ calls: ids.map((to) => ({ to })) });

it('gives each operation the context of the service that it reaches', () => {
  const types = typesOf({
    users: { calls: [{ to: 'balancer', only: ['view'] }] },
    balancer: calling('api', 'balancer'),
    api: calling('cache', 'objects'),
  });
  expect(types).toContain('{ view: ApiContext; edit: NotConnectedToAService; }');
  expect(types).toContain(
    'ApiContext extends lab.ResponseControl { cache: lab.Cache; objects: lab.ObjectStore; }',
  );
});

it('asks for a handler for each queue, which has no response to control', () => {
  const types = typesOf({ api: calling('queue'), queue: calling('cache') });
  expect(types).toContain('queue(messages: lab.Stored[], context: QueueContext)');
  expect(types).toContain('interface QueueContext { cache: lab.Cache; }');
  expect(types).not.toContain('api(messages');
});

it('types the rows and the key of a table', () => {
  const posts = {
    columns: { user: 'string', at: 'number', title: 'string?', tags: 'json' },
    partitionKey: ['user'],
    sortKey: ['at'],
  };
  expect(typesOf({ api: calling('db'), db: { tables: { posts } } })).toContain(
    "posts: lab.Table<{ user: string; at: number; title: string | null; tags: lab.Stored }, 'user' | 'at'>",
  );
});
