/** Causes in which work is left undone: a query passes over a row, a job does nothing with it, or a message still waits. */
import { unanswered, type Step } from '../../trail.ts';
import { formatStoryTime } from '../readable.ts';
import { itemsRead, itemsWritten, type ItemAccess } from '../write-index.ts';
import {
  belongsTo,
  callsAfter,
  mentions,
  unmetConditions,
  valueIn,
  countSubjects,
  type Facts,
  type Finding,
} from './facts.ts';

/** How many of the latest runs of scheduled jobs are examined. */
const maxJobs = 20;
const longWaitMs = 500;

/** The queries of the latest jobs that ran to their end, the latest job first. */
function queriesOfJobs({ journal, until }: Facts): Step[] {
  const ended = journal.jobs.filter(({ steps }) => (steps.at(-1)?.at ?? 0) < until);
  const steps = ended
    .slice(-maxJobs)
    .toReversed()
    .flatMap((job) => job.steps);
  return steps.filter(({ query, result, attempt }) => query && result && attempt?.hasSucceeded);
}

/** The rows that the evidence has written, as they are at a step. */
function rowsAt({ written, index }: Facts, step: Step): ItemAccess[] {
  const ofTable = written.filter(({ table }) => table === step.query?.table);
  const items = new Set(ofTable.map(({ item }) => item).toReversed());
  return [...items].flatMap((item) => index.lastBefore(item, step) ?? []);
}

function resultCountOf({ result }: Step): number {
  return Array.isArray(result?.value) ? result.value.length : 0;
}

const isFull = (step: Step): boolean => resultCountOf(step) === step.query?.limit;

/** A query does not return a row of the evidence, because of a condition or its limit. */
export function* findSkippedRows(facts: Facts): Iterable<Finding> {
  const { witness, isSilent, index, faults } = facts;
  const ofWitness = witness.steps.filter(({ query, result }) => witness.isRead && query && result);
  const examined = new Set<string>();
  for (const step of [...ofWitness, ...queriesOfJobs(facts)]) {
    const rows = rowsAt(facts, step).filter(({ item }) => !examined.has(step.handler + item));
    if (rows.every((row) => distanceTo(row, step) === Infinity)) continue;
    const found = new Set(step.attempt?.calls.flatMap(itemsReturned).map(({ item }) => item));
    // A read that returns some rows of the evidence probably leaves out the others on purpose.
    const isRead = ofWitness.includes(step);
    if (isRead && faults.length === 0 && rows.some(({ item }) => found.has(item))) continue;
    const queries = step.attempt?.calls.filter(({ query }) => query) ?? [];
    for (const row of rows) {
      // Of several queries, the one that comes closest to the row is meant to find it.
      const distance = distanceTo(row, step);
      if (distance === Infinity || queries.some((other) => distanceTo(row, other) < distance)) continue;
      const [column] = unmetConditions(step, row) ?? [];
      examined.add(step.handler + row.item);
      if (found.has(row.item)) continue;
      if (column === undefined) {
        if (isFull(step)) yield describeLimit(step, row);
      } else if (isSilent || isRead) {
        const writes = index.of(row.item).filter((write) => write.step.order < step.order);
        const setter = writes.findLast(
          ({ before, after }) => valueIn(before, column) !== valueIn(after, column),
        );
        // To change a row so that a query no longer finds it is also how work is marked as done.
        const hasNeverMatched = setter?.before === undefined;
        const isNamed = countSubjects(facts, row) > 0 || (isRead && faults.length > 0);
        yield { ...describeCondition(step, setter ?? row, column), isClue: !hasNeverMatched || !isNamed };
      }
    }
  }
}

/** How far a row is from matching a query. A wrong value counts more than a missed range, and another key rules it out. */
function distanceTo(row: ItemAccess, step: Step): number {
  const unmet = unmetConditions(step, row);
  if (!unmet) return Infinity;
  const exact = step.query?.filters.filter((filter) => filter.in && unmet.includes(filter.column)) ?? [];
  const isOtherKey = exact.some(
    (filter) => filter.in?.size === 0 || valueIn(row.key, filter.column) !== undefined,
  );
  return isOtherKey ? Infinity : unmet.length + exact.length;
}

/** Each shard reads up to a query's limit, so not all that was read is returned. */
function itemsReturned(step: Step): ItemAccess[] {
  const rows = step.result?.value;
  if (!step.query || !Array.isArray(rows)) return itemsRead(step);
  const returned = new Set<unknown>(rows);
  return itemsRead(step).filter(({ before }) => returned.has(before));
}

function describeLimit(step: Step, row: ItemAccess): Finding {
  return {
    step,
    related: [row.step],
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} does not get ${say.item(row)} from ${say.call(step)}`,
        `the row matches, but other rows fill the query’s \`limit\` of ${step.query?.limit}`,
      ),
  };
}

function describeCondition(step: Step, write: ItemAccess, column: string): Finding {
  return {
    step,
    related: [write.step],
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} passes over ${say.item(write)}: ${say.call(step)} asks for \`${column}\` to be ${say.value(valueIn(step.args?.[0], column))}`,
        `${say.actor(write.step)} has set it to ${say.value(valueIn(write.after, column))}${say.inLine(write.step)}`,
      ),
  };
}

