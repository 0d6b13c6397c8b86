/** Clues for a failure that fits no pattern: where the witness's data came from, and what became of the evidence's writes. */
import type { Step } from '../../trail.ts';
import { itemsRead, type ItemAccess } from '../write-index.ts';
import {
  belongsTo,
  callsBefore,
  isChange,
  mentions,
  countSubjects,
  isCommit,
  isSameRequest,
  valueIn,
  type Facts,
  type Finding,
} from './facts.ts';

/** The witness misses an item that another has deleted. */
export function* findDeletions({ seen, index, witness }: Facts): Iterable<Finding> {
  for (const read of seen.filter(({ before, step }) => before === undefined && step.callee !== 'cache')) {
    const earlier = index.of(read.item).filter(({ step }) => step.order < read.step.order);
    const deletion = earlier.findLast(isChange);
    if (!deletion || deletion.after !== undefined || belongsTo(deletion.step, [witness])) continue;
    const { step } = deletion;
    const writers = earlier.map((write) => write.step).filter(({ order }) => order < step.order);
    const writer = writers.findLast(({ causes }) => causes !== step.causes);
    yield {
      step,
      related: [writer, read.step],
      isClue: true,
      describe(say) {
        const age = writer ? `, ${say.timeBetween(writer, step)} after ${say.actor(writer)} wrote it` : '';
        return say.sentences(
          `${say.actor(step)} ${say.write(deletion)}${age}`,
          `${say.actor(read.step)} then does not find it${say.inLine(read.step)}`,
        );
      },
    };
  }
}

/** The witness changes an item that an earlier request of the evidence has written. */
export function* findOverwrites(facts: Facts): Iterable<Finding> {
  const { written, index, witness } = facts;
  const changes = written.filter(({ step }) => belongsTo(step, [witness])).filter(isChange);
  for (const write of changes.sort((a, b) => countSubjects(facts, b) - countSubjects(facts, a))) {
    const { step, item } = write;
    const earlier = index.lastBefore(item, step);
    const isShared = written.some((other) => other.item === item && !belongsTo(other.step, [witness]));
    if (!earlier || !isShared || belongsTo(earlier.step, [witness])) continue;
    const isRepeat = earlier.step.causes.some((trail) => isSameRequest(trail, witness));
    const input = isRepeat ? 'although it repeats that request, with the same input' : 'for the input';
    yield {
      step,
      related: [earlier.step],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(earlier.step)} ${say.write(earlier)}`,
          `${say.timeBetween(earlier.step, step)} later, ${say.actor(step)} ${say.write(write, 'it')}, ${input} ${say.value(witness.steps[0]?.args?.[0])}`,
        ),
    };
  }
}

/** Larger numbers are times, which correct designs move in both directions. */
const maxCounter = 1e11;

/** A number that has only ever grown, such as a version, is set back. */
export function* findSetbacks({ written, index }: Facts): Iterable<Finding> {
  for (const write of written.toReversed()) {
    const { step, item, table, before, after } = write;
    if (!table || !before || !after || step.call?.endsWith('.increment')) continue;
    const earlier = index.of(item).filter((each) => each.step.order < step.order);
    for (const [column, value] of Object.entries(after)) {
      const growthIn = (each: ItemAccess): number =>
        Number(valueIn(each.after, column)) - Number(valueIn(each.before, column) ?? 0);
      if (typeof value !== 'number' || value <= 0 || value > maxCounter || !(growthIn(write) < 0)) continue;
      const raise = earlier.findLast((each) => growthIn(each) > 0);
      if (!raise?.before || earlier.some((each) => growthIn(each) < 0)) continue;
      yield {
        step,
        related: [raise.step],
        isClue: true,
        describe: (say) =>
          say.sentences(
            `${say.actor(step)} ${say.write(write)}`,
            `that sets \`${column}\` back, ${say.timeBetween(raise.step, step)} after ${say.actor(raise.step)} raised it`,
          ),
      };
    }
  }
}

