sharded-cache:
  do not await cache.set in lookUp: An answer that is not stored costs one more miss.
  drop guard on removals in removedUrls: Every search then loads the list, which only needs a larger database.
  drop option ttlMs from db.removals.put in remove: A removal is permanent. The TTL only keeps the list short.
durable-answers:
  limit db.removals.query to 20 in isValid: An answer has at most ten URLs.
  swallow db.answers.get in lookUp: A failed read counts as a miss.
  swallow isValid in lookUp: An answer that cannot be validated counts as a miss.
  do not await db.answers.put in lookUp: An answer that is not stored costs one more miss.
  swallow db.answers.put in lookUp: An answer that is not stored costs one more miss.
  drop option ttlMs from db.removals.put in remove: A removal is permanent. The TTL only saves storage.
