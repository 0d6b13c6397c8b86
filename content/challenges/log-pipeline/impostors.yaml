key-order:
  belief: Lines are stored in the order of their times.
  scenario: first-lines
  rule: ordered
  from: index-and-archive
  handlers:
    - replace: ", { orderBy: 'time' }"
      with: ''

raw-text:
  belief: Services never log a card number.
  scenario: first-lines
  rule: redacted
  from: index-and-archive
  handlers:
    - replace: 'redact(line.text)'
      with: 'line.text'

whole-batch-repeats:
  belief: If one line of a batch has been counted, all have.
  scenario: agents-restart
  rule: complete
  from: index-and-archive
  handlers:
    - replace: '!countedOffsets.has(offset)'
      with: 'counted.length === 0'

count-every-delivery:
  belief: An agent sends each line once.
  scenario: agents-restart
  rule: once
  from: index-and-archive
  handlers:
    - replace: '!countedOffsets.has(offset)'
      with: 'true'

arrival-time:
  belief: A line belongs to the minute in which it arrives.
  scenario: agents-restart
  from: index-and-archive
  handlers:
    - replace: 'startOf(time, minuteMs)'
      with: 'startOf(Date.now(), minuteMs)'

one-table:
  belief: One table with two indexes answers every question.
  scenario: budget
  parts:
    users: { calls: [{ to: api }] }
    api: { calls: [{ to: db }] }
    db:
      cores: 8
      tables:
        lines:
          columns:
            {
              host: string,
              file: string,
              offset: number,
              service: string,
              time: number,
              level: string,
              traceId: 'string?',
              text: string,
            }
          partitionKey: [host, file]
          sortKey: [offset]
          indexes: [{ columns: [traceId] }, { columns: [service, time] }]

index-for-a-year:
  belief: The search index can keep everything.
  scenario: budget
  from: index-and-archive
  handlers:
    - replace: 'ttlMs: searchMs'
      with: 'ttlMs: archiveMs'

one-batch-at-a-time:
  belief: A worker that keeps up with the normal load is enough.
  scenario: error-storm
  from: index-and-archive
  parts:
    queue: { batch: 1 }

no-buffer:
  belief: The service can write to the stores itself.
  scenario: database-outage
  from: index-and-archive
  handlers:
    - replace: 'context.queue.publish({ ...batch, lines })'
      with: 'store({ ...batch, lines }, context)'

few-retries:
  belief: Five attempts outlast any outage.
  scenario: database-outage
  rule: complete
  from: index-and-archive
  parts:
    queue: { tries: 5 }

mark-then-count:
  belief: Nothing happens between marking a line and counting it.
  scenario: crashes
  rule: complete
  from: index-and-archive
  handlers:
    - replace: 'await db.transaction(async (tx) => {'
      with: 'const minutes = await db.transaction(async (tx) => {'
    - replace: 'const minutes = newLines.map(({ time }) => startOf(time, minuteMs));'
      with: |-
        return newLines.map(({ time }) => startOf(time, minuteMs));
        });
        await db.transaction(async (tx) => {

key-by-first-offset:
  belief: Batches that start at the same line are the same.
  scenario: every-fault
  rule: complete
  from: index-and-archive
  handlers:
    - replace: ', lines.length]'
      with: ']'

highest-offset:
  belief: A line below the highest counted offset is a repeat.
  scenario: every-fault
  rule: complete
  from: index-and-archive
  handlers:
    - replace: '{ in: offsets }'
      with: '{ gte: offsets[0] }'
    - replace: '!countedOffsets.has(offset)'
      with: 'offset > Math.max(-1, ...countedOffsets)'

one-hour-per-batch:
  belief: All lines of a batch are from the same hour.
  scenario: every-fault
  rule: complete
  from: index-and-archive
  handlers:
    - replace: 'new Set(lines.map('
      with: 'new Set(lines.slice(0, 1).map('

inclusive-end:
  belief: A period includes its last bound.
  scenario: every-fault
  rule: once
  from: index-and-archive
  handlers:
    - replace: 'lt: to'
      with: 'lte: to'

forget-after-two-days:
  belief: No agent sends a line again after two days.
  scenario: every-fault
  rule: once
  from: index-and-archive
  handlers:
    - replace: '4 * dayMs'
      with: '2 * dayMs'

six-days:
  belief: Six days and today make a week.
  scenario: every-fault
  rule: complete
  from: index-and-archive
  handlers:
    - replace: '7 * dayMs'
      with: '6 * dayMs'

fifty-two-weeks:
  belief: A year has 52 weeks.
  scenario: every-fault
  rule: complete
  from: objects-first
  handlers:
    - replace: '366 * dayMs'
      with: '364 * dayMs'

joined-id:
  belief: No name contains a hyphen.
  scenario: every-fault
  rule: complete
  from: objects-first
  handlers:
    - replace: 'JSON.stringify([host, file, offset])'
      with: '`${host}-${file}-${offset}`'

past-is-final:
  belief: The count of a period that is over never changes.
  scenario: every-fault
  rule: complete
  from: objects-first
  handlers:
    - replace: 'const cacheMs = 1_000;'
      with: 'const cacheMs = 1_000; const finalCounts = new Map();'
    - replace: 'const { counts } = recent;'
      with: 'const counts = to < Date.now() ? finalCounts : recent.counts;'

three-days-from-the-minute:
  belief: No line of a minute is sent again once that minute is three days old.
  scenario: every-fault
  rule: once
  from: index-and-archive
  handlers:
    - replace: 'ttlMs: resendMs'
      with: 'ttlMs: startOf(Date.now(), minuteMs) + 3 * dayMs - Date.now()'
