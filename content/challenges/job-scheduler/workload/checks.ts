/** The invariants that relate several answers about a job. */
import type { Exchange, World } from 'lockstep/lab';
import type { Api, Status } from '../api.ts';
import { leaseMs, onTimeMs, recoveryMs, staleMs, type Attempt, type Job } from './model.ts';

/** A handler’s clock has whole milliseconds. */
const toleranceMs = 1;

export function createChecks(world: World<Api>) {
  const hasFaults = (): boolean => world.scenario === 'crashes' || world.faults.length > 0;

  /** The lease certainly lasts until then. */
  function leasedUntil({ lease }: Attempt): number {
    return lease.sentAt + leaseMs - toleranceMs;
  }

  function isOverdue({ runAt, knownSince = 0, attempts }: Job): boolean {
    const lease = attempts.at(-1)?.lease;
    const availableAt = lease ? lease.answeredAt + leaseMs : runAt;
    const since = Math.max(availableAt, knownSince);
    return world.now() > since + onTimeMs + (hasFaults() ? recoveryMs : 0) + world.graceMs;
  }

  /** These rules hold in whichever order the answers have arrived. */
  function checkAttempts({ id, attempts, end }: Job): void {
    for (const [index, attempt] of attempts.entries()) {
      const { lease, completed } = attempt;
      const next = attempts[index + 1];
      if (end?.state === 'cancelled' && end.request.answeredAt < leasedUntil(attempt))
        world.fail('final', `\`${id}\` was cancelled, but a worker got a lease on it.`, [end.request, lease]);
      if (!next) continue;
      if (completed && completed.answeredAt < next.claim.answeredAt)
        world.fail('final', `\`${id}\` was claimed after it had succeeded.`, [completed, next.claim]);
      else if (completed)
        world.fail('fencing', `A replaced worker completed \`${id}\`.`, [
          attempt.claim,
          next.claim,
          completed,
        ]);
      else if (lease !== attempt.claim && lease.sentAt > next.claim.answeredAt)
        world.fail('fencing', `A replaced worker renewed its lease on \`${id}\`.`, [next.claim, lease]);
      else if (next.claim.answeredAt < leasedUntil(attempt))
        world.fail('exclusive-lease', `Two workers had a lease on \`${id}\` at once.`, [lease, next.claim]);
      else if (next.token <= attempt.token)
        world.fail('fencing', `Token ${next.token} followed token ${attempt.token}.`, [
          attempt.claim,
          next.claim,
        ]);
    }
  }

  function recordEnd(job: Job, state: Status['state'], request: Exchange): void {
    job.end ??= { state, request };
    if (job.end.state !== state)
      world.fail('final', `\`${job.id}\` ended as \`${job.end.state}\`, and then as \`${state}\`.`, [
        job.end.request,
        request,
      ]);
    checkAttempts(job);
  }

  function checkRefusal({ id }: Job, attempt: Attempt, answer: Exchange): void {
    if (attempt.completed)
      world.fail('final', `The result of \`${id}\` was accepted, but its repeat was refused.`, [
        attempt.completed,
        answer,
      ]);
    else if (answer.answeredAt < leasedUntil(attempt))
      world.fail('exclusive-lease', `The worker of \`${id}\` was refused during its lease.`, [
        attempt.lease,
        answer,
      ]);
  }

  function isPossible(job: Job, { state, result }: Status, { sentAt, answeredAt }: Exchange): boolean {
    const last = job.attempts.at(-1);
    const endedAt = job.end?.request.answeredAt ?? Infinity;
    if (state === 'pending') return sentAt < endedAt + staleMs + world.graceMs;
    if (state === 'cancelled') return job.mayBeCancelled === true;
    if (state === 'succeeded') return last?.mayHaveCompleted === true && result === last.result;
    // After a fault, even a claim that was refused may have used an attempt.
    const used = job.failedClaims + (hasFaults() ? job.claims : job.attempts.length);
    return state === 'dead' && used >= job.maxAttempts && (!last || answeredAt >= leasedUntil(last));
  }

  /** After a fault, even a claim that was refused may have taken effect. */
  function mayBeClaimed({ claims, refusedClaims, failedClaims }: Job): boolean {
    const withoutEffect = hasFaults() || failedClaims > 0 ? 0 : refusedClaims;
    return claims > withoutEffect;
  }

  return { isOverdue, isPossible, mayBeClaimed, checkAttempts, checkRefusal, recordEnd };
}
