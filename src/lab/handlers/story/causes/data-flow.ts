/** Clues for a failure that fits no pattern: where the witness's data came from, and what became of the evidence's writes. */
import type { Step } from '../../trail.ts';
import type { ItemAccess } from '../write-index.ts';
import { belongsTo, callsBefore, isChange, mentions, type Facts, type Finding } from './facts.ts';

/** The witness misses an item that another has deleted. */
export function* findDeletions({ seen, index, witness }: Facts): Iterable<Finding> {
  for (const read of seen.filter(({ before, step }) => before === undefined && step.callee !== 'cache')) {
    const earlier = index.of(read.item).filter(({ step }) => step.order < read.step.order);
    const deletion = earlier.findLast(isChange);
    if (!deletion || deletion.after !== undefined || belongsTo(deletion.step, [witness])) continue;
    const writer = index.lastBefore(read.item, deletion.step)?.step;
    const { step } = deletion;
    yield {
      step,
      related: [writer, read.step],
      isClue: !witness.isRead,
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
export function* findOverwrites({ written, index, witness }: Facts): Iterable<Finding> {
  for (const write of written.filter(({ step }) => belongsTo(step, [witness])).filter(isChange)) {
    const { step, item } = write;
    const earlier = index.lastBefore(item, step);
    const isShared = written.some((other) => other.item === item && !belongsTo(other.step, [witness]));
    if (!earlier || !isShared || belongsTo(earlier.step, [witness])) continue;
    yield {
      step,
      related: [earlier.step],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(earlier.step)} ${say.write(earlier)}`,
          `${say.timeBetween(earlier.step, step)} later, ${say.actor(step)} ${say.write(write, 'it')}`,
        ),
    };
  }
}

/** The last writer of what the witness has read. Items that the evidence or the message names come first. */
export function* findLastWriters({
  seen,
  written,
  index,
  witness,
  subjects,
  isSilent,
}: Facts): Iterable<Finding> {
  if (isSilent && !witness.isRead && written.some(({ step }) => belongsTo(step, [witness]))) return;
  const weightOf = (read: ItemAccess): number =>
    subjects.filter((subject) => mentions(read.key, subject)).length +
    Number(written.some(({ item }) => item === read.item));
  const relevant = seen.filter((read) => !read.isQueried || weightOf(read) > 0);
  for (const read of relevant.toReversed().sort((a, b) => weightOf(b) - weightOf(a))) {
    const write = index.lastBefore(read.item, read.step);
    if (!write || read.before === undefined || belongsTo(write.step, [witness])) continue;
    const use = read.step.result?.value === false ? 'gets `false` for it from' : 'reads it with';
    yield {
      step: write.step,
      related: [read.step],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(write.step)} ${say.write(write)}`,
          `that is still its last write ${say.timeBetween(write.step, read.step)} later, when ${say.actor(read.step)} ${use} ${say.call(read.step)}`,
        ),
    };
  }
}

/** The call that a third party objects to, and the read that led to it. */
export function* findRevealingCall({ revealingCall: step, subjects }: Facts): Iterable<Finding> {
  if (!step) return;
  const reads = callsBefore(step).filter((call) => call.reads && call.result);
  const source = reads.findLast(({ result }) => mentions(result, subjects.at(-1) ?? '')) ?? reads.at(-1);
  yield {
    step,
    related: [source],
    isClue: true,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} calls ${say.callWithArguments(step)}`,
        source && `${say.timeBetween(source, step)} before, it ${say.outcome(source)}`,
      ),
  };
}

/** What the witness does last, and what the request before it has written. */
export function* findLastCall({ steps, written, witness, index, isSilent }: Facts): Iterable<Finding> {
  const isEmptyCommit = ({ call, writes }: Step): boolean =>
    !writes && call?.endsWith('.transaction') === true;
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
