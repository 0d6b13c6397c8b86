/** Clues that a handler's work is not atomic, although no fault has hit it. */
import { itemsWritten } from '../write-index.ts';
import {
  belongsTo,
  callsAfter,
  callsBefore,
  isCommit,
  isInTransaction,
  type Facts,
  type Finding,
} from './facts.ts';

export function* findUnawaitedCalls({ steps }: Facts): Iterable<Finding> {
  const step = steps.find((each) => each.attempt?.unawaitedCall === each);
  if (!step) return;
  const hasWritten = [step, ...callsAfter(step)].some(({ writes }) => writes);
  yield {
    step,
    related: [],
    isClue: true,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} returns without waiting for ${say.call(step)}`,
        step.callee === 'database' && !hasWritten && 'it writes nothing after that',
      ),
  };
}

/** A third party or a queue is called from a transaction that has not committed when the failure shows. */
export function* findEffectsInTransactions({ steps, until }: Facts): Iterable<Finding> {
  for (const step of steps.filter(({ callee }) => callee === 'external' || callee === 'queue')) {
    // A job may run several transactions at once.
    if (step.attempt?.role !== 'service') continue;
    const statement = callsBefore(step).findLast(({ callee }) => callee === 'database');
    const commit = callsAfter(step).find(isCommit);
    if (!statement || !isInTransaction(statement) || (commit?.writes && commit.at <= until)) continue;
    yield {
      step,
      related: [],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} calls ${say.call(step)} before its transaction has committed`,
          'that call is not undone if the transaction fails or runs again',
        ),
    };
  }
}

/** A request's first write succeeds, its next one is refused, and it does not undo the first. */
export function* findPartialWrites({ steps }: Facts): Iterable<Finding> {
  for (const step of steps.filter(
    ({ result, attempt }) => result?.value === false && attempt?.role === 'service',
  )) {
    const [write] = callsBefore(step)
      .filter(({ call }) => call === step.call)
      .flatMap(itemsWritten);
    if (!write || callsAfter(step).some(({ writes }) => writes)) continue;
    yield {
      step,
      related: [write.step],
      isClue: true,
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} ${say.write(write)}`,
          `its next ${say.call(step)} returns \`false\`, and it does not undo the first write`,
        ),
    };
  }
}

/** What a request does after its last call to a third party, if only an audit shows the failure. */
export function* findLastEffect({ steps, witness, isSilent }: Facts): Iterable<Finding> {
  const served = steps.filter(({ callee, isFault }) => callee === 'external' && !isFault);
  const step = served.at(-1);
  if (!step || !isSilent || !belongsTo(step, [witness])) return;
  const last = callsAfter(step).findLast((call) => steps.includes(call));
  yield {
    step,
    related: [last],
    isClue: true,
    describe: (say) =>
      say.sentences(
        `${say.actor(step)} ${say.outcome(step)}`,
        `it ends ${last ? `after ${say.call(last)}` : 'there'}, and this request makes no further successful call to \`${step.component}\``,
      ),
  };
}