/** A query stops at its limit, and no other follows it. */
export function* findFullPages({ steps }: Facts): Iterable<Finding> {
  for (const step of steps.filter((each) => isFull(each) && resultCountOf(each) > 1)) {
    // A response of one page is meant to stop there.
    const output = step.causes[0]?.output;
    if (Array.isArray(output) && output.length === resultCountOf(step)) continue;
    if (callsAfter(step).some(({ call }) => call === step.call)) continue;
    yield {
      step,
      related: [],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.call(step)} stops at its \`limit\` of ${step.query?.limit} rows, and ${say.actor(step)} reads no further page`,
        ),
    };
  }
}

/** The last job that finds a row of the evidence leaves it as it is. */
export function* findIdleJobs(facts: Facts): Iterable<Finding> {
  if (!facts.isSilent) return;
  for (const query of queriesOfJobs(facts)) {
    const found = new Set(itemsReturned(query).map(({ item }) => item));
    const row = rowsAt(facts, query).find(({ item }) => found.has(item));
    if (!row) continue;
    const later = callsAfter(query);
    if (later.flatMap(itemsWritten).some(({ item }) => item === row.item)) return;
    const others = facts.subjects.filter((subject) => !mentions(row.key, subject));
    const [unused] = others.flatMap((subject) => findUnusedResult(later, subject) ?? []);
    const last = later.at(-1);
    yield {
      step: last ?? query,
      related: [query, unused?.source],
      isClue: !unused,
      describe(say) {
        const finds = `${say.actor(query)} finds ${say.item(row)}${say.inLine(query)}, but leaves it unchanged`;
        const ending = last ? `it ends with ${say.callWithArguments(last)}` : 'it makes no further call';
        if (!unused) return say.sentences(finds, ending);
        const { subject, source } = unused;
        const asked = last?.query?.filters.find((filter) => filter.in)?.in?.size ?? 0;
        const detail = last && asked > 1 ? `${say.call(last)} looks up only ${asked} others` : ending;
        return say.sentences(
          finds,
          `\`${subject}\` is among the ${resultCountOf(source)} results of ${say.call(source)}, but no later call uses it: ${detail}`,
        );
      },
    };
    return;
  }
}

/** The call whose list of results has the subject, if no call passes it on. */
function findUnusedResult(
  calls: readonly Step[],
  subject: string,
): { subject: string; source: Step } | undefined {
  if (calls.some(({ args }) => mentions(args, subject))) return undefined;
  const source = calls.findLast((call) => resultCountOf(call) > 1 && mentions(call.result, subject));
  return source && { subject, source };
}

/** A message of the evidence waits long for its worker, or is still being worked on when the witness reads. */
export function* findLateMessages({ steps, witness, until, seen }: Facts): Iterable<Finding> {
  for (const step of steps.filter(({ callee, isFault }) => callee === 'queue' && !isFault)) {
    if (step.causes.length > 1 || valueIn(step.args?.[1], 'delayMs')) continue;
    const queue = step.call?.split('.')[0];
    const work = step.causes[0]?.steps.filter((each) => each.handler === queue) ?? [];
    const start = work.find(({ at }) => at >= step.at);
    const waitedMs = Math.min(start?.attempt?.startedAt ?? until, until) - step.at;
    const read = witness.isRead && !belongsTo(step, [witness]) ? seen[0]?.step : undefined;
    const isUnfinished = (each: Step): boolean => each.order > (read?.order ?? 0) || each.note === unanswered;
    const isOvertaken = read && step.order < read.order && (!start || work.some(isUnfinished));
    if (waitedMs < longWaitMs && !isOvertaken) continue;
    yield {
      step,
      related: [read],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} leaves work to a queue, with ${say.call(step)}`,
          isOvertaken
            ? `no worker has finished it ${say.timeBetween(step, read)} later, when ${say.actor(read)} reads`
            : `for ${formatStoryTime(waitedMs)}, no worker makes a call for that message`,
        ),
    };
  }
}

/** A worker acknowledges a batch, although none of its lines has made a call for each message. */
export function* findUnfinishedBatches({ steps }: Facts): Iterable<Finding> {
  for (const attempt of new Set(steps.flatMap((step) => step.attempt ?? []))) {
    const { messages, calls, hasSucceeded } = attempt;
    if (messages.length < 2 || !hasSucceeded) continue;
    const counts = new Map<number | undefined, number>();
    for (const { line } of calls) counts.set(line, (counts.get(line) ?? 0) + 1);
    const most = Math.max(0, ...counts.values());
    const step = steps.findLast((each) => each.attempt === attempt);
    if (!step || most >= messages.length) continue;
    const times = most === 1 ? 'once' : `${most} times`;
    yield {
      step,
      related: [],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} receives a batch of ${messages.length} messages, and acknowledges them all`,
          most === 0
            ? 'it makes no call'
            : `it makes each of its calls at most ${times}, and ends after ${say.call(step)}`,
        ),
    };
  }
}
