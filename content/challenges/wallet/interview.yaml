# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design the system that keeps track of sellers’ money on a marketplace.

questions:
  records:
    ask: Is a balance enough, or do we need a history?
    answer: We need a double-entry ledger. Every movement of money, with our fee of 3 %, has exactly one entry that sums to zero and never changes. Balances may normally be 3 s behind the entries.
    requirement: Each movement of money has one immutable journal entry, and balances equal the sum of the entries.
    why: A number that is updated in place cannot be audited. A history and a balance, however, can disagree.
  outcome:
    ask: How do we learn that a payment has succeeded?
    answer: The payment provider sends a webhook. Webhooks arrive late, twice and out of order, so you may hear of a dispute before the success.
    requirement: 'Outcomes arrive by webhook: late, repeated and in any order.'
    why: If you apply events as they arrive, a status can move backwards, and a seller can be credited twice.
  reversals:
    ask: Can money go back to the buyer?
    answer: Yes. A payment can have many partial refunds, which together must not exceed its price, and a refund can fail. A dispute takes back the whole price.
    requirement: Refunds never exceed a payment’s price, and a dispute takes back the whole price.
    why: Two refunds can each be valid alone and too much together. A payment can also change long after it has succeeded.
  sellers:
    ask: How is the load distributed among the sellers?
    answer: There are 80 payments and 150 reads of balances per second. In a flash sale, one seller gets nine in ten payments. Another, with a long history, makes most of the reads.
    requirement: There are 80 payments and 150 reads of balances per second, and one seller can get nine in ten payments.
    why: One seller makes a balance expensive to update, and the other makes it expensive to compute. Your design must suit both.
  retries:
    ask: What do callers do when a request times out?
    answer: They repeat it until it is answered, and sometimes again a month later. The card must be charged once. The provider recognises a repeat for only 24 hours.
    requirement: Each payment and refund is carried out once, even if its request is repeated a month later.
    why: A repeat that you do not recognise takes real money from a buyer, and the provider’s protection runs out.

  event-sourcing:
    ask: Should this use event sourcing and CQRS?
    answer: Use what solves the problem.
    why: Naming patterns does not reveal the problem. Ask what must be recorded, and what is read.
  goods:
    ask: Do sellers offer physical goods, or digital ones too?
    answer: Both, from lamps to e-books.
    why: A payment for a lamp is recorded like any other.
  separator:
    ask: Do we have to show amounts in each seller’s local format?
    answer: The dashboard formats them. You work in cents.
    why: Several currencies would change the data model, but the way that a number is printed does not.
  card-network:
    ask: Which card networks do we have to support?
    answer: All the usual ones. The provider deals with them.
    why: You pay a provider so that you can ignore this. Only its contract with you affects the design.
  tables:
    ask: Should payments and refunds share a table?
    answer: Show me what you would do.
    why: The schema is yours to propose, once you know which movements of money there are.
  correctness:
    ask: Is data integrity a priority for this system?
    answer: Yes. It is money.
    why: Only one answer was possible. A useful question names a trade-off, such as how far a balance may lag.

