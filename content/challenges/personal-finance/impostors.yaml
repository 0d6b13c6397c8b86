append-every-statement:
  belief: Whatever the bank sends is new, so each row can get an ID of our own.
  scenario: overlap
  rule: counted-once
  from: sum-on-read
  handlers:
    - replace: '({ user, date, id, cents, category, replaces })'
      with: '({ user, date, id: crypto.randomUUID(), cents, category, replaces })'

pending-and-posted:
  belief: With the bank's ID as the key, nothing can be counted twice.
  scenario: overlap
  rule: counted-once
  from: sum-on-read
  handlers:
    - { replace: 'if (replaced.has(row.id)) continue;', with: '' }

import-overwrites-choice:
  belief: An upsert is idempotent, so the user's category can go in the same column as the bank's.
  scenario: overlap
  rule: category-kept
  from: sum-on-read
  handlers:
    - { replace: '.filter(({ id }) => !known.has(id))', with: '' }
    - replace: 'db.overrides.put({ user, date, id, chosenAt: Date.now(), category })'
      with: db.transactions.update({ user, date, id }, { category })

older-statement-wins:
  belief: The statement that arrives last is the newest.
  scenario: overlap
  rule: counted-once
  from: stored-totals
  handlers:
    - { replace: 'if (imported && imported.version >= version) return;', with: '' }

totals-without-transaction:
  belief: Totals that are recomputed from the rows are always right, so they need no database transaction.
  scenario: overlap
  rule: counted-once
  from: stored-totals
  handlers:
    - replace: "await db.transaction(async (tx) => {\n        const imported"
      with: "await Promise.resolve(db).then(async (tx) => {\n        const imported"

poll-every-account:
  belief: If a schedule imports every account all the time, no sync can be lost.
  scenario: overlap
  rule: no-polling
  from: sum-on-read
  parts:
    api: { calls: [{ to: db }] }
    queue: { everyMs: 1500 }
    db:
      tables:
        accounts: { columns: { user: string, account: string }, partitionKey: [account] }
        transactions:
          columns:
            { user: string, date: string, id: string, cents: number, category: string, replaces: string? }
          partitionKey: [user]
          sortKey: [date, id]
        overrides:
          columns: { user: string, date: string, id: string, chosenAt: number, category: string }
          partitionKey: [user]
          sortKey: [date, id, chosenAt]
  handlers:
    - { replace: '{ queue }', with: '{ db }' }
    - { replace: queue.publish, with: db.accounts.put }
    - replace: 'async queue(messages, { bank, db }) {'
      with: |-
        async queue(_messages, context) {
          const accounts = await context.db.accounts.query({});
          await Promise.allSettled(accounts.map((account) => this.importAll([account], context)));
        },
        async importAll(messages, { bank, db }) {

wait-for-the-bank:
  belief: With enough instances, the service can call the bank itself.
  scenario: normal
  rule: p99Ms
  from: sum-on-read
  parts:
    api: { instances: 20, calls: [{ to: db }, { to: bank }] }
    queue: null
  handlers:
    - { replace: 'async sync({ user, account }, { queue })', with: 'async sync({ user, account }, context)' }
    - { replace: 'queue.publish({ user, account })', with: 'this.queue([{ user, account }], context)' }

partition-by-transaction:
  belief: The transaction's ID spreads the rows most evenly, and an index finds those of a user.
  scenario: normal
  rule: p99Ms
  from: sum-on-read
  parts:
    db:
      shards: 16
      tables:
        transactions:
          columns:
            { user: string, date: string, id: string, cents: number, category: string, replaces: string? }
          partitionKey: [id]
          indexes: [{ columns: [user, date] }]
        overrides:
          columns: { user: string, date: string, id: string, chosenAt: number, category: string }
          partitionKey: [user]
          sortKey: [date, id, chosenAt]

default-retries:
  belief: The queue retries, so an outage of the bank cannot lose a sync.
  scenario: bank-outage
  rule: matches-bank
  from: sum-on-read
  parts: { queue: { tries: 5, retryDelayMs: 100 } }

mark-before-import:
  belief: A worker is idempotent if it first marks its message as seen.
  scenario: crashes
  rule: matches-bank
  from: sum-on-read
  parts:
    cache: {}
    queue: { calls: [{ to: bank, timeoutMs: 1500 }, { to: db }, { to: cache }] }
  handlers:
    - { replace: '{ bank, db }', with: '{ bank, db, cache }' }
    - replace: const { from, transactions } = await bank.statement({ account });
      with: |-
        const { version, from, transactions } = await bank.statement({ account });
        if (!(await cache.set(`${account} ${version}`, true, { ifAbsent: true }))) continue;

month-without-year:
  belief: The number of a month identifies its totals.
  scenario: every-fault
  from: stored-totals
  handlers:
    - { replace: 'return { user, month, totals };', with: 'return { user, month: month.slice(5), totals };' }
    - { replace: 'db.months.get({ user, month })', with: 'db.months.get({ user, month: month.slice(5) })' }

last-write-wins:
  belief: Writes arrive in the order in which they were made, so a new choice can replace the old one.
  scenario: every-fault
  rule: category-kept
  from: sum-on-read
  handlers:
    - { replace: 'chosenAt: Date.now()', with: 'chosenAt: 0' }

delete-then-insert:
  belief: If the pending row is deleted before the posted one is written, the totals are never wrong.
  scenario: every-fault
  rule: matches-bank
  from: sum-on-read
  handlers:
    - replace: if (rows.length > 0)
      with: |-
        for (const { date, replaces } of rows) if (replaces) await db.transactions.delete({ user, date, id: replaces });
        if (rows.length > 0)

choices-expire:
  belief: Nobody looks at a month that is more than a year old.
  scenario: every-fault
  rule: category-kept
  from: sum-on-read
  handlers:
    - { replace: 'Date.now(), category }', with: 'Date.now(), category }, { ttlMs: 366 * 86_400_000 }' }

only-the-first-month:
  belief: An import only needs the stored rows of the month in which its statement begins.
  scenario: every-fault
  from: stored-totals
  handlers:
    - { replace: '`${monthOf(from)}-01`', with: '`${monthOf(from)}-01`, lte: `${monthOf(from)}-31`' }
