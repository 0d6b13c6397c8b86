small-town:
  title: A small town
  about: Light traffic. Neighbours request rides at the same moment, riders tap twice or cancel, and drivers ignore offers, accept too late or go offline. The services restart at the end.
  load: 0.05
  seconds: 6
  why: If two requests raced, make the check and the reservation one atomic step. If a nearer driver was missed, check the cells around the rider’s own. If a ride was left waiting, check what notices an expired offer.

machines-die:
  title: Machines die
  about: For 2 s, handlers crash between two calls. Then one instance of each service dies for good, and every cache loses its entries.
  load: 0.05
  seconds: 6
  faults:
    - { does: err, kind: service, share: 0.2, atMs: 1500, forMs: 2000 }
    - { does: err, kind: queue, share: 0.2, atMs: 1500, forMs: 2000 }
    - { does: die, kind: service, role: hottest, atMs: 3500, forMs: 60000, detectMs: 300 }
    - { does: die, kind: cache, atMs: 3500, forMs: 50 }
  objective: { errors: 0.6, p99Ms: 3500 }
  operations: { report: { errors: 0.3 } }
  why: Positions return with the next reports, but assignments and timers do not, so they need a durable store. If requests keep failing, check that a load balancer has another instance to send them to.

every-fault:
  title: Every fault at every call
  about: The test cases have rival riders, late acceptances, and cancellations and repeats in every state, even a year later. Drivers form crowds, wait at the edges of the range and the city, go offline and ignore rides. There are similar IDs, 120 waiting riders, and a wait and a trip of two days. A minute after each case, everyone must be free again.
  explore: { pauseMs: 1000 }
  why: A ride can be offered, accepted or ended between your read and your write, so each write needs a condition. If a reservation takes two writes, a crash between them must not block a driver or a rider permanently. If a ride was left waiting, check that a sweep reaches every overdue ride.
