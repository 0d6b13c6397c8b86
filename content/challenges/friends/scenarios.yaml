launch:
  title: Launch day
  about: Light traffic. Some users add each other, or gain two friends, at the same moment. As in every test, services restart before and after it.
  load: 0.05
  seconds: 15
  objective: { p99Ms: 1000 }
  why: Either user can read or end a friendship, so check that your handlers find it from both ends. A service forgets its variables when it restarts, so only a store keeps a friendship.

every-fault:
  title: Every fault at every call
  about: In the test cases, two users change their friendship at the same time, a list is read during a change, a friendship lasts for years, and a user has over a thousand friends.
  explore: { pauseMs: 500 }
  why: A crash or another request can come between two writes, even between the rows of one `put`. If a friendship is stored twice, change both copies in one `db.transaction`. Await it, and let its error fail the request.
