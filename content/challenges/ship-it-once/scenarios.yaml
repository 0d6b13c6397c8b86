every-fault:
  title: Every fault at every call
  about: In the test cases, an order is placed again at once or a month later, and two customers order the same item.
  explore: { pauseMs: 500 }
  why: A row in your database cannot tell you what the warehouse has done. Make every step safe to repeat, and let a retry repeat them all.
