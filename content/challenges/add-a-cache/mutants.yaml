lease:
  do not await cache.set in priceOf: This is unsafe only if the lease and the fill are both held up, and the brief allows one such fault.
  swallow cache.set in priceOf: Without its lease, the read does not fill the entry.
  drop option ifAbsent from cache.set in priceOf: A newer lease replaces an older one, which costs only a miss.
  do not await cache.set in priceOf (2): The fill checks its lease whenever it arrives.
  swallow cache.set in priceOf (2): A fill that fails costs only a miss.
  renew the TTL at cache.get in priceOf: A change deletes the entry, so freshness does not depend on the TTL.
  drop option ttlMs from cache.set in priceOf: An abandoned lease causes misses for one product until the next change, but no wrong price.
  drop option ttlMs from cache.set in priceOf (2): A change deletes the entry, and a full cache evicts it.
