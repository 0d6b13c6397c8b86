marks-late:
  stage: path
  test: visits a mutual friend only once
  belief: A user counts as visited once their level is complete.
  edits:
    social-graph.ts:
      - find: if (side.parents.has(friend)) continue;
        put: if (side.parents.has(friend) && !next.includes(friend)) continue;

depth-first:
  stage: path
  test: takes the shorter of two routes
  belief: A stack works as well as a queue.
  edits:
    social-graph.ts:
      - find: while (side.frontier.length > 0 && !side.parents.has(to)) expand(side, friendsOf);
        put: |-
          const stack = [from];
          while (stack.length > 0 && !side.parents.has(to)) {
            side.frontier = stack.splice(-1);
            expand(side, friendsOf);
            stack.push(...side.frontier);
          }

never-stops-early:
  stage: path
  test: stops when it reaches the target
  belief: The search must finish before a path can be trusted.
  edits:
    social-graph.ts:
      - find: ' && !side.parents.has(to)) expand'
        put: ) expand

one-sided:
  stage: both-ends
  test: reads a small part of a large network
  belief: Only the result matters.
  edits:
    social-graph.ts:
      - find: |-
          if (path || side.frontier.length === 0) return path;
          expand(side, friendsOf);
        put: |-
          if (path || side.frontier.length === 0) return path;
          expand(start, friendsOf);

first-meeting:
  stage: both-ends
  test: does not settle for a longer path where the sides touch first
  belief: The sides can take turns user by user, and stop at their first meeting.
  edits:
    social-graph.ts:
      - find: |-
          if (path || side.frontier.length === 0) return path;
          expand(side, friendsOf);
        put: |-
          if (path || side.frontier.length === 0) return path;
          for (const each of [start, end]) {
            const one = { parents: each.parents, frontier: each.frontier.splice(0, 1) };
            expand(one, friendsOf);
            each.frontier.push(...one.frontier);
            const met = join({ ...start, frontier: one.frontier.filter((user) => start.parents.has(user)) }, end);
            if (met) return met;
          }

takes-turns:
  stage: both-ends
  test: approaches a celebrity from the other end
  belief: Both sides should search to the same depth.
  edits:
    social-graph.ts:
      - find: 'const smaller = (a: Side, b: Side): Side => (a.frontier.length <= b.frontier.length ? a : b);'
        put: |-
          const depth = (side: Side): number => (side.frontier.length > 0 ? pathTo(side.frontier[0], side.parents).length : 0);
          const smaller = (a: Side, b: Side): Side => (depth(a) <= depth(b) ? a : b);

counts-users-seen:
  stage: both-ends
  test: compares the frontiers, not the numbers of users seen
  belief: The side that has seen fewer users is the cheaper one to expand.
  edits:
    social-graph.ts:
      - find: a.frontier.length <= b.frontier.length
        put: a.parents.size <= b.parents.size

middle-twice:
  stage: both-ends
  test: joins the two halves into one path
  belief: The two halves can simply be concatenated.
  edits:
    social-graph.ts:
      - find: .reverse().slice(1)
        put: .reverse()

request-per-user:
  stage: shards
  test: sends one request per shard and level, in parallel
  belief: Parallel requests make batching unnecessary.
  edits:
    social-graph.ts:
      - find: '[...batches].map(([shard, batch]) => cluster.fetchFriends(shard, batch))'
        put: users.map((user) => cluster.fetchFriends(cluster.shardOf(user), [user]))

part-of-a-level:
  stage: shards
  test: sends one request per shard and level, in parallel
  belief: A large frontier can be expanded a page at a time.
  edits:
    social-graph.ts:
      - find: expand(side, await fetchLists(side.frontier, cluster));
        put: |-
          const rest = side.frontier.splice(64);
          expand(side, await fetchLists(side.frontier, cluster));
          side.frontier.unshift(...rest);

shard-by-shard:
  stage: shards
  test: sends one request per shard and level, in parallel
  belief: An await in a loop sends the requests in parallel.
  edits:
    social-graph.ts:
      - find: => cluster.fetchFriends(shard, batch))
        put: => () => cluster.fetchFriends(shard, batch))
      - find: const responses = await Promise.all(requests);
        put: |-
          const responses: ReadonlyMap<string, readonly string[]>[] = [];
          for (const send of requests) responses.push(await send());

one-sided-batches:
  stage: shards
  test: still searches from both ends, smaller side first
  belief: With batching, the number of lists no longer matters.
  edits:
    social-graph.ts:
      - find: expand(side, await fetchLists(side.frontier, cluster));
        put: expand(start, await fetchLists(start.frontier, cluster));

partial-results:
  stage: shards
  test: rejects when a shard is down
  belief: A partial result is better than an error.
  edits:
    social-graph.ts:
      - find: const responses = await Promise.all(requests);
        put: const responses = await Promise.all(requests.map((request) => request.catch(() => new Map<string, string[]>())));

seen-as-text:
  stage: path
  test: finds a shortest path in any graph
  belief: A user has been seen if the name occurs in the text of all names seen so far.
  edits:
    social-graph.ts:
      - find: 'if (side.parents.has(friend)) continue;'
        put: 'if ([...side.parents.keys()].join().includes(friend)) continue;'

ten-hops:
  stage: shards
  test: finds a path across shards, asking only those that it needs
  belief: Any two users are at most ten hops apart.
  edits:
    social-graph.ts:
      - find: 'expand(side, await fetchLists'
        put: |-
          if (pathTo(start.frontier[0] ?? from, start.parents).length + pathTo(end.frontier[0] ?? to, end.parents).length > 11) return null;
          expand(side, await fetchLists

visits-1000-users:
  stage: path
  test: finds a path through one of 3,000 friends
  belief: A search that has seen 1,000 users will find nothing.
  edits:
    social-graph.ts:
      - find: if (side.parents.has(friend))
        put: if (side.parents.has(friend) || side.parents.size > 1_000)
