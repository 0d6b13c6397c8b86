/** Causes in which something takes effect twice, or is mistaken for a repeat. */
import { isRecord } from '../../../../domain/is-record.ts';
import type { Step } from '../../trail.ts';
import { areEqual } from '../../values.ts';
import type { ItemAccess } from '../write-index.ts';
import { belongsTo, isChange, isSameRequest, type Detector, type Facts, type Finding } from './facts.ts';
import type { Phrases } from './phrases.ts';

/** The input of a call to a third party. */
function inputOf({ args: [input] = [] }: Step): { key: unknown; content: unknown } {
  if (!isRecord(input)) return { key: undefined, content: input };
  const { idempotencyKey: key, ...content } = input;
  return { key, content };
}

const isForSameRequest = (a: Step, b: Step): boolean =>
  a.causes.some((one) => b.causes.some((other) => isSameRequest(one, other)));

/** A third party ignores a call because a different one had its idempotency key. */
export function* findReusedKeys({ journal, nearby, evidence }: Facts): Iterable<Finding> {
  const served = journal.thirdPartyCalls;
  for (const { step } of served.filter((call) => call.isIgnored && nearby.includes(call.step))) {
    const { key, content } = inputOf(step);
    const earlier = served.filter((call) => !call.isIgnored && call.step.order <= step.order);
    const first = earlier.findLast((call) => inputOf(call.step).key === key)?.step;
    if (!first) continue;
    const isSameCall = first.call === step.call && areEqual(inputOf(first).content, content);
    const areRequests = [first, step].every(({ attempt }) => attempt?.role === 'service');
    if (isSameCall && (!areRequests || isForSameRequest(first, step))) continue;
    yield {
      step,
      related: [first],
      isClue: !belongsTo(step, evidence),
      describe: (say) =>
        say.sentences(
          `\`${step.component}\` ignores ${say.call(step)} as a repeat, because its idempotency key ${say.value(key)} is not new`,
          `${say.timeBetween(first, step)} earlier, ${say.actor(first)} used the same key for a different ${isSameCall ? 'request' : `call, ${say.value(inputOf(first).content)}`}`,
        ),
    };
  }
}

/** A third party carries out the same call twice. */
export function* findRepeatedCalls({ journal, steps, revealingCall, until }: Facts): Iterable<Finding> {
  const served = journal.thirdPartyCalls.filter(({ isIgnored, step }) => !isIgnored && step.at <= until);
  const calls = served.map(({ step }) => step);
  const suspects = revealingCall ? [revealingCall] : steps.filter((step) => calls.includes(step));
  for (const suspect of suspects.toReversed()) {
    const { content } = inputOf(suspect);
    const same = calls.filter(
      (each) => each.call === suspect.call && areEqual(inputOf(each).content, content),
    );
    const [first, step] = same.slice(-2);
    // A third party that is only asked for data may be asked any number of times.
    if (!first || !step || (!revealingCall && typeof step.result?.value === 'object')) continue;
    yield {
      step,
      related: [first],
      isClue: !revealingCall,
      describe: (say) =>
        say.sentences(
          `\`${step.component}\` carries out ${say.call(step)} twice, for ${say.list([say.actor(first), say.actor(step)])}, ${describeKeys(first, step, say)}`,
        ),
    };
  }
}

function describeKeys(first: Step, second: Step, say: Phrases): string {
  const one = inputOf(first).key;
  const other = inputOf(second).key;
  if (one !== other) return `with different idempotency keys: ${say.value(one)} and ${say.value(other)}`;
  if (one === undefined) return 'with the same input and no idempotency key';
  return `because it no longer knows the idempotency key after ${say.timeBetween(first, second)}`;
}

/** One line changes a store twice for one request, after a retry or a redelivery. */
export const findRetriedWrites: Detector = (facts) => findRepeatedWrites(facts, true);

/** One line changes a store for each of two requests with the same input. */
export const findDuplicateWrites: Detector = (facts) => findRepeatedWrites(facts, false);

function* findRepeatedWrites({ written, seen, faults, witness }: Facts, isRetry: boolean): Iterable<Finding> {
  const changes = written.filter(isChange).filter(({ step }) => !step.causes[0]?.isRead);
  const isSeen = ({ item }: ItemAccess): boolean => seen.some((read) => read.item === item);
  for (const write of new Set([...changes.filter(isSeen), ...changes])) {
    const { step } = write;
    const isIncrement = /increment$/i.test(step.call ?? '');
    // Equal requests often change one row in turn, as the claims of a job do.
    if (step.isFault || !(isRetry || isIncrement || witness.isRead)) continue;
    const isRepeated = (earlier: ItemAccess): boolean => {
      if (belongsTo(step, earlier.step.causes) !== isRetry) return false;
      if (earlier.step === step) return earlier.item === write.item && faults.includes(step);
      const isSameLine = earlier.step.line === step.line && earlier.step.call === step.call;
      const areBothNew = earlier.before === undefined && write.before === undefined;
      const isOtherCopy = areBothNew && earlier.table === write.table && step.attempt?.role === 'service';
      const isNewCall = earlier.step.attempt !== step.attempt || earlier.step.isFault === true;
      const isSameEffect = earlier.item === write.item || isOtherCopy;
      return isSameLine && isSameEffect && isNewCall && isForSameRequest(earlier.step, step);
    };
    const first = changes.slice(0, changes.indexOf(write)).find(isRepeated);
    if (!first) continue;
    const followsFault = faults.length > 0 || (isIncrement && first.step.attempt?.hasSucceeded === false);
    yield {
      step,
      related: [first.step],
      isClue: !isRetry || !followsFault,
      describe(say) {
        const repeat = isRetry
          ? 'the line runs again for the same request, and'
          : `${say.actor(step)}, for a request with the same input,`;
        const item = first.item === write.item ? 'it again' : say.item(write);
        return say.sentences(
          `${say.actor(first.step)} ${say.write(first)}; ${repeat} ${say.write(write, item)}`,
          !isRetry &&
            first.step.attempt?.process !== step.attempt?.process &&
            'the two run in different processes, which share no variables',
        );
      },
    };
  }
}
