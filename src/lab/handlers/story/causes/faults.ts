/** Causes that start with a fault, and what the handlers do or omit after it. */
import { relevance, type Step, type Trail } from '../../trail.ts';
import { areEqual } from '../../values.ts';
import type { Journal } from '../journal.ts';
import { itemsRead, itemsWritten } from '../write-index.ts';
import {
  callsAfter,
  callsBefore,
  isChange,
  isSameRequest,
  isCommit,
  type Facts,
  type Finding,
} from './facts.ts';
import type { Phrases } from './phrases.ts';

/** A fault as a clause. */
export function describeFault(fault: Step, say: Phrases): string {
  const { call, note = '', attempt } = fault;
  if (call) return `in ${say.actor(fault)}, ${say.call(fault)} ${note}`;
  const previous = callsBefore(fault).at(-1);
  if (previous) return `after ${say.call(previous)}, ${say.actor(fault)} ${note}`;
  // Other notes have a subject of their own.
  if (attempt || /^(is|restarts|goes)\b/.test(note)) return `${say.actor(fault)} ${note}`;
  return `in ${say.actor(fault)}, ${note}`;
}

/** A failover loses a write, or a queue gives up a message. */
export function* findLosses({ steps }: Facts): Iterable<Finding> {
  for (const loss of steps.filter((step) => step.relevance === relevance.lost)) {
    const calls = callsBefore(loss);
    const write = calls.findLast(({ writes, callee }) => writes && callee === 'database');
    const failure = calls.findLast(({ isFault }) => isFault);
    const isFailover = loss.isFault && write;
    yield {
      step: (isFailover ? write : failure) ?? loss,
      related: [loss],
      isComplete: true,
      describe(say) {
        if (isFailover)
          return say.sentences(`${say.actor(write)} writes with ${say.call(write)}, but then ${loss.note}`);
        return say.sentences(failure && describeFault(failure, say), `${say.actor(loss)} ${loss.note}`);
      },
    };
  }
}

/** A failed call or a crash, with the handler's reaction and that of the retry. */
export function* findFaults({ faults, steps, nearby, index, witness }: Facts): Iterable<Finding> {
  const isInjected = faults.length > 0;
  const met = (steps.some(({ isFault }) => isFault) ? steps : nearby).filter(({ isFault }) => isFault);
  // A failed call that leaves nothing half done, and is made up for by a retry, is harmless.
  const isSuspect = (fault: Step): boolean =>
    fault.attempt?.hasSucceeded === true ||
    !witness.ok ||
    [...callsBefore(fault), fault].some(hasEffect) ||
    (steps.includes(fault) && !retryOf(fault, nearby)[0]?.attempt?.hasSucceeded);
  const candidates = isInjected ? faults : met.filter(isSuspect);
  for (const fault of candidates.filter(({ attempt }) => attempt).toReversed()) {
    if (fault.relevance === relevance.lost) continue;
    const retry = retryOf(fault, nearby);
    // A write that arrives after the retry undoes what came in between.
    const [late] = retry.some(({ order }) => order < fault.order) ? itemsWritten(fault).filter(isChange) : [];
    const replaced = late && index.lastBefore(late.item, fault);
    yield {
      step: fault,
      related: [retry.at(-1), replaced?.step],
      isClue: !isInjected,
      // Of two faults, the first must be named too.
      isComplete: faults.every(({ attempt }) => !attempt || attempt === fault.attempt),
      describe(say) {
        if (!late) return say.sentences(describeFault(fault, say), describeReaction(fault, retry, say));
        const victim = replaced ? `, after ${say.actor(replaced.step)} has written it` : '';
        return say.sentences(describeFault(fault, say), `it then ${say.write(late)}${victim}`);
      },
    };
  }
}

/** A handler that had a part in the failure, or a scheduled job, ends with an exception of its own. */
export function* findExceptions({ nearby }: Facts): Iterable<Finding> {
  const thrown = nearby.findLast(({ note, call }) => !call && note?.startsWith('throws '));
  if (!thrown) return;
  yield {
    step: callsBefore(thrown).at(-1) ?? thrown,
    related: [thrown],
    isClue: true,
    describe: (say) => say.sentences(describeFault(thrown, say)),
  };
}

/** A call is held up, and another request writes its item first. */
export function* findOvertakenCalls({ faults, steps, index }: Facts): Iterable<Finding> {
  for (const pause of faults.filter(({ attempt, handler }) => handler && !attempt)) {
    const later = steps.filter(({ order, causes }) => order > pause.order && causes === pause.causes);
    const step = later.find(({ line, call, isFault }) => line === pause.line && call && !isFault);
    if (!step) continue;
    const accesses = [...itemsWritten(step), ...itemsRead(step)];
    const writes = accesses.flatMap(({ item }) => index.lastBefore(item, step) ?? []);
    const rival = writes.find((write) => write.step.order > pause.order);
    if (!rival) continue;
    yield {
      step,
      related: [pause, rival.step],
      isComplete: true,
      describe: (say) =>
        say.sentences(
          `${describeFault(pause, say)}, and meanwhile ${say.actor(rival.step)} ${say.write(rival)}`,
          `${say.actor(step)} then ${say.outcome(step)}`,
        ),
    };
  }
}

