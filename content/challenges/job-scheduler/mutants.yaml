dispatcher:
  drop guard on isExtended in renew: The guard only saves a read.
  limit db.runs.query to 20 in runOf: A one-off job has one run.
  do not await db.runs.update in endLease: The next tick finds the expired lease again.
  swallow db.runs.update in endLease: The next tick finds the expired lease again.
  swallow db.runs.update in claim: The run is still waiting or its lease will expire, so it is announced again.
  swallow db.runs.query in queue: The next tick repeats the query.
  limit db.runs.query to 20 in queue: Ended leases leave the range, so the next tick gets the next 20.
  do not await Promise.all of endLease in queue: The next tick announces these runs.
  swallow endLease in queue: The next tick finds the expired lease again.
  swallow db.runs.query in queue (2): The next tick repeats the query.
  halve limit of db.runs.query in queue: Claimed runs leave the range, so the next tick gets the rest.
  drop guard on ready.length in queue: An empty notification does nothing.
  do not await workers.notify in queue: A run is announced at every tick until it is claimed.
  swallow workers.notify in queue: A run is announced at every tick until it is claimed.
timers:
  drop guard on isExtended in renew: The guard only saves a read.
  swallow db.jobs.update in claim: A refused claim sets a timer too, which announces the job again.
  limit db.jobs.query to 20 in queue: A batch has at most 20 messages.
  drop guard on jobs.length in queue: An empty notification does nothing.
