index-and-archive:
  drop guard on errorLines.length in count: The transaction then reads and writes nothing.
  drop option ttlMs from db.lines.put in index: A search may return older lines. The budget catches this, as the impostor `index-for-a-year` shows.
  drop option ttlMs from tx.counted.put in count: The TTL only saves storage.
  drop option ttlMs from objects.put in archive: The TTL only saves storage.
  drop option ttlMs from db.chunks.put in archive: The TTL only saves storage.
  limit db.counts.query to 1000 in countErrors: A period has at most 60 minutes.
objects-first:
  drop option ttlMs from db.traces.put in index: Within the year that the tests cover, the TTL only saves storage.
  drop option ttlMs from db.minutes.put in index: The TTL only saves storage.
  drop option ttlMs from objects.put in ship: The TTL only saves storage.
  take 0 for no counts.get in countErrors: A count of 0 is computed again.
