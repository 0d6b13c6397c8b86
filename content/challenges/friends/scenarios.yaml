launch:
  title: Launch day
  about: Light traffic. Some users add each other, or gain two friends, at the same moment. As in every test, services restart before and after it.
  load: 0.05
  seconds: 15
  objective: { p99Ms: 1000 }
  why: Either user can read or end a friendship, so check that your handlers find it from both ends. A service forgets its variables when it restarts, so only a store keeps a friendship.

every-fault:
  title: Every fault at every call
  about: In the test cases, users make changes at the same time, repeat them and undo them. A list is read throughout a change, 200 friendships start together, IDs are similar or very large, a friendship lasts for years, and a user with 1,200 friends replaces some.
  explore: { pauseMs: 500 }
  why: A crash or another request can come between two writes, even between the rows of one `put`. If a friendship is stored twice, change both copies in one `db.transaction`. Await it, and let its error fail the request.
