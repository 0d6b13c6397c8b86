every-fault:
  title: Every fault at every call
  about: In the test cases, batches mix intact and damaged lines, two sales of one product overlap, and a sale is sent again after a week or after a thousand others.
  explore: { pauseMs: 500 }
  why: A worker that returns tells the queue that its messages are done. Skip a message only if no retry could ever succeed.
