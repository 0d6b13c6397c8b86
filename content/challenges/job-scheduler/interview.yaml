# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a service that runs jobs for other teams.

questions:
  volume:
    ask: How many jobs are there, and how are they spread over time?
    answer: About 60 new ones per second, each with one due time, which may be years ahead. Half are due at a round time, together with many others. Most stored jobs have finished or are not due yet.
    requirement: There are 60 new jobs per second. They become due in bursts, among many stored jobs that are not due.
    why: The average hides the bursts. And the cost of finding the few due jobs must not grow with all the others.
  punctuality:
    ask: Is it acceptable for a job to start late?
    answer: By up to 3 s, or 10 s more if something in your system fails. It must never start early.
    requirement: A job never starts early, and normally starts within 3 s of being due.
    why: A tolerance of minutes, of seconds or of milliseconds leads to three different ways of finding due jobs.
  workers:
    ask: Can I rely on a worker to finish what it starts?
    answer: No, workers crash and freeze. In our scaled-down model, a worker that is silent for 2 s loses its job to another. If it wakes up after being replaced, refuse its result.
    requirement: A job has one worker at a time, and a worker that has been replaced cannot complete it.
    why: You cannot tell a dead worker from a slow one, so two workers can both believe that a job is theirs.
  attempts:
    ask: Should we keep trying a job that never succeeds?
    answer: No. Each job comes with a maximum number of attempts. After the last, it is dead, and stays so.
    requirement: A job has a maximum number of attempts, and a job that has ended never runs again.
    why: Without a limit, one job that crashes its worker goes on to crash all the others.
  control:
    ask: What can users do after submitting a job?
    answer: They can cancel it until a worker takes it, and ask for its status, even long after it has ended. If you say that it is cancelled, it must not run.
    requirement: Users can cancel a waiting job, and read a job’s status long after it has ended.
    why: A cancellation can race with the start of the job. You also cannot simply forget a job that has finished.

  polling:
    ask: How often do we poll the database for due jobs?
    answer: Who says that we poll? That is up to you.
    why: The interval is a setting of a design that does not exist yet. It follows from how late a job may start.
  date-format:
    ask: Do due times arrive as ISO dates or as Unix timestamps?
    answer: Pick either, as long as it is unambiguous.
    why: Converting a timestamp takes one line, and affects no component.
  leap-seconds:
    ask: Does the scheduler have to allow for leap seconds?
    answer: Leave that to the operating system’s clock.
    why: This rare case can shift a job by a second. Ask how punctual ordinary jobs must be.
  coordinator:
    ask: Does ZooKeeper or etcd elect the scheduler’s leader?
    answer: First convince me that you need a leader.
    why: This assumes an architecture, and then asks for a choice between two products that would do the same job in it.
  job-names:
    ask: Are the IDs of jobs numbers, UUIDs or names?
    answer: Teams use whatever text they like.
    why: The scheduler only compares IDs, so their style has no effect on it.
  threads:
    ask: Should it use a thread pool or an event loop?
    answer: Either can do the job.
    why: That is a detail of one process. It says nothing about what users need from the scheduler.

