batched-stream:
  drop guard on units in queue: Without new sales, the transaction writes no ID and adds 0.
sharded-counters:
  limit db.counters.query to 20 in unitsSold: A product has at most eight rows.
  do not await db.lists.put in queue: The next run of the job replaces the list a second later.
  swallow db.lists.put in queue: The next run of the job replaces the list a second later.
  expire tx.sales.insert after a day in recordSale: A sale is sent again for at most an hour.
