ledger-rows:
  title: A state machine, and a row for each line of the ledger
  about: The lesson’s schema. One transaction moves a status forwards and posts its entries. A balance is a snapshot plus the later entries, so payments share no row.
  parts:
    callers: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: provider }] }
    db:
      cores: 16
      tables:
        payments:
          columns: { seller: string, payment: string, cents: number, status: string }
          partitionKey: [seller]
          sortKey: [payment]
        withdrawals:
          columns: { seller: string, payment: string, refund: string, cents: number, status: string }
          partitionKey: [seller]
          sortKey: [payment, refund]
        accounts:
          columns: { seller: string, account: string, amount: number, snapshotAt: number }
          partitionKey: [seller]
          sortKey: [account]
        entries:
          columns: { seller: string, journal: string, account: string, amount: number, postedAt: number }
          partitionKey: [seller]
          sortKey: [journal, account]
          indexes: [{ columns: [seller, postedAt] }]

facts-and-totals:
  title: A set of facts, and split totals
  about: Each webhook adds a fact, from which the status and the entries are derived, so order does not matter. The same transaction increments one of the seller’s 16 rows of totals.
  parts:
    callers: { calls: [{ to: balancer }] }
    balancer: { calls: [{ to: api }] }
    api: { instances: 2, calls: [{ to: db }, { to: provider }] }
    db:
      cores: 8
      tables:
        facts:
          columns: { owner: string, payment: string, subject: string, type: string, cents: number }
          partitionKey: [owner]
          sortKey: [payment, subject, type]
        totals:
          columns:
            { owner: string, stripe: number, provider: number, seller: number, fees: number, refunds: number }
          partitionKey: [owner]
          sortKey: [stripe]

cached-sums:
  title: A set of facts, and cached sums
  about: Only the facts are stored. Each instance adds up a seller’s whole history at most every 2 s, and concurrent requests share that query. This is enough while histories are short.
  from: facts-and-totals
  parts:
    db:
      cores: 4
      tables:
        facts:
          columns: { owner: string, payment: string, subject: string, type: string, cents: number }
          partitionKey: [owner]
          sortKey: [payment, subject, type]
