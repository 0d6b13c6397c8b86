one-direction:
  belief: A friendship belongs to the user who started it.
  scenario: launch
  rule: right-list
  from: two-rows
  handlers:
    - { replace: 'await tx.friends.put({ user: other, other: user });', with: '' }

half-removed:
  belief: Ending a friendship removes a row of the user who ends it.
  scenario: launch
  rule: right-list
  from: two-rows
  handlers:
    - { replace: 'await tx.friends.delete({ user: other, other: user });', with: '' }

index-on-other-end:
  belief: An index on the second user makes one row cheap to read from both ends.
  scenario: normal
  from: two-rows
  parts:
    db:
      shards: 14
      tables:
        friends:
          columns: { user: number, other: number }
          partitionKey: [user]
          sortKey: [other]
          indexes: [{ columns: [other] }]
  handlers:
    - { replace: 'await tx.friends.put({ user: other, other: user });', with: '' }
    - replace: return rows.map((row) => row.other);
      with: |-
        const reversed = await db.friends.query({ other: user });
        return [...new Set([...rows.map((row) => row.other), ...reversed.map((row) => row.user)])];

one-put:
  belief: One call that writes two rows is atomic.
  scenario: every-fault
  rule: mutual
  from: two-rows
  handlers:
    - replace: 'async befriend({ user, other }, { db }) {'
      with: |-
        async befriend({ user, other }, { db }) {
          return db.friends.put([{ user, other }, { user: other, other: user }]);

two-deletes:
  belief: If the second delete fails, the client’s retry will finish the job.
  scenario: every-fault
  rule: mutual
  from: two-rows
  handlers:
    - { replace: 'tx.friends.delete({ user, other })', with: 'db.friends.delete({ user, other })' }
    - { replace: 'tx.friends.delete({ user: other', with: 'db.friends.delete({ user: other' }

first-thousand:
  belief: Nobody has more than a thousand friends.
  scenario: every-fault
  rule: right-list
  from: two-rows
  handlers:
    - { replace: 'query({ user })', with: 'query({ user }, { limit: 1_000 })' }

messages-in-order:
  belief: A queue delivers changes in order, so a worker can apply what each message says.
  scenario: every-fault
  from: derived-lists
  handlers:
    - { replace: 'queue.publish(change)', with: 'queue.publish({ ...change, areFriends })' }
    - { replace: 'highId, id } of', with: 'highId, id, areFriends } of' }
    - { replace: 'other: highId }', with: 'other: highId, areFriends }' }
    - { replace: 'other: lowId }', with: 'other: lowId, areFriends }' }
    - { replace: 'updateList({ user, other }', with: 'updateList({ user, other, areFriends }' }
    - { replace: 'if (friendship)', with: 'if (areFriends ?? friendship)' }

batched-reads:
  belief: If a service collects many lists into one query, a single shard can serve them all.
  scenario: normal
  from: two-rows
  parts:
    db: { shards: 1, replicas: 2, primaryReads: true }
  handlers:
    - replace: export default {
      with: |-
        let batch;
        async function readBatch(db) {
          await new Promise((resolve) => setTimeout(resolve, 25));
          const { users } = batch;
          batch = undefined;
          return db.friends.query({ user: { in: users } });
        }
        export default {
    - replace: const rows = await db.friends.query({ user });
      with: |-
        batch ??= { users: [], rows: readBatch(db) };
        batch.users.push(user);
        const rows = (await batch.rows).filter((row) => row.user === user);

renewed-ttl:
  belief: A short TTL repairs a failed invalidation, even if every read renews it.
  scenario: every-fault
  rule: right-list
  from: two-rows
  parts:
    api: { calls: [{ to: db }, { to: cache }] }
    cache: {}
  handlers:
    - { replace: 'export default {', with: 'const uncached = {' }
    - replace: '} satisfies Handlers;'
      with: |-
        };
        const invalidating = (change) => async (pair, context) => {
          await change(pair, context);
          await Promise.allSettled([pair.user, pair.other].map((id) => context.cache.delete(`${id}`)));
        };
        export default {
          befriend: invalidating(uncached.befriend),
          unfriend: invalidating(uncached.unfriend),
          async friends({ user }, context) {
            const cached = await context.cache.get(`${user}`);
            const list = cached ?? (await uncached.friends({ user }, context));
            await context.cache.set(`${user}`, list, { ttlMs: 1_000, ...(cached && { ifEquals: cached }) });
            return list;
          },
        };

tombstones-within-limit:
  belief: A user has at most 1,200 friends, and so at most 1,200 rows, although former friends keep theirs.
  scenario: every-fault
  rule: right-list
  from: two-rows
  parts:
    db:
      tables:
        friends:
          columns: { user: number, other: number, ended: boolean? }
          partitionKey: [user]
          sortKey: [other]
  handlers:
    - { replace: 'delete({ user, other })', with: 'put({ user, other, ended: true })' }
    - { replace: 'delete({ user: other,', with: 'put({ ended: true, user: other,' }
    - { replace: 'query({ user })', with: 'query({ user }, { limit: 1_200 })' }
    - { replace: rows.map, with: 'rows.filter((row) => !row.ended).map' }

ids-in-32-bits:
  belief: A user’s ID fits in 32 bits.
  scenario: every-fault
  rule: right-list
  from: derived-lists
  handlers:
    - { replace: 'friends.sort((a, b) => a - b)', with: '[...Uint32Array.from(friends).sort()]' }

outbox-after-the-change:
  belief: A change that never reaches the outbox is missing from both lists, so they still agree.
  scenario: every-fault
  rule: mutual
  from: derived-lists
  handlers:
    - replace: "db.transaction(async (tx) => {\n    if (areFriends)"
      with: "Promise.resolve(db).then(async (tx) => {\n    if (areFriends)"