/** The calls of a later run of the same handler for the same request. */
function retryOf(fault: Step, steps: readonly Step[]): Step[] {
  const isRetry = ({ attempt, handler, causes }: Step): boolean =>
    handler === fault.handler &&
    (attempt?.startedAt ?? 0) > (fault.attempt?.startedAt ?? 0) &&
    causes.some((one) => fault.causes.some((other) => isSameRequest(one, other)));
  const later = steps.filter(isRetry);
  const retry = later.find(({ attempt }) => attempt?.hasSucceeded) ?? later.at(-1);
  return retry?.attempt?.calls.filter((call) => steps.includes(call)) ?? [];
}

const hasEffect = (step: Step): boolean =>
  step.writes !== undefined || (!step.isFault && (step.callee === 'queue' || step.callee === 'external'));

function describeReaction(fault: Step, retry: readonly Step[], say: Phrases): string | undefined {
  const [batch] = fault.args ?? [];
  const applied = itemsWritten(fault);
  if (Array.isArray(batch) && applied.length > 0 && applied.length < batch.length)
    return `the call is not atomic, and writes only ${say.list(applied.map((write) => say.item(write)))}`;
  if (fault.attempt?.hasSucceeded) return describeSuccess(fault, say);
  const callsIn = (steps: readonly Step[]): string => say.list(steps.map((step) => say.call(step)));
  const done = callsBefore(fault).filter(hasEffect);
  const kept = done.length > 0 ? `the effect of ${callsIn(done)} remains, and ` : '';
  const cleanUp = callsAfter(fault).filter(hasEffect);
  const prefix = cleanUp.length > 0 ? `the handler goes on to ${callsIn(cleanUp)}, and ` : kept;
  const last = retry.findLast((step) => !isCommit(step));
  if (!last && fault.attempt?.role === 'service' && fault.causes.some(({ isAbandoned }) => isAbandoned))
    return `${prefix}the client has gone away, so it uses none of its further attempts`;
  if (!last) return `${prefix}the handler does not finish`;
  const effects = retry.filter(hasEffect);
  const refused = retry.find(({ result }) => result?.value === false);
  const gets = (step: Step): string => `gets ${say.value(step.result?.value)} from ${say.call(step)}`;
  if (!last.attempt?.hasSucceeded) return `${prefix}the retry does not finish either`;
  if (effects.length === 0)
    return `${prefix}the retry ${gets(refused ?? last)} and ends without changing anything`;
  const again = effects.filter(({ call, args }) =>
    done.some((step) => step.call === call && areEqual(step.args?.[0], args?.[0])),
  );
  if (again.length > 0 && !refused) return `the retry carries out ${callsIn(again)} a second time`;
  return `${prefix}the retry ${refused ? `${gets(refused)} and ` : ''}carries out ${callsIn(effects)}`;
}

/** What a handler does that ends normally despite a fault. */
function describeSuccess(fault: Step, say: Phrases): string | undefined {
  if (!fault.call) return undefined;
  const later = callsAfter(fault);
  const repeats = later.filter(({ call, args }) => call === fault.call && areEqual(args, fault.args));
  const success = repeats.find(({ isFault }) => !isFault);
  if (success) return `the handler repeats the call, and gets ${say.value(success.result?.value)}`;
  const [write] = later.flatMap(itemsWritten);
  const [request] = fault.causes;
  const hasOutput = fault.attempt?.role === 'service' && request?.runs === 1 && request.output !== undefined;
  const ending = hasOutput ? `returns ${say.value(request.output)}` : 'ends normally';
  const actions = [
    repeats.length > 0 && `gives up after ${repeats.length + 1} attempts`,
    write && say.write(write),
    fault.attempt?.role === 'worker' ? 'acknowledges its messages' : ending,
  ];
  return `the handler carries on: it ${say.list(actions.flatMap((action) => action || []))}`;
}

/** For a request that was slow or failed: its last failed call, and the crash of that component before it. */
export function findFailedCall({ events }: Journal, request: Trail): Finding | undefined {
  const own = request.steps.filter(
    ({ at, attempt }) => at <= request.answeredAt && attempt?.role === 'service',
  );
  const failed = own.filter(({ isFault, call }) => isFault && call);
  const step = failed.at(-1);
  if (!step) return undefined;
  const crash = events.findLast(
    ({ component, isFault, at }) => isFault && component === step.component && at <= step.at,
  );
  const count = failed.length > 1 ? `${failed.length} calls of this request fail` : undefined;
  return {
    step,
    related: [crash],
    isClue: true,
    describe: (say) => say.sentences(crash && describeFault(crash, say), describeFault(step, say), count),
  };
}
