every-fault:
  title: Every fault at every call
  about: In the test cases, two users want one name, a user asks twice, and a name is claimed again a year later.
  explore: { pauseMs: 500 }
  why: Other requests can run between any two calls. Let the database check and write in one step.
