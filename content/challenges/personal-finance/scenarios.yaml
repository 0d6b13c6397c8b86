overlap:
  title: Imports overlap
  about: A few impatient users sync an account twice, sync both accounts at once, and change categories during an import.
  load: 0.05
  seconds: 10
  objective: { p99Ms: 3000, errors: 0.02 }
  why: Follow the calls in the trace. Statements repeat transactions, an older statement can arrive after a newer one, and other requests run between a read and the write that depends on it.

bank-outage:
  title: The bank has an outage
  about: The bank becomes very slow, and then fails every call for up to 4 s. Users must still be able to sync and to see their totals.
  load: 0.2
  seconds: 8
  faults:
    - { does: slow, kind: external, times: 8, atMs: 200, forMs: 1500 }
    - { does: err, kind: external, share: 1, atMs: 1700, forMs: 4000 }
  objective: { queuedMs: 15000 }
  why: The bank was slow, and then down for 4 s. If an import is missing, check that the handler lets the bank's error fail the message, and that the queue's attempts and retry delay outlast the outage.

crashes:
  title: Workers crash
  about: For a few seconds, workers and services crash between two calls. The services also restart once, and every cache loses its entries. The queues keep their messages.
  load: 0.2
  seconds: 5
  faults:
    - { does: err, kind: queue, share: 0.3, atMs: 200, forMs: 3000 }
    - { does: err, kind: service, share: 0.1, atMs: 200, forMs: 3000 }
    - { does: die, kind: service, atMs: 3500, forMs: 30 }
    - { does: die, kind: cache, atMs: 3500, forMs: 30 }
  objective: { queuedMs: 15000, errors: 0.05, p99Ms: 3000 }
  why: A crashed handler runs again from its first line. If its first run left a mark that makes the second one skip work, that work is lost. Work that a service continues after its response is lost in a restart.

every-fault:
  title: Every fault at every call
  about: In the test cases, syncs, reads and changes of category race with each other or follow in quick succession. There are identical purchases, similar IDs, mixed batches, a history of 14 months, a month with 210 purchases, daily syncs, a new month, a new year, and three years of empty statements.
  explore: { pauseMs: 1200 }
  why: A statement, a write or a cached total can arrive after a newer one. Let a failed import fail its message, and check that every key and every `limit` fits more than one year of data.
