every-fault:
  title: Every fault at every call
  about: In the test cases, a seat is cancelled and booked again, a cancellation is repeated at once or a year later, and two passengers want one seat.
  explore: { pauseMs: 500 }
  why: A call that has timed out can still arrive, long after the checks before it. The write must carry its own condition.
