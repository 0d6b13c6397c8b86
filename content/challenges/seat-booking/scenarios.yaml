presale:
  title: The presale
  about: Light traffic. Fans ask for overlapping seats at the same moment, abandon their holds, pay at the last moment or too late, and use cards that are declined. The services restart at the end.
  load: 0.06
  seconds: 10
  why: Other requests run between any two calls of a handler, and a hold can expire while the provider is charging the card. If two requests raced, make the check and the write one atomic step. If a free seat was refused, see what the earlier order left behind.

lost-responses:
  title: Responses are late or lost
  about: The provider does its work, but some of its responses never arrive. A few charges take about 7 s, while other fans want the same seats. Fans also repeat holds and checkouts that have succeeded, sometimes while the first checkout is still running.
  load: 0.15
  seconds: 6
  faults: [{ does: lose-responses, part: payments, share: 0.2, atMs: 0, forMs: 6000 }]
  objective: { errors: 0.25 }
  operations: { checkout: { p99Ms: 6500 } }
  why: One response in five from the provider was lost, and a few charges took about 7 s. A timeout does not say whether the card was charged, so ask again with the same idempotency key until there is an answer. If two orders got one seat, secure the seats before the charge, or check them after it. If a repeated request was refused, check whether the handler recognises the seats of its own order.

crashes:
  title: Servers crash
  about: Handlers crash between two calls, and some fans whose checkout fails never come back. One instance of each service dies for good, and every cache loses its entries. A hold may be lost here, but a sale may not.
  load: 0.25
  seconds: 6
  faults:
    - { does: err, kind: service, share: 0.45, atMs: 0, forMs: 6000 }
    - { does: die, kind: service, role: hottest, atMs: 3000, forMs: 60000, detectMs: 100 }
    - { does: die, kind: cache, atMs: 4000, forMs: 50 }
  objective: { errors: 0.35 }
  why: Almost half of the handlers crashed, and some fans did not try again. If a checkout was left half done, record it durably before the charge, and let a queue’s worker finish it. If a retry was refused, check whether the handler recognises its own order. If requests keep failing, add a second instance.

every-fault:
  title: Every fault at every call
  about: The test cases have rival fans, a dozen holds at once, scattered seats, similar IDs, hundreds of abandoned holds, a map that nobody has read for a while, declined and slow charges, and a card that pays for two orders. Holds and checkouts are repeated after losing a seat, after a refund, and a year after the sale. A hold may be lost only when a cache loses its entries.
  explore: { pauseMs: 1000 }
  why: Any step may run twice, late or not at all. Each write must check that the seats are still in the state that it expects, and unfinished work must be recorded durably until it has succeeded.
