sum-on-read:
  swallow db.transactions.query in queue: The read only saves work, because writing a row again changes nothing.
  limit db.transactions.query to 20 in queue: The read only saves work, because writing a row again changes nothing.
  drop guard on rows.length in queue: Writing no rows does nothing.
