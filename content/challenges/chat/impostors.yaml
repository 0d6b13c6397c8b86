read-then-write:
  belief: Nobody else writes between reading the counter and advancing it.
  scenario: first-users
  from: counter-row
  handlers:
    - replace: return db.transaction(async (tx) => {
      with: return Promise.resolve(db).then(async (tx) => {

number-first:
  belief: An atomic increment gives numbers without gaps.
  scenario: crashes
  rule: no-gaps
  from: counter-row
  handlers:
    - { replace: 'tx.chats.get({ chat })', with: 'db.chats.increment({ chat }, { lastSeq: 1 })' }
    - { replace: '(counter?.lastSeq ?? 0) + 1', with: counter.lastSeq }
    - { replace: 'await tx.chats.put({ chat, lastSeq: seq });', with: '' }

client-id-alone:
  belief: Two members never choose the same client ID.
  scenario: first-users
  rule: one-number
  from: counter-row
  handlers:
    - { replace: 'query({ chat, sender, clientId }', with: 'query({ chat, clientId }' }

push-before-commit:
  belief: A push inside the transaction is rolled back with it.
  scenario: first-users
  rule: one-number
  from: counter-row
  parts:
    api: { calls: [{ to: db }, { to: gateway }] }
  handlers:
    - { replace: 'text }, { db })', with: 'text }, { db, gateway })' }
    - replace: 'tx.outbox.put({ chat, seq, dueAt: Date.now() })'
      with: 'gateway.push({ chat, message: { seq, sender, clientId, text } })'

last-receipt-wins:
  belief: Read receipts arrive in order.
  scenario: first-users
  rule: unread
  from: counter-row
  handlers:
    - { replace: ', { if: { readSeq: { lt: upTo } } }', with: '' }

one-primary:
  belief: Only a single database server can keep the messages in order.
  scenario: normal
  from: counter-row
  parts:
    db: { shards: 1 }

best-effort-push:
  belief: A phone that misses a push will notice the gap.
  scenario: gateway-outage
  rule: pushed
  from: append-to-log
  parts: { queue: null }

asynchronous-replica:
  belief: Any replica can carry on counting where its primary stopped.
  scenario: failover
  from: append-to-log
  parts:
    db: { replication: async }

repeated-creation:
  belief: Creating a chat again writes the same rows, so it is harmless.
  scenario: every-fault
  from: counter-row
  handlers:
    - { replace: 'if (isNew) ', with: '' }

first-receipt-wins:
  belief: If the insert of a first receipt fails, a later position is stored already.
  scenario: every-fault
  rule: unread
  from: append-to-log
  handlers:
    - { replace: 'const isFirst = await db.receipts.insert({ chat, user, upTo });', with: '' }
    - { replace: 'if (!isFirst) await', with: 'const isAdvanced = await' }
    - replace: '{ lt: upTo } } });'
      with: |-
        { lt: upTo } } });
        if (!isAdvanced) await db.receipts.insert({ chat, user, upTo });

aligned-pages:
  belief: A phone that is far behind asks for pages that start at a multiple of 50.
  scenario: every-fault
  rule: history
  from: counter-row
  handlers:
    - { replace: '{ gt: after }', with: '{ gt: after, lte: after - (after % 50) + 50 }' }

few-attempts:
  belief: Five attempts always find a free number, unless the message is stored already.
  scenario: every-fault
  rule: one-number
  from: append-to-log
  handlers:
    - { replace: 'attempt < 20', with: 'attempt < 5' }
    - { replace: "throw new Error('The chat is too busy.');", with: 'return lastSeq({ chat }, db);' }

truncated-client-id:
  belief: The first 64 characters of a client ID are enough to recognise a retry.
  scenario: every-fault
  rule: one-number
  from: counter-row
  handlers:
    - replace: 'query({ chat, sender, clientId }'
      with: 'query({ chat, sender, clientId: clientId.length > 64 ? { gte: clientId.slice(0, 64), lt: `${clientId.slice(0, 64)}~` } : clientId }'

capped-pushes:
  belief: No more than 100 chats ever wait for a push, so the job can clear the outbox after that many.
  scenario: every-fault
  rule: pushed
  from: latest-push
  handlers:
    - replace: 'await Promise.allSettled(due.map('
      with: |-
        for (const { chat } of due.splice(100)) await context.db.outbox.delete({ chat });
        await Promise.allSettled(due.map(
