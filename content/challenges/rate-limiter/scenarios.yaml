bursts:
  title: Bursts
  about: Light traffic. Some accounts stay just within their limit, and one sends 25 requests at once, every second. An attacker tries several passwords at once. The services restart at the end.
  load: 0.02
  seconds: 5
  objective: { p99Ms: 2000 }
  operations: { check-login: { p99Ms: 2000 } }
  why: Other checks run between a read and the next write, so count with one atomic call, such as `increment`. A variable belongs to one instance, and is lost when that instance restarts.

server-dies:
  title: A server dies
  about: One instance of each service crashes for good. The limits stay the same.
  load: 0.1
  seconds: 5
  faults: [{ does: die, kind: service, role: hottest, atMs: 300, forMs: 60000, detectMs: 300 }]
  objective: { recoverMs: 1500 }
  why: If checks keep failing, give a load balancer a second instance to send them to. If an account got too much or too little, check that all instances share its counter.

cache-restarts:
  title: The cache restarts
  about: Every cache loses its entries while an attacker is guessing a password.
  load: 0.1
  seconds: 4
  faults: [{ does: die, kind: cache, atMs: 1500, forMs: 20 }]
  objective: { recoverMs: 1000 }
  why: A lost counter looks the same as one that was never used. If the attacker got more attempts, keep that counter in a store that survives a restart.

cache-unreachable:
  title: The cache stops responding
  about: No cache responds for 3 s, while one account floods the API. Checks must still be answered quickly.
  load: 0.2
  seconds: 4
  faults: [{ does: vanish, kind: cache, atMs: 500, forMs: 3000, detectMs: 60000 }]
  why: If checks were slow, shorten the timeout of the connection to the cache. If they failed, catch the error. Allowing everything lets the flood through, and rejecting everything takes the API down, so count in each instance’s memory until the cache is back.

cache-stays-down:
  title: The cache stays down
  about: Every call to a cache fails for 20 s. Two accounts flood the API, and others stay within their limit. Some have similar or unusual names.
  load: 0.02
  seconds: 20
  faults: [{ does: err, kind: cache, atMs: 0, forMs: 20000 }]
  why: A fallback is a rate limiter too, so its counts must start again each second. However long the outage was, return to the shared counters within 6 s.

every-fault:
  title: Every fault at every call
  about: In the test cases, accounts stay just within their limit or exceed it for a long time, checks race for a user’s first and last attempts, users log in for hours and around the end of a window, and names are similar or unusual. A login check may fail during a fault.
  explore: { pauseMs: 500 }
  why: Allow a login attempt only after it has been counted durably, and keep the count for the whole hour. A check of an API request needs an answer even if its store fails.
