provider-responses:
  title: The provider’s responses are lost
  about: The provider charges the card, but some of its responses never reach the payment service.
  seconds: 20
  faults: [{ does: lose-responses, part: provider, share: 0.05, atMs: 2000, forMs: 16000 }]
  why: One response in twenty was lost after the card had been charged. If payments fail or are slow, check the timeout and the attempts of the call to the provider, and whether waiting payments use up the payment service’s threads. If cards are charged twice, check whether the provider can recognise a retry.

buyer-responses:
  title: Responses to buyers are lost
  about: The payment succeeds, but some responses are lost between the load balancer and the buyers’ phones.
  seconds: 20
  faults: [{ does: lose-responses, part: balancer, share: 0.05, atMs: 2000, forMs: 16000 }]
  why: One response in twenty was lost on its way to the buyer, and only the app can notice that. If payments fail or are slow, check the app’s timeout and attempts. If cards are charged twice, check who creates the idempotency key. A key from a server is different for each of the app’s attempts.

slow-provider:
  title: The provider is slow
  about: The provider’s latency rises several times over, but it loses nothing.
  seconds: 25
  faults: [{ does: slow, part: provider, times: 4, atMs: 2000, forMs: 18000 }]
  why: The provider’s mean latency rose from 200 ms to 800 ms. If payments queue or are rejected at the payment service, check its concurrency limit, because each payment holds a thread while it waits. If calls time out, check whether a timeout abandons charges that are about to succeed. Retries also count towards the provider’s rate limit.
