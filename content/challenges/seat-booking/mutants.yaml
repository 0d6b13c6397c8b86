seat-rows:
  skip db.pending.delete in finish: Finishing a checkout again breaks no invariant. The job gets slower with each sale, but no scenario lasts long enough to show that.
  do not await db.pending.delete in finish: If the row stays, the recovery job finishes the checkout again, which changes nothing.
  swallow db.pending.delete in finish: If the row stays, the recovery job finishes the checkout again, which changes nothing.
  limit tx.seats.query to 20 in hold: An order has at most four seats.
  limit tx.seats.query to 20 in checkout: An order has at most four seats.
  swallow context.db.pending.query in queue: The job runs again a second later.
  limit context.db.pending.query to 20 in queue: Finished rows are deleted, so the next run of the job gets the next 20.
  do not await Promise.allSettled of finish in queue: A row stays in `pending` until its checkout is finished, so the next run tries again.
section-row:
  swallow db.sections.get in read: The next line throws if there is no row, so the request still fails.
  drop option consistency from db.sections.get in read: This design has no replicas, so every read goes to the primary.
  drop guard on row in read: Every section that a fan asks for exists.
  drop guard on db.sections.update in claim: The loop reads the row again, and finds that the order has its seats.
  swallow db.sections.update in claim: The loop reads the row again, and repeats the write if it had no effect.
  do not await cache.set in seatMap: A map that is not cached is read from the database next time.
  swallow cache.set in seatMap: A map that is not cached is read from the database next time.
  drop guard on input.seats.some in checkout: The guard only avoids a charge that `buy` would refund.
  join input.event and input.section without a separator in seatMap: A section’s name starts at the last `A`, so no two keys are equal.
  put for db.sections.insert in addSection: A section is added once, before any fan arrives.
