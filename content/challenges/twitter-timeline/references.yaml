timeline-table:
  title: A timeline table with copies of the posts
  about: Workers copy each ordinary post into one row per follower. A reader merges those rows with their own posts and those of the celebrities that they follow.
  parts:
    users: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, cores: 2, calls: [{ to: db }, { to: queue }] }
    queue: { workers: 6, tries: 10, calls: [{ to: db }] }
    db:
      shards: 3
      cores: 4
      tables:
        posts:
          { columns: { author: string, id: number, text: string }, partitionKey: [author], sortKey: [id] }
        following:
          &following { columns: { user: string, author: string }, partitionKey: [user], sortKey: [author] }
        followers:
          &followers { columns: { author: string, user: string }, partitionKey: [author], sortKey: [user] }
        celebrities:
          &celebrities { columns: { list: string, author: string }, partitionKey: [list], sortKey: [author] }
        timelines:
          columns: { user: string, id: number, author: string, text: string }
          partitionKey: [user]
          sortKey: [id]

cached-ids:
  title: Lists of post IDs in a cache
  about: Each post is stored once. Workers add its ID to a cached list for each follower, and a reader fetches the posts by ID. A lost list is rebuilt from the database.
  parts:
    users: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, cores: 2, calls: [{ to: db }, { to: cache }, { to: queue }] }
    queue: { workers: 8, tries: 10, calls: [{ to: db }, { to: cache }] }
    cache: { nodes: 4 }
    db:
      shards: 3
      cores: 4
      tables:
        posts: { columns: { id: number, author: string, text: string }, partitionKey: [id] }
        authorPosts: { columns: { author: string, id: number }, partitionKey: [author], sortKey: [id] }
        following: *following
        followers: *followers
        celebrities: *celebrities

small-timeline-table:
  title: The timeline table on fewer machines
  about: Two shards and two workers carry this traffic, with little headroom.
  from: timeline-table
  tight: true
  parts:
    queue: { workers: 2 }
    db: { shards: 2 }
