launch:
  title: Launch day
  about: Light traffic, in which several posts often arrive at the same moment, some from the same author.
  load: 0.1
  seconds: 10
  objective: { p99Ms: 1000 }
  why: Follow the post through the trace. If its author cannot see it, check whether the timeline waits for a worker, a replica or a cache. If it has vanished, look for two requests that read and rewrote the same list.

celebrities:
  title: Celebrities at the final
  about: Six ordinary accounts become famous, and reach about 1,500 followers each. During a final, they send about 30 posts per second between them, on top of 40 % of the normal traffic.
  load: 0.4
  seconds: 4
  objective: { p99Ms: 1000 }
  why: Copying these posts to every follower takes about 45,000 writes per second. If you skip the copies, readers must fetch the posts themselves. If a post appears twice, it may have been copied before its author became famous.

crashes:
  title: Handlers crash halfway
  about: Under light traffic, some handlers of services and workers crash between two calls. Clients retry with the same input, and queues deliver their messages again.
  load: 0.3
  seconds: 6
  faults:
    - { does: err, kind: service, share: 0.2, atMs: 0, forMs: 6000 }
    - { does: err, kind: queue, share: 0.15, atMs: 0, forMs: 6000 }
  objective: { p99Ms: 1500, errors: 0.05 }
  # There are only about five follows, and one of them can crash on every attempt.
  operations: { follow: { errors: 0.35 } }
  why: A handler may run again after doing any part of its work. The second run must finish the rest, and must not show a post twice.

restarts:
  title: Caches and services restart
  about: Under light traffic, every cache and every service restarts, and loses what it had in memory. Then one server fails and stays down.
  load: 0.3
  seconds: 4
  faults:
    - { does: die, kind: cache, atMs: 1000, forMs: 50, detectMs: 0 }
    - { does: die, kind: service, atMs: 2000, forMs: 20, detectMs: 0 }
    - { does: die, kind: service, role: hottest, atMs: 2500, forMs: 60000, detectMs: 100 }
  objective: { p99Ms: 1500, errors: 0.05 }
  why: One server stayed down, so a service needs a second instance behind a load balancer. If timelines are in a cache, they must be rebuilt from the database. A list that a new post has created after the restart exists, but it lacks all the older posts.

every-fault:
  title: Every fault at every call
  about: The test cases have cold and warm timelines, users who keep reading, repeated requests, posts that arrive out of order or are over a year old, a burst of posts, similar and unusual names, very large IDs, accounts with any number of followers, dozens of celebrities, and a user who follows over a thousand accounts.
  explore: { pauseMs: 500 }
  why: Acknowledge a post or a message only when its work is done or stored. A failed read is not an empty list, and a query with a `limit` may not have returned everything.
