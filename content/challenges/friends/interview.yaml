# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design the friends feature of a social network.

questions:
  direction:
    ask: Is a friendship mutual, or more like following someone?
    answer: It is mutual. Each user is in the other’s list, and either of them can end it.
    requirement: A friendship appears in both users’ lists, and either user can end it.
    why: One fact must be found from both ends. That is easy on one server, and the main difficulty on several.
  queries:
    ask: Which queries do we serve, and how often?
    answer: 'Only one: list a user’s friends, 400 times per second. In each second, about 12 friendships start and 6 end.'
    requirement: There are 400 reads of a friend list and 18 changes per second.
    why: Reads outnumber writes by more than 20 to 1, which tells you which of them must be cheap. No query goes beyond one hop.
  degree:
    ask: How many friends can a user have?
    answer: Up to 1,200, and a list must have them all.
    requirement: A user has up to 1,200 friends, and a list returns all of them.
    why: The longest list decides whether one response can hold it, and whether popular users need special treatment.
  freshness:
    ask: Should a new friend show up immediately?
    answer: Within 2 s is fine. The same goes for a friend who was removed.
    requirement: A list is at most 2 s out of date.
    why: This limits how long any copy of a list may be used.
  half-done:
    ask: What may the two users see after a request has failed?
    answer: The change may or may not have happened. But 5 s later, their lists must agree, even if nobody tries again.
    requirement: Both lists agree within 5 s, even after a failed request.
    why: A crash could otherwise leave Tom in Maria’s list permanently, while she is missing from his.

  graph-database:
    ask: Is a graph database the right choice here?
    answer: You tell me. What would you ask of it?
    why: Data that forms a graph does not always need a graph database. The queries decide, so ask about those.
  separation:
    ask: How many hops apart are two users on average?
    answer: Four or five, I would guess.
    why: The number matters only for path searches, and you have not been asked for one. Establish the features before you size them.
  confirmation:
    ask: Does the other user have to accept a friend request?
    answer: Another service handles the invitations. It calls you once both users have agreed.
    why: That step is over before your service is called. It adds no state to the friendships that you store.
  same-name:
    ask: Do we identify users by name or by a numeric ID?
    answer: By ID. The app gets the names from the profile service.
    why: You can assume that accounts have unique IDs, without spending a question on it.
  rows:
    ask: Is a friendship one row or two?
    answer: That is what I hope to learn from you.
    why: This is the central decision of the data model. The interviewer can tell you how a friendship behaves, but will not design its table.
  facebook:
    ask: How does Facebook store its social graph?
    answer: There is a paper about it, but let us design ours.
    why: Even a full answer would describe a system with other queries and a far higher load.

