slow-recommendations:
  title: Recommendations are slow
  about: The recommendation service starts to take several seconds per call, and stays that slow.
  seconds: 12
  faults: [{ does: slow, part: recommendations, times: 62.5, atMs: 2000, forMs: 10000 }]
  objective: { recoverMs: 3000, faultErrors: 0.3 }
  operations: { cart: { degraded: 1 } }
  why: Recommendations took 5 s instead of 80 ms. A request holds one of the shop’s threads for as long as it waits. If payments fail too, check in the replay whether the shop has run out of threads. If only carts fail, check how long they wait for recommendations, and whether they can load without them.

brief-outage:
  title: Recommendations fail and return
  about: The recommendation service fails every call for a few seconds. Once it is back, carts should show recommendations again.
  seconds: 20
  faults: [{ does: err, part: recommendations, share: 1, atMs: 1000, forMs: 3000 }]
  operations: { cart: { degraded: 0.6 } }
  why: Recommendations failed for three of twenty seconds. If carts fail, check whether they can load without recommendations. If too many are degraded and you use a circuit breaker, check how long it stays open.

slow-payments:
  title: Payments are slow
  about: The payment provider still works, but a call can take up to a second.
  seconds: 8
  faults: [{ does: slow, part: payments, times: 4, atMs: 1000, forMs: 7000 }]
  why: The payment provider took 400 ms on average instead of 100 ms, and a payment cannot be skipped. If payments time out, check the timeouts on the way to the provider. If requests queue or are rejected, check whether the shop has enough threads for the payments that wait.

lost-responses:
  title: The provider’s responses are lost
  about: The payment provider charges a few cards, but its response never reaches the shop. These payments may fail.
  seconds: 14
  faults: [{ does: lose-responses, part: payments, share: 1, atMs: 500, forMs: 200 }]
  operations: { pay: { errors: 0.05, p99Ms: 3000 } }
  why: For a moment, the provider charged cards, but its responses were lost. If a card was charged twice, the shop repeated a call whose outcome it did not know. Either do not repeat it, or send an idempotency key.
