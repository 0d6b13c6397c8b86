bucket-and-log:
  swallow cache.set in takeShared: The loop reads the bucket again, and falls back to the local one if that fails too.
  swallow db.transaction in checkLogin: Rejecting the attempt is another way to fail closed.
  limit tx.attempts.query to 20 in checkLogin: A user has at most five rows.
  drop option ttlMs from cache.set in takeShared: An idle bucket is full again, and the cache evicts it when it needs the room.