/** The last writer of what the witness has read. Items that the evidence or the message names come first. */
export function* findLastWriters(facts: Facts): Iterable<Finding> {
  const { seen, written, index, witness, isSilent, steps } = facts;
  if (isSilent && written.some(({ step }) => belongsTo(step, [witness]))) return;
  const weightOf = (read: ItemAccess): number =>
    countSubjects(facts, read) + Number(written.some(({ item }) => item === read.item));
  const orderOf = ({ item, step }: ItemAccess): number => index.lastBefore(item, step)?.step.order ?? 0;
  const relevant = seen.filter(
    (read) => read.before !== undefined && (!read.isQueried || weightOf(read) > 0),
  );
  for (const read of relevant.sort((a, b) => weightOf(b) - weightOf(a) || orderOf(b) - orderOf(a))) {
    const write = index.lastBefore(read.item, read.step);
    if (!write || belongsTo(write.step, [witness])) continue;
    const isBetween = ({ order, callee }: Step): boolean =>
      callee !== undefined && order > write.step.order && order < read.step.order;
    const between = steps.filter(
      (step) => isBetween(step) && !belongsTo(step, [witness, ...write.step.causes]),
    );
    const other = between.findLast(({ writes }) => writes) ?? (witness.isRead ? between[0] : undefined);
    yield {
      step: other ?? (witness.isRead ? write.step : read.step),
      related: [write.step, read.step],
      isClue: true,
      describe(say) {
        const writes = `${say.actor(write.step)} ${say.write(write)}`;
        if (other)
          return say.sentences(
            writes,
            `${say.actor(other)} later ${say.outcome(other)}, but leaves ${say.item(write)} as it is for ${say.actor(read.step)} to read`,
          );
        const isShort = witness.ok && witness.output !== undefined && !(witness.output instanceof Object);
        const answer = isShort ? `, and answers ${say.value(witness.output)}` : '';
        return say.sentences(
          writes,
          `${say.timeBetween(write.step, read.step)} later, ${say.actor(read.step)} finds it with ${say.callWithArguments(read.step)}${answer}`,
        );
      },
    };
  }
}

/** A client downloads an object that never existed. */
export function* findUnwrittenObjects({ seen, index, written }: Facts): Iterable<Finding> {
  const read = seen.find(({ step, item }) => !step.call && index.of(item).length === 0);
  const other = written.at(-1)?.step;
  if (!read) return;
  yield {
    step: other ?? read.step,
    related: [read.step],
    describe: (say) =>
      say.sentences(
        `${say.actor(read.step)} asks for ${say.item(read)}, which nothing has written`,
        other && `before that, ${say.actor(other)} ${say.outcome(other)}`,
      ),
  };
}

/** The call that a third party objects to, and the read that led to it. */
export function* findRevealingCall({ revealingCall: step, subjects, index }: Facts): Iterable<Finding> {
  if (!step) return;
  const reads = callsBefore(step).filter((call) => call.reads && call.result);
  const source = reads.findLast(({ result }) => mentions(result, subjects.at(-1) ?? '')) ?? reads.at(-1);
  const read = source && itemsRead(source).find(({ before }) => mentions(before, subjects.at(-1) ?? ''));
  const writer = read && index.lastBefore(read.item, read.step)?.step;
  yield {
    step,
    related: [source, writer],
    isClue: true,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} calls ${say.callWithArguments(step)}`,
        source && `${say.timeBetween(source, step)} before, it ${say.outcome(source)}`,
        writer && `${say.actor(writer)} wrote that ${say.timeBetween(writer, step)} before the call`,
      ),
  };
}

/** What the witness does last, and what the request before it has written. */
export function* findLastCall({ steps, written, witness, index, isSilent }: Facts): Iterable<Finding> {
  const isEmptyCommit = (step: Step): boolean => !step.writes && isCommit(step);
  const step = steps.findLast((each) => each.callee && belongsTo(each, [witness]) && !isEmptyCommit(each));
  if (!step) return;
  const other = written.findLast((write) => !belongsTo(write.step, [witness]))?.step;
  const context = other ?? callsBefore(step).findLast(({ reads, result }) => reads && result);
  const row = written.find((write) => belongsTo(write.step, [witness]));
  const final = isSilent && row ? index.of(row.item).at(-1) : undefined;
  yield {
    step: final?.step ?? step,
    related: [step, context],
    isClue: true,
    describe(say) {
      if (final)
        return say.sentences(
          `${say.actor(final.step)} ${say.write(final)}, and nothing writes it after that`,
        );
      return say.sentences(
        context && `${say.actor(context)} ${say.outcome(context)}`,
        `in its last call, ${say.actor(step)} ${say.outcome(step)}`,
      );
    },
  };
}
