quiet-day:
  title: A day without a campaign
  about: Callers repeat their requests, sometimes at the same moment, and users opt out between two notifications. The services restart at the end.
  load: 0.7
  seconds: 5
  why: A notification is identified by its user and its key together, both in your tables and in the provider’s idempotency key. An opt-out applies to one topic of one user.

provider-outage:
  title: The provider is down
  about: Every call to the provider fails for 3 s. Meanwhile, a campaign to 40 users starts, and some of them opt out.
  load: 0.5
  seconds: 10
  faults: [{ does: err, part: provider, atMs: 0, forMs: 3000 }]
  why: The provider was down for 3 s. If a notification is missing, check that its retries outlast the outage. If one was sent after an opt-out, check the consent again before every attempt.

crashes:
  title: Servers crash
  about: For 2 s, during a campaign to 40 users, handlers of services and workers crash between two calls, and some of the provider’s responses are lost. Then every cache loses its entries.
  load: 0.5
  seconds: 10
  faults:
    - { does: err, kind: service, share: 0.25, atMs: 0, forMs: 2000 }
    - { does: err, kind: queue, share: 0.25, atMs: 0, forMs: 2000 }
    - { does: lose-responses, part: provider, share: 0.1, atMs: 0, forMs: 2000 }
    - { does: die, kind: cache, atMs: 2500, forMs: 50 }
  objective: { errors: 0.15, p99Ms: 5000 }
  why: Handlers crashed halfway. If a notification is missing, see whether a retry found its row and took the work for done. If one was shown twice, give every attempt the same idempotency key.

every-fault:
  title: Every fault at every call
  about: The test cases have repeated requests, simultaneous opt-outs, an opt-out while the workers are busy, mixed batches, similar keys, equal and empty texts, and requests that come a year later.
  explore: { pauseMs: 500 }
  why: Any step may run twice, late or not at all. Send first and record the result afterwards, and never take a failed read for consent. The provider forgets an idempotency key after a day, so you need a record of your own.