whiteboard:
  correct:
    ask: A payment of €100 succeeds and is then disputed, so the ledger needs one entry for each. The provider’s webhooks can arrive twice and in any order, and it resends one until you acknowledge it. This time, the dispute arrives first. How do you turn webhooks into a status and entries?
    change: I supply a service, a database and the calls to the provider, including refunds. For now, each read of a balance adds up the seller’s entries.
    approaches:
      set-of-facts:
        from: cached-sums
        say: I store no status. Each webhook inserts a row, keyed by its payment or refund and its type, so a read has to derive the status and the entries from those rows.
        tradeOff: A duplicate has the same key, and every order of arrival gives the same rows. But code derives the entries, so a new fee would rewrite history unless the rows store their amounts.
        handlers:
          - {
              replace: const cached = sums.get(seller);,
              with: 'return sumHistory(seller, db); const cached = undefined;',
            }
      refuse-until-its-turn:
        from: ledger-rows
        say: One transaction moves the status forwards and posts its entry. I ignore an old status, and answer with an error if a dispute arrives before the success.
        tradeOff: The provider keeps the early webhook for you, and the entries are posted in their real order. But the dispute is missing from the ledger until the provider sends it again.
        parts: &no-snapshot
          db:
            cores: 4
            tables: &lines
              payments:
                columns: { seller: string, payment: string, cents: number, status: string }
                partitionKey: [seller]
                sortKey: [payment]
              withdrawals:
                columns: { seller: string, payment: string, refund: string, cents: number, status: string }
                partitionKey: [seller]
                sortKey: [payment, refund]
              entries:
                columns:
                  { seller: string, journal: string, account: string, amount: number, postedAt: number }
                partitionKey: [seller]
                sortKey: [journal, account]
        handlers:
          - &sum-everything
            replace: const snapshotAt = Date.now() - settledMs;
            with: return totalOf(await db.entries.query({ seller })); const snapshotAt = 0;
          - replace: 'if (rank[type] <= rank[before]) return;'
            with: |-
              if (rank[type] <= rank[before]) return;
              if (type === 'disputed' && before !== 'succeeded') throw new Error('The success has not arrived yet.');
      early-dispute-ignored:
        say: A state machine lists the valid transitions, and each commits with its entry. I acknowledge any other webhook without a change, so duplicates do no harm.
        tradeOff: The early dispute is not a valid transition yet. Once it is acknowledged, the provider need not send it again, so the seller keeps money that has been taken back.
        fails: out-of-order
        rule: status
        parts: *no-snapshot
        handlers: [*sum-everything]
      skipped-entry:
        say: I rank the statuses. A webhook that outranks the stored status commits together with its entry. A late or repeated webhook changes nothing.
        tradeOff: The status ends up right, but the success is ignored as late, and its entry is never posted. The dispute takes back money that the seller was never credited.
        fails: out-of-order
        rule: balances
        parts: *no-snapshot
        handlers: [*sum-everything]

  scale:
    ask: In a flash sale, one seller gets nine in ten of 80 payments per second. Another, with 600 past payments, makes most of the 150 reads of balances per second. A write locks its row for at least 20 ms, and scanning a row takes 0.2 ms of CPU. A database server has at most 16 cores, and balances may be 3 s old. How do you get a seller’s balances?
    approaches:
      split-totals:
        from: facts-and-totals
        say: Each seller has 16 rows of totals. The transaction that records an entry increments one of them, chosen by a hash of the payment, and a read adds them up.
        tradeOff: The flash sale is spread over 16 locks, and a read examines at most 16 rows, however long the history. In return, every entry has to update a second row.
      cached-sums:
        say: I store no balances. Each instance adds up the seller’s whole history, which is slow, so it keeps the sum for 2 s. Requests that arrive during the query share its result.
        tradeOff: Payments share no row, and few reads reach the database. But the query gets slower with every payment, so a large seller will eventually need stored totals.
      one-balance-row:
        say: Each seller has a row of totals, and I partition by seller. The transaction that records an entry adds to that row with an atomic increment.
        tradeOff: Every payment of the flash sale needs the same row’s lock, which allows about 40 commits per second. More cores or shards do not make one row faster.
        fails: normal
      sum-the-history:
        from: ledger-rows
        say: I keep an append-only ledger, with three rows for a payment, so payments never wait for each other. Each read sums the seller’s rows, which are in one partition.
        tradeOff: The writes share no row, but each read for the old seller scans 1,800 rows. That needs over 40 cores on the one shard that holds this seller.
        fails: normal
        parts: { db: { tables: *lines } }
        handlers: [*sum-everything]

  survive:
    ask: The provider charges a card, but its response is lost. Your server can also crash at any step. The shop repeats its request every 500 ms until you answer. The provider accepts an idempotency key, and reports each outcome later by webhook. How do you make sure that the card is charged exactly once?
    approaches:
      send-it-again:
        from: keys-last-forever
        say: I record nothing about the request, so each attempt calls the provider again, with the payment’s ID as the idempotency key. If the call fails, the error goes back to the shop.
        tradeOff: The shop’s retry makes up for a call that was never sent, and the provider ignores one that was. But you have no record of a payment until its first webhook, so you depend on that retry.
      record-then-charge:
        from: facts-and-totals
        say: I first insert a row for the payment, and then charge, with its ID as the idempotency key. If the row already exists, the request is a repeat, so I just answer it.
        tradeOff: The row proves that an attempt began, not that it reached the provider. After a crash between the insert and the call, the repeat is answered and the card is never charged.
        fails: crashes
        rule: sent-once
        handlers:
          - replace: 'const facts = await db.facts.query({ owner: input.seller, payment: input.payment });'
            with: ''
          - replace: if (facts.length > 0) return;
            with: "if (!(await db.facts.insert(factOf(input, 'requested')))) return;"
      look-for-a-webhook:
        from: facts-and-totals
        say: The provider reports every charge, which makes a key unnecessary. I look for a stored webhook about the payment, and charge only if there is none.
        tradeOff: A webhook can arrive later than the shop’s retry. Until it does, a payment that has been charged looks like one that has not, and the card is charged again.
        fails: crashes
        rule: sent-once
        handlers:
          - { replace: ', idempotencyKey: input.payment', with: '' }
      key-per-request:
        from: facts-and-totals
        say: A request draws a UUID as its idempotency key, and reuses it to retry a failed call. It then records the payment as sent, and a repeat that finds this record stops.
        tradeOff: The key exists only in the memory of one request. After a crash between the charge and the record, the repeat draws another key, and the provider charges again.
        fails: crashes
        rule: sent-once
        handlers:
          - { replace: facts.length > 0, with: "facts.some(({ type }) => type === 'sent')" }
          - replace: 'await provider.charge({ ...input, idempotencyKey: input.payment });'
            with: |-
              const idempotencyKey = crypto.randomUUID();
              const charge = () => provider.charge({ ...input, idempotencyKey });
              await charge().catch(charge).catch(charge);
              await db.facts.insert(factOf(input, 'sent'));

  every-fault:
    ask: A shop repeats a payment request a month later, but the provider remembers an idempotency key for only 24 hours. It reports success or failure within hours, and a dispute up to a year later. No payment may be attempted twice, and any call to your database can fail. How do you handle the repeat?
    approaches:
      any-webhook:
        from: facts-and-totals
        say: If I have stored any webhook for the payment, I answer without a charge. Otherwise I send the charge with its key. A failed lookup fails the request, even for a new payment.
        tradeOff: The provider’s key covers the hours before the first webhook, and your own rows cover the time after it. Those rows must last, and you take no payments while the database is down.
      fail-open:
        from: facts-and-totals
        say: If I have stored any webhook for the payment, I answer without a charge. Otherwise, or after a failed lookup, I send the charge with its key, so sales survive an outage.
        tradeOff: After a day, your lookup is the only protection. If it fails for an old repeat, the provider takes the forgotten key for a new one, and charges the card again.
        fails: every-fault
        rule: sent-once
        handlers:
          - { replace: 'payment: input.payment });', with: 'payment: input.payment }).catch(() => []);' }
      failed-payment-charged-again:
        say: If the ledger has an entry for the payment, I answer without a charge. Otherwise no money has moved and I send the charge with its key. A failed lookup fails the request.
        tradeOff: A payment that failed has no entry. Its repeat reaches the provider after the key has been forgotten, and tries the card again for a purchase that ended a month ago.
        fails: every-fault
        rule: sent-once
      facts-expire:
        say: I keep each webhook’s row for 90 days, well beyond the last repeat. With such a row I answer at once, and without one I send the charge with its key. Errors go back to the shop.
        tradeOff: That catches the repeat, but the status and the entries are derived from the same rows. When those expire, a successful payment looks pending again, and a valid refund is refused.
        fails: every-fault
        rule: refund-limit
