/** Causes in which a request gets old data or none: from a replica, a cache, a CDN or its instance's memory. */
import { isRecord } from '../../../../domain/is-record.ts';
import { relevance, type Step, type Trail } from '../../trail.ts';
import { areEqual } from '../../values.ts';
import type { Journal } from '../journal.ts';
import { formatStoryTime } from '../readable.ts';
import { itemsRead, type ItemAccess } from '../write-index.ts';
import {
  belongsTo,
  callsAfter,
  hasReadDatabase,
  isChange,
  isSameRequest,
  unmetConditions,
  countSubjects,
  type Facts,
  type Finding,
} from './facts.ts';

export function* findReplicaLag({ nearby, written, index, witness, faults }: Facts): Iterable<Finding> {
  for (const step of nearby.filter((each) => each.relevance === relevance.stale).toReversed()) {
    const isReadAgain = (later: Step): boolean =>
      later.call === step.call && areEqual(later.args?.[0], step.args?.[0]);
    if (callsAfter(step).some(isReadAgain)) continue;
    const seen = new Map(itemsRead(step).map(({ item, before }) => [item, before]));
    const matching = written.filter((write) => unmetConditions(step, write)?.length === 0);
    const items = [...matching.map(({ item }) => item), ...seen.keys()];
    const latest = items.flatMap((item) => index.lastBefore(item, step) ?? []);
    const missed = latest.find(({ item, after }) => !areEqual(seen.get(item), after));
    if (!missed) continue;
    yield {
      step,
      related: [missed.step],
      isComplete: true,
      isClue: faults.length === 0 && !belongsTo(step, [witness]),
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} reads from a replica that is behind, with ${say.call(step)}`,
          `the replica lacks the write to ${say.item(missed)} that ${say.actor(missed.step)} made ${say.timeBetween(missed.step, step)} earlier`,
        ),
    };
  }
}

/** A response that has been cached for less than this was more likely wrong from the start. */
const longCachedMs = 1_000;

const isCached = ({ ok, runs, steps }: Trail): boolean =>
  ok && runs === 0 && steps.at(-1)?.note !== undefined;

/** The `cacheFor` behind a response that came from a CDN. */
export function findCacheFor({ cacheForCalls }: Journal, request: Trail): Step | undefined {
  if (!isCached(request)) return undefined;
  return cacheForCalls.findLast(
    ({ at, causes: [trail] }) =>
      at <= request.answeredAt &&
      trail &&
      isSameRequest(trail, request) &&
      areEqual(trail.output, request.output),
  );
}

export function* findCachedResponse({ evidence, journal }: Facts): Iterable<Finding> {
  const request = evidence.at(-1);
  const step = request?.steps.at(-1);
  if (!request || !step || !isCached(request)) return;
  const permit = findCacheFor(journal, request);
  yield {
    step: permit ?? step,
    related: [step],
    isClue: !permit || step.at - permit.at < longCachedMs,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} is answered ${step.note}`,
        permit &&
          `${say.timeBetween(permit, step)} earlier, ${say.actor(permit)} let caches keep that response for ${formatStoryTime(Number(permit.args?.[0]))}, with ${say.call(permit)}`,
      ),
  };
}

