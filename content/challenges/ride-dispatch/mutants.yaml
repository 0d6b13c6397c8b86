unique-indexes:
  swallow cache.sortedRange in driversNear: After a failure, the offer may go to a driver in another cell.
  swallow db.rides.query in dispatch: The query only saves writes that the unique index would reject.
  limit db.rides.query to 20 in dispatch: The query only saves writes that the unique index would reject.
  swallow db.rides.update in dispatch: No offer is sent, and the sweeper continues the search.
  return for continue in dispatch: The sweeper continues the search.
  swallow phones.offer in dispatch: An offer that is lost expires like one that is ignored.
  drop guard on state in resume: Releasing a ride that is still searching changes nothing.
  do not await context.db.rides.update in resume: The next offer is conditional on the release, and the sweeper repeats both.
  swallow context.db.rides.update in resume: The next offer is conditional on the release, and the sweeper repeats both.
  do not await dispatch in resume: The ride stays overdue until it has an offer.
  swallow dispatch in resume: The ride stays overdue until it has an offer.
  do not await cache.set in report: The next report replaces a lost one.
  swallow cache.set in report: The next report replaces a lost one.
  do not await cache.sortedAdd in report: The next report replaces a lost one.
  swallow cache.sortedAdd in report: The next report replaces a lost one.
  halve max of cache.sortedAdd in report: A cell has far fewer than 250 online drivers.
  do not await dispatch in request: The ride is stored, so the sweeper finds it.
  swallow dispatch in request: The ride is stored, so the sweeper finds it.
  swallow context.db.rides.query in queue: The next tick repeats the query.
  do not await Promise.allSettled of resume in queue: Every write is conditional, so two ticks may overlap.
  swallow resume in queue: '`allSettled` ignores the error anyway.'
  drop option ttlMs from cache.set in report: The time in the cell’s set decides who is online, and the cache evicts old keys.
driver-leases:
  drop column rider from tx.rides.query in dispatch: The ID of a ride is unique among all riders.
  swallow db.transaction in dispatch: No offer is sent, and a later tick continues the search.
  limit tx.rides.query to 20 in dispatch: The query names one ride.
  drop guard on row in dispatch: The transaction then throws before it writes, which `allSettled` ignores.
  do not await phones.offer in dispatch: An offer that is lost expires like one that is ignored.
  swallow phones.offer in dispatch: An offer that is lost expires like one that is ignored.
  do not await cache.prepend in report: The next report replaces a lost one.
  swallow cache.prepend in report: The next report replaces a lost one.
  halve max of cache.prepend in report: A cell gets far fewer than 250 reports a second.
  limit tx.rides.query to 20 in request: A rider has at most one active ride.
  swallow context.db.rides.query in queue: The next tick repeats the query.
  do not await Promise.allSettled of dispatch in queue: Each offer is a transaction, so two ticks may overlap.
  swallow dispatch in queue: '`allSettled` ignores the error anyway.'
