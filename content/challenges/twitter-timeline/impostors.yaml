own-post-through-queue:
  belief: Authors can get their own posts from the workers, like any follower.
  scenario: launch
  rule: own-posts
  from: cached-ids
  handlers:
    - replace: await cache.prepend(`timeline:${author}`, id, listLength);
      with: ''
    - replace: followers.map(({ user }) => `timeline:${user}`)
      with: '[{ user: author }, ...followers].map(({ user }) => `timeline:${user}`)'

read-then-write:
  belief: A worker can read a timeline, add a post and write it back.
  scenario: launch
  rule: complete
  from: cached-ids
  handlers:
    - replace: else await cache.prepend(keys, id, listLength);
      with: else for (const key of keys) await cache.set(key, [id, ...((await cache.get(key)) ?? [])]);

fan-out-on-read:
  belief: With enough shards, every timeline can be computed when it is read.
  scenario: normal
  from: timeline-table
  parts:
    api: { calls: [{ to: db }] }
    queue: null
    db: { shards: 9 }

global-partition:
  belief: If all posts are in one partition, a timeline is a single query, and replicas can share the reads.
  scenario: normal
  from: timeline-table
  parts:
    api: { calls: [{ to: db }] }
    queue: null
    db:
      replicas: 2
      primaryReads: true
      tables:
        following: { columns: { user: string, author: string }, partitionKey: [user], sortKey: [author] }
        posts:
          columns: { feed: string, id: number, author: string, text: string }
          partitionKey: [feed]
          sortKey: [id]

push-for-everyone:
  belief: A cache is fast enough to take every post to every follower.
  scenario: celebrities
  rule: complete
  from: cached-ids
  parts:
    cache: { nodes: 8 }
    db: { shards: 3 }
  handlers:
    - replace: const maxFanOut = 500;
      with: const maxFanOut = 5_000;

merge-without-deduplication:
  belief: A post is either pushed or pulled, never both.
  scenario: celebrities
  rule: in-order
  from: timeline-table
  handlers:
    - replace: '[...byId.values()]'
      with: '[...pushed, ...pulled]'

retry-skips-fan-out:
  belief: If the post is already stored, the first attempt has done everything.
  scenario: crashes
  rule: complete
  from: timeline-table
  handlers:
    - replace: await db.posts.put(post);
      with: if (!(await db.posts.insert(post))) return;

one-server-memory:
  belief: One server sees every write, so it can answer timelines from its memory.
  scenario: restarts
  from: timeline-table
  parts:
    users: { calls: [{ to: api }] }
    balancer: null
    api: { instances: 1, calls: [{ to: db }] }
    queue: null

two-server-memory:
  belief: A second instance makes a server that answers from its memory highly available.
  scenario: launch
  rule: own-posts
  from: timeline-table
  parts:
    api: { calls: [{ to: db }] }
    queue: null

rebuild-only-on-miss:
  belief: A timeline that is in the cache is complete.
  scenario: restarts
  rule: complete
  from: cached-ids
  handlers:
    - replace: list.some((entry) => Array.isArray(entry))
      with: list.length > 0

first-thousand-follows:
  belief: Nobody follows more than a thousand accounts, so a limit of 1,000 returns them all.
  scenario: every-fault
  rule: complete
  from: cached-ids
  handlers:
    - replace: db.following.query({ user });
      with: 'db.following.query({ user }, { limit: 1_000 });'
    - replace: else await cache.prepend(keys, id, listLength);
      with: 'else await cache.prepend(keys, id, { ...listLength, ifPresent: true });'

return-in-batch:
  belief: A worker is done when it meets a post that needs no copies.
  scenario: every-fault
  rule: complete
  from: timeline-table
  parts: { queue: { batch: 10 } }
  handlers:
    - { replace: 'author })) continue;', with: 'author })) return;' }

gap-at-the-threshold:
  belief: An account has either more or fewer than 400 followers.
  scenario: every-fault
  rule: complete
  from: timeline-table
  handlers:
    - { replace: 'maxFanOut = 500', with: 'maxFanOut = 400' }
    - { replace: 'else await', with: 'else if (followers.length < maxFanOut) await' }

ids-in-32-bits:
  belief: A post’s ID fits in 32 bits.
  scenario: every-fault
  from: cached-ids
  handlers:
    - { replace: 'new Set(lists.flat())', with: 'new Set(Uint32Array.from(lists.flat()))' }
