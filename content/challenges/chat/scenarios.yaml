first-users:
  title: The first users
  about: Light traffic. Members write at the same moment, use the same client IDs and texts, and repeat requests. Read receipts arrive out of order. The services restart at the end.
  load: 0.1
  seconds: 5
  why: Other requests run between any two calls of a handler. If a number is missing or was used twice, take the number and store the message in one atomic step. If a count is wrong, check that both `send` and `markRead` move the read position, and only forwards.

crashes:
  title: Servers crash
  about: For 3 s, handlers of services and workers crash between two calls, and some phones give up. Every cache loses its entries.
  load: 0.2
  seconds: 6
  faults:
    - { does: err, kind: service, share: 0.4, atMs: 0, forMs: 3000 }
    - { does: err, kind: queue, share: 0.2, atMs: 0, forMs: 3000 }
    - { does: die, kind: cache, atMs: 2000, forMs: 50 }
  objective: { errors: 0.25, p99Ms: 5000 }
  why: Many handlers crashed halfway. If a number is missing, it was taken in one write and used in another. If a push is missing, record that it is due in the write that stores the message, and let a scheduled job send it.

gateway-outage:
  title: The gateway is down
  about: Every push fails for 2 s. Members must still be able to send.
  load: 0.15
  seconds: 6
  faults: [{ does: err, part: gateway, atMs: 500, forMs: 2000 }]
  why: The gateway rejected every push for 2 s. If requests failed, answer as soon as the message is stored. If a push is missing, keep retrying it for longer than the outage. No gap reveals the last message of a chat.

failover:
  title: A database fails over
  about: Replicas fall behind for a moment, and then the busiest primary of each database crashes for good.
  load: 0.3
  seconds: 6
  faults:
    - { does: lag, kind: database, times: 40, atMs: 500, forMs: 500 }
    - { does: die, kind: database, role: primary, atMs: 1000, forMs: 60000, detectMs: 500 }
  objective: { recoverMs: 3000 }
  why: A primary crashed. If requests keep failing, it had no replica to take over. If a message is missing or a number was used twice, remember that an asynchronous replica lacks the latest writes.

every-fault:
  title: Every fault at every call
  about: The test cases have up to ten members who write at once, repeated requests, receipts from two devices, phones that keep syncing, pages from every position, a message to every chat, long, similar and unusual IDs, empty and long texts, a chat with over a thousand messages, and a retry after a year.
  explore: { pauseMs: 500 }
  why: Any write may happen twice, late or not at all. The number, the message and the record that a push is due must be stored together, and a late write must not move a counter or a read position backwards.
