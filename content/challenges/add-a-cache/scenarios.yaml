every-fault:
  title: Every fault at every call
  about: In the test cases, reads and changes overlap, a price is new or 0, and entries are evicted from the cache.
  explore: { pauseMs: 500 }
  why: A value can be out of date by the time it reaches the cache. The cache must be able to tell that a change has happened since the value was read.