whiteboard:
  correct:
    ask: Maria adds Tom as a friend, and at the same moment Ana adds Maria. Each friendship must appear in both users’ lists, and either user can end it. Traffic is light, so one database server is enough. How do you store a friendship?
    change: I have drawn a service and a database.
    approaches:
      one-row:
        say: I keep one row per friendship, with the smaller ID first, and index the second column. A list takes two queries, one for each column, and merges the results.
        tradeOff: There is one copy of each friendship, so the two users cannot disagree. In return, a list takes two queries, and a write has to update the index.
        from: index-on-other-end
        parts: { db: { shards: 1 } }
        handlers: &smaller-id-first
          - &put-sorted
            replace: put({ user, other })
            with: 'put({ user: Math.min(user, other), other: Math.max(user, other) })'
          - &delete-sorted
            replace: delete({ user, other })
            with: 'delete({ user: Math.min(user, other), other: Math.max(user, other) })'
          - &one-delete { replace: 'await tx.friends.delete({ user: other, other: user });', with: '' }
      two-rows:
        say: I store a friendship twice, as one row for each direction. A change writes or deletes both rows, so a list is a range query on the primary key.
        tradeOff: A list is one query, and needs no secondary index. But there are twice as many rows, and every change has to keep two copies equal.
        parts: { db: { shards: 1 } }
      caller-first:
        say: I keep one row per friendship, keyed by the caller and then the friend, so a change is one upsert or delete of that key. A list queries both columns, the second by an index.
        tradeOff: Both users see the friendship, but its key depends on who started it. When the other user ends it, the delete names a row that does not exist, and the friendship remains.
        fails: launch
        rule: right-list
        from: index-on-other-end
        parts: { db: { shards: 1 } }
        handlers: [*one-delete]
      array-per-user:
        say: I keep one row per user, with an array of friends. A change gets both rows with strongly consistent reads, edits the arrays, and saves them in one batch.
        tradeOff: A strongly consistent read locks nothing. Two requests can read the same array of Maria’s friends, and the second write then erases the friend that the first one added.
        fails: launch
        rule: right-list
        from: two-rows
        parts:
          db:
            shards: 1
            tables:
              lists: { columns: { user: number, friends: json }, partitionKey: [user] }
        handlers:
          - replace: export default {
            with: |-
              const read = async (user, db) => (await db.lists.get({ user }, { consistency: 'strong' }))?.friends ?? [];
              async function edit(user, other, areFriends, db) {
                const edited = async (id, friend) => {
                  const rest = (await read(id, db)).filter((each) => each !== friend);
                  return { user: id, friends: areFriends ? [...rest, friend] : rest };
                };
                await db.lists.put([await edited(user, other), await edited(other, user)]);
              }
              export default {
                befriend: ({ user, other }, { db }) => edit(user, other, true, db),
                unfriend: ({ user, other }, { db }) => edit(user, other, false, db),
                friends: ({ user }, { db }) => read(user, db),
              };
              const unused = {

  scale:
    ask: Now 2,000 equally active users read 400 lists and make 18 changes per second. A list may be 2 s out of date. A query takes 15 ms of CPU on each server that it reaches, a database server has at most 2 cores, and an index covers the rows of its own server. You have $1,800 a month. How do you spread the load?
    approaches:
      two-rows:
        say: I store a row for each direction, and shard by the first ID. That doubles the data, and most changes cost more because they write to two different shards.
        tradeOff: All of a user’s friends are on one shard, so a list is one query, and more shards add capacity. The extra cost falls on the writes, which are fewer than one request in twenty.
      index-on-other-end:
        say: I keep one row per friendship, and shard by the smaller ID, so a change touches one shard. An index on the larger ID finds the rest of a list.
        tradeOff: The rows in which a user has the larger ID can be on any shard, so every list asks them all. Each shard gets at least 400 queries per second, which need 6 cores, however many shards you add.
        fails: normal
        parts: { db: { shards: 6 } }
        handlers: *smaller-id-first
      cached-index:
        say: I shard one row per friendship by the smaller ID, and index the larger. The service keeps each list in memory for 2 s, which shields the database.
        tradeOff: A user reads their list once in 5 s on average, so most reads miss the cache. Each miss asks every shard through the index, and that still overloads them all.
        fails: normal
        from: cached-lists
        parts:
          db:
            shards: 6
            tables:
              friends:
                columns: &pair { user: number, other: number }
                partitionKey: [user]
                sortKey: [other]
                indexes: [{ columns: [other] }]
        handlers:
          - *put-sorted
          - *delete-sorted
          - *one-delete
          - { replace: 'await tx.friends.put({ user: other, other: user });', with: '' }
          - replace: const friends = rows.map((row) => row.other);
            with: |-
              const reversed = await db.friends.query({ other: user });
              const friends = [...rows.map((row) => row.other), ...reversed.map((row) => row.user)];
      sharded-by-pair:
        say: I store a row for each direction, and index the first ID. I shard by a hash of both IDs, so a popular user cannot make one shard hot.
        tradeOff: The rows are spread evenly, but one user’s friends are spread too. Every list has to ask every shard, so more shards add no capacity for reads.
        fails: normal
        from: two-rows
        parts:
          db:
            tables:
              friends: { columns: *pair, partitionKey: [user, other], indexes: [{ columns: [user] }] }

  every-fault:
    ask: Maria and Tom are on different shards. Any call can fail or be delayed, your server can crash after any write, and the app does not always try again. Maria may even add Tom just as he removes her. Their lists must agree 5 s later, and the later of two successive changes must win. How do you make a change?
    approaches:
      two-rows:
        say: I change both rows in one transaction across the two shards, and accept a commit of two rounds. If it fails, I return the error and do nothing more about it.
        tradeOff: A crash leaves both rows or neither, and two changes that overlap have the same winner at both ends. You need a database with transactions across shards, and a commit costs twice as much.
      derived-lists:
        say: One row decides, and commits with an outbox entry on its shard. A queue tells a worker which pair has changed, and the worker copies that row’s state into both lists.
        tradeOff: No commit writes to two shards, and a repeated or late message is harmless, because the worker reads the current state. It takes a queue and a job that scans the outbox, and the lists briefly disagree.
      ordered-writes:
        say: I write the two rows in turn, always starting with that of the smaller ID. Both writes are idempotent, and I answer when both are acknowledged.
        tradeOff: This is a dual write. A crash between the two writes leaves the friendship in one list for good, unless the app retries. Two changes that overlap can also each win at one end.
        fails: every-fault
        rule: mutual
        from: two-rows
        handlers:
          - replace: export default {
            with: |-
              async function change({ user, other }, write) {
                const [low, high] = [Math.min(user, other), Math.max(user, other)];
                await write({ user: low, other: high });
                await write({ user: high, other: low });
              }
              const transactional = {
          - replace: '} satisfies Handlers;'
            with: |-
              };
              export default {
                befriend: (pair, { db }) => change(pair, (row) => db.friends.put(row)),
                unfriend: (pair, { db }) => change(pair, (row) => db.friends.delete(row)),
                friends: transactional.friends,
              };
      messages-in-order:
        say: One row decides, and an outbox entry commits in the same transaction. A queue carries each “add” or “remove” to a worker, which applies it to both lists.
        tradeOff: The outbox loses no change, but the queue does not keep them in order. If a message is applied after a newer one for the same pair, it undoes the later change in the lists.
        fails: every-fault
        rule: right-list
