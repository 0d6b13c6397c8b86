sum-on-read:
  swallow db.transactions.query in queue: The read only saves work, because writing a row again changes nothing.
  limit db.transactions.query to 20 in queue: The read only saves work, because writing a row again changes nothing.
  drop guard on rows.length in queue: Writing no rows does nothing.
  limit db.transactions.query to 1000 in totals: A user has at most 250 transactions a month.
  limit db.overrides.query to 1000 in totals: A user makes at most 250 changes for one month.
  drop column user from db.overrides.query in totals: The ID of a transaction is unique in the whole bank, so the query is only slower.
stored-totals:
  limit tx.transactions.query to 1000 in queue: It reads two months at most, or the short history of the other account.
  limit tx.transactions.query to 1000 in recategorise: A user has at most 250 transactions a month.
