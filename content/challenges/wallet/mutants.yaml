ledger-rows:
  do not await db.payments.insert in pay: A payment without a row counts as pending, and its first webhook creates the row.
  swallow db.payments.insert in pay: A payment without a row counts as pending, and its first webhook creates the row.
  swallow db.accounts.query in balances: Without a snapshot, the handler adds up all the entries.
  limit db.accounts.query to 20 in balances: A seller has four accounts.
  do not await db.transaction in balances: The old snapshot is still valid, and the next read advances it.
  swallow db.transaction in balances: The old snapshot is still valid, and the next read advances it.
  split db.transaction in balances: The rows of the one `put` share a shard, and the simulator writes such rows together.
  expire db.payments.insert after a day in pay: A webhook replaces the row and its TTL within a few hours.
  limit tx.withdrawals.query to 1000 in refund: A seller has at most 200 refunds.
  limit db.withdrawals.query to 1000 in statement: A seller has at most 200 refunds.
  drop column seller from tx.withdrawals.query in refund: The ID of a payment is unique among all sellers.
  drop column seller from db.withdrawals.query in statement: The ID of a payment is unique among all sellers.
facts-and-totals:
  limit db.facts.query to 20 in pay: The handler only asks whether there is any fact.
  limit db.totals.query to 20 in balances: A seller has at most 16 rows.
  limit tx.facts.query to 1000 in refund: A seller has at most 200 refunds.
  limit db.facts.query to 1000 in statement: A seller has at most 200 refunds.
cached-sums:
  limit db.facts.query to 20 in pay: The handler only asks whether there is any fact.
  limit tx.facts.query to 1000 in refund: A seller has at most 200 refunds.
  limit db.facts.query to 1000 in statement: A seller has at most 200 refunds.
  put for db.facts.insert in webhook: A duplicate writes the same row again.