whiteboard:
  correct:
    ask: Two workers hear at the same moment that the payroll is due. A job takes up to 6 s, and its worker may crash, or freeze and wake up later. After 2 s of silence, another worker may take over, and after 5 s one must have. Only the current worker’s result may count. How does a worker get a job and keep it?
    change: I supply a service, a database, and a dispatcher that runs twice a second. It puts a job whose lease has expired back to waiting, and tells the workers what is due.
    approaches:
      lease-and-token:
        from: index-on-status
        say: A conditional write takes a waiting job, with a renewable lease of 2 s and the next attempt number. Renewals and results carry that number, so I can refuse old ones.
        tradeOff: Only one claim can succeed, and the attempt number is a fencing token that shuts out a replaced worker. Every renewal costs a write, and the job’s own code may still run twice.
        parts: &small { db: { shards: 2 } }
      no-fencing:
        from: index-on-status
        say: A conditional write takes a waiting job, with a renewable lease of 2 s. I refuse a late worker’s result if the job has gone back to waiting.
        tradeOff: Once a second worker has claimed the job, it is running again. Nothing tells the two workers apart, so the first can wake up and renew or complete the second one’s attempt.
        fails: unreliable-workers
        rule: fencing
        parts: *small
        handlers:
          - { replace: 'attempt: token, status: { in', with: 'status: { in' }
          - { replace: "attempt: token, status: 'running'", with: "status: 'running'" }
          - { replace: 'run.attempt === token && ', with: '' }
      check-then-claim:
        from: index-on-status
        say: A claim reads the job from the primary and, if it is waiting, writes a renewable lease of 2 s. Each attempt has a fencing token, which its result must carry.
        tradeOff: The read locks nothing, so two claims can both find the job waiting. Both write a lease and get the same token, which therefore cannot separate them.
        fails: unreliable-workers
        rule: exclusive-lease
        parts: *small
        handlers:
          - { replace: 'const { due, attempt } =', with: 'const { due, attempt, status } =' }
          - replace: 'await db.runs.update({ job, due }, lease, { if: claimable })'
            with: "status === 'waiting' && due <= Date.now() && (await db.runs.update({ job, due }, lease))"
      long-lease:
        from: index-on-status
        say: A conditional write takes a waiting job and issues a fencing token. The lease lasts 7 s and is never extended, since no job takes that long.
        tradeOff: A healthy worker keeps its job, but so does one that crashes at once. Its job waits for the whole 7 s. Renewals are what allows a short lease for a long job.
        fails: unreliable-workers
        rule: on-time
        parts: *small
        handlers:
          - { replace: 2_000;, with: 7_000; }
          - {
              replace: 'await db.runs.update({ job, due }, { leaseUntil }, { if: extendable })',
              with: 'false',
            }

  scale:
    ask: There are now 60 new jobs per second. The table also holds 1,000 finished jobs and 1,500 that are due in the coming days, and a query takes 10 ms for each row that it examines. A job must start within 3 s of its due time or of the end of a lease, and you have $1,400 a month. How do you find the jobs that need a worker?
    approaches:
      dispatcher:
        say: I shard by job, so each poll goes to every shard, twice a second. One index is on status and due time, and another on status and the end of the lease.
        tradeOff: Each query examines only the jobs that need attention, and finds them however overdue they are. You pay for two indexes in the writes, and for queries on every shard at every tick.
      timers:
        say: I drop the polling and the indexes. Each due time and each lease gets a delayed message, and its consumer checks whether the job still needs a worker.
        tradeOff: The database is only read by key. But a row and its message are two separate writes, and nothing finds a job whose message is missing.
      index-on-status:
        say: I shard by job, and an index on the status keeps finished jobs out of a poll. Twice a second, it picks the waiting jobs and the leases whose time has come.
        tradeOff: A job that is due next week is waiting too. Every poll examines all 1,500 of those, which is 15 s of work for the database.
        fails: normal
      index-on-time:
        from: dispatcher
        say: I shard by job, and index the due time and the end of the lease. Twice a second, range queries read up to the present, which leaves out all future jobs.
        tradeOff: The times of finished jobs are in the past too. Both queries examine all 1,000 of them at every poll, and that number only grows.
        fails: normal
        parts:
          db:
            shards: 4
            tables:
              jobs: { columns: { job: string, maxAttempts: number }, partitionKey: [job] }
              runs:
                columns:
                  {
                    job: string,
                    due: number,
                    status: string,
                    notBefore: number,
                    attempt: number,
                    leaseUntil: number?,
                    result: string?,
                  }
                partitionKey: [job]
                sortKey: [due]
                indexes: [{ columns: [notBefore] }, { columns: [leaseUntil] }]

  survive:
    ask: For 3 s, your processes crash between one call and the next, and a quarter of the notifications to the workers fail. Users and workers repeat a request until it is answered. A job may now start 10 s later than usual, but it must start. How do you make sure that the workers hear of it?
    approaches:
      announce-until-claimed:
        from: dispatcher
        say: The dispatcher records nothing about its notifications. Each poll announces whatever is due and waiting, even if the previous poll announced it too.
        tradeOff: The next poll makes up for any crash or failed notification. A job may be announced several times, and each duplicate costs a refused claim.
      notify-then-mark:
        from: dispatcher
        say: The dispatcher notifies the workers, and then, in a separate step, marks those jobs as sent, so that later polls skip them. An expired lease clears the mark.
        tradeOff: A crash between the two steps only repeats a notification. The mark costs a write for each job, and it relies on a worker to claim every job that was announced.
        handlers:
          - &claim-by-due {
              replace: 'attempt, notBefore: { lte: Date.now() }',
              with: 'attempt, due: { lte: Date.now() }',
            }
          - &clear-the-mark { replace: '{ status }, {', with: '{ status, notBefore: due }, {' }
          - replace: 'ready.map(({ job }) => job) });'
            with: |-
              ready.map(({ job }) => job) });
              await Promise.all(ready.map(({ job, due, attempt }) =>
                db.runs.update({ job, due }, { notBefore: 2 * due }, { if: { status: 'waiting', attempt } })));
      mark-then-notify:
        from: dispatcher
        say: The dispatcher marks each job as sent with a conditional write, and then notifies the workers. The next poll runs even after a crash. An expired lease clears the mark.
        tradeOff: After a crash or a failed notification, the job is marked although no worker has heard of it. Later polls skip it, and it has no lease that could expire.
        fails: crashes
        rule: on-time
        handlers:
          - *claim-by-due
          - *clear-the-mark
          - replace: 'if (ready.length > 0) await workers.notify({ jobs: ready.map(({ job }) => job) });'
            with: |-
              await Promise.all(ready.map(async ({ job, due, attempt }) => {
                const unsent = { status: 'waiting', attempt, notBefore: due };
                if (await db.runs.update({ job, due }, { notBefore: 2 * due }, { if: unsent }))
                  await workers.notify({ jobs: [job] });
              }));
      timer-only-once:
        say: I replace the polling with delayed messages, which the queue retries. A request publishes one if it has inserted a new job, to avoid duplicates.
        tradeOff: The insert and the message are not atomic. After a crash between them, the repeated request finds the row and publishes nothing, so no worker ever hears of the job.
        fails: crashes
        rule: on-time

  every-fault:
    ask: The dispatcher’s query finds a lease that has expired. Its worker is alive, though, and may renew at any moment. If you accept that renewal, the job is that worker’s for another 2 s. Any call to the database can be held up for a second. How does the dispatcher put the job back to waiting?
    approaches:
      still-expired:
        from: dispatcher
        say: It writes at once, without reading the row again. The write requires that the job is running, with the same token and a lease that ends in the past.
        tradeOff: The database checks the lease and changes the status in one step, so either the renewal or the dispatcher wins. A worker whose renewal comes second loses its attempt, although it is alive.
      expired-stays-expired:
        say: It uses a compare-and-set on the status and the fencing token, so the write does nothing if the job has finished or gone to another worker.
        tradeOff: A renewal changes neither the status nor the token. If it arrives between the query and the write, the dispatcher ends a lease that you have just extended.
        fails: every-fault
        rule: exclusive-lease
      read-again:
        from: expired-stays-expired
        say: It reads the row again from the primary, and stops if the lease has been renewed. Otherwise it writes, on condition of the same status and token.
        tradeOff: The second read narrows the gap, but does not close it. While the write is held up, a renewal is accepted, and the write then ends that lease.
        fails: every-fault
        rule: exclusive-lease
        handlers:
          - replace: const stillExpired =
            with: |-
              const current = await db.runs.get({ job, due }, { consistency: 'strong' });
              if (current.leaseUntil >= Date.now()) return;
              const stillExpired =
      grace-period:
        from: expired-stays-expired
        say: Its query takes only leases that ended over 500 ms ago, which gives a late renewal time to arrive. The write requires the same status and token.
        tradeOff: A grace period moves the race to a later moment. A renewal can still arrive between the query and the write, and every takeover now starts 500 ms later.
        fails: every-fault
        rule: exclusive-lease
        handlers:
          - { replace: 'leaseUntil: { lt: Date.now() }', with: 'leaseUntil: { lt: Date.now() - 500 }' }