/** A handler answers without a call: since an error, after a restart, or on another instance than before. */
export function* findMemoryUse({ witness, steps, journal }: Facts): Iterable<Finding> {
  const step = witness.steps.findLast(({ attempt }) => attempt);
  const attempt = step?.attempt;
  if (!step || !attempt?.hasSucceeded || attempt.calls.length > 0) return;
  const { previousCall, process } = attempt;
  if (previousCall?.isFault && previousCall.order < step.order) {
    yield {
      step: previousCall,
      isComplete: true,
      related: [step],
      describe: (say) =>
        say.sentences(
          `${say.call(previousCall)} fails on ${process.name}, and \`${step.handler}\` makes no call there from then on`,
          `${say.timeBetween(previousCall, step)} later, ${say.actor(step)} still answers from that instance’s memory alone`,
        ),
    };
  }
  const other = steps.findLast(
    (each) => each.attempt?.role === 'service' && each.attempt.process !== process,
  );
  const otherName = other?.attempt?.process.name;
  const hasRestarted = otherName === process.name;
  const restart = journal.events.findLast(({ order }) => hasRestarted && order < step.order);
  const place = hasRestarted ? 'before that instance restarted' : `on ${otherName}, which has its own`;
  yield {
    step,
    related: [other, restart],
    isClue: other === undefined,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} calls no store, so it has only the variables of ${process.name}`,
        other && `${say.actor(other)} ran ${place}`,
      ),
  };
}

/** A request misses an item, or creates it anew, because a cache has lost it or it has expired. */
export function* findVanishedItems(facts: Facts): Iterable<Finding> {
  const { index, seen, written, nearby, faults, evidence } = facts;
  const uses = [...seen, ...written.toReversed(), ...nearby.flatMap(itemsRead).toReversed()];
  const examined = new Set<string>();
  for (const use of uses.sort((a, b) => countSubjects(facts, b) - countSubjects(facts, a))) {
    if (examined.has(use.item)) continue;
    examined.add(use.item);
    const earlier = index.of(use.item).filter(({ step }) => step.order < use.step.order);
    const miss = [...earlier, use].findLast(({ before }) => before === undefined);
    const last = miss && index.lastBefore(use.item, miss.step);
    if (!miss || !last || miss.step.relevance === relevance.stale) continue;
    const isLost = last.step.causes.length === 0;
    const ttlMs = expiredTtlOf(earlier, miss);
    if (!isLost && (last.after === undefined || ttlMs === undefined)) continue;
    // A miss that is followed by a read of the database is what a cache is for.
    const fallsBack = miss.step.callee === 'cache' && hasReadDatabase(miss.step);
    const isNamed = countSubjects(facts, use) > 0;
    const isCentral = isNamed || (belongsTo(use.step, evidence) && miss.step.callee !== 'cache');
    // Entries expire all the time.
    if (!isLost && (fallsBack || !isCentral)) continue;
    yield {
      step: isLost ? miss.step : last.step,
      related: [last.step, miss.step],
      isComplete: isLost,
      isClue: (fallsBack || !isCentral) && !faults.includes(last.step),
      describe(say) {
        const finds = `does not find it${say.inLine(miss.step)}`;
        const outcome = miss.after === undefined ? finds : say.write(miss, 'it anew');
        const expiry = (): string =>
          `${say.item(miss)}, which ${say.actor(last.step)} writes${say.inLine(last.step)}, expires after its TTL of ${formatStoryTime(ttlMs ?? 0)}`;
        return say.sentences(
          isLost ? `${say.item(miss)} is lost in a restart of ${say.actor(last.step)}` : expiry(),
          `${say.actor(miss.step)} then ${outcome}`,
        );
      },
    };
  }
}

/** The TTL that a write has asked for. That of a commit is in one of its statements. */
function ttlOf({ step, table }: ItemAccess): number | undefined {
  const statements = step.attempt?.calls.filter(({ call }) => call?.startsWith(`tx.${table}.`)) ?? [];
  const options = [step, ...statements].map(({ args = [] }) => args.slice(1).at(-1)).filter(isRecord);
  return options.map(({ ttlMs }) => ttlMs).find((ttlMs) => typeof ttlMs === 'number');
}

/** The TTL of an item's last life before a miss, if that much time has passed. */
function expiredTtlOf(writes: readonly ItemAccess[], miss: ItemAccess): number | undefined {
  const earlier = writes.filter(({ step }) => step.order < miss.step.order);
  const life = earlier.slice(earlier.findLastIndex(({ before }) => before === undefined));
  const expired = life.findLast((write) => write.step.at + (ttlOf(write) ?? Infinity) <= miss.step.at);
  return expired && ttlOf(expired);
}

/** The witness reads a cache entry that is older than a write of the evidence. */
export function* findStaleEntries({ seen, written, index, witness }: Facts): Iterable<Finding> {
  for (const read of seen.filter(({ step, before }) => step.callee === 'cache' && before !== undefined)) {
    const fill = index.lastBefore(read.item, read.step);
    if (!fill) continue;
    const isBetween = ({ step }: ItemAccess): boolean =>
      step.order > fill.step.order && step.order < read.step.order && step.callee === 'database';
    const missed = written.filter(isBetween).findLast(isChange);
    if (!missed || belongsTo(missed.step, [witness, ...fill.step.causes])) continue;
    yield {
      step: read.step,
      related: [fill.step, missed.step],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(read.step)} reads ${say.item(read)}, last written ${say.timeBetween(fill.step, read.step)} earlier by ${say.call(fill.step)}`,
          `in between, ${say.actor(missed.step)} ${say.write(missed)}, but nothing updates or deletes the entry`,
        ),
    };
  }
}
