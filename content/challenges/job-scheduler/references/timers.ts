import type { Status } from './api';
import type { ApiContext, Handlers } from './design';

const leaseMs = 2_000;

async function setTimer(job: string, at: number, queue: ApiContext['queue']): Promise<void> {
  await queue.publish(job, { delayMs: Math.max(0, at - Date.now()) });
}

// `availableAt` is first the due time, and then the end of the latest lease.
export default {
  async schedule({ job, runAt, maxAttempts }, { db, queue }) {
    await db.jobs.insert({ job, state: 'pending', availableAt: runAt, attempt: 0, maxAttempts });
    // A retry sets the timer too, because the first request may have crashed here.
    await setTimer(job, runAt, queue);
  },

  async cancel({ job }, { db }) {
    return db.jobs.update({ job }, { state: 'cancelled' }, { if: { attempt: 0 } });
  },

  async status({ job }, { db }) {
    const { state, result } = (await db.jobs.get({ job }))!;
    return { state, result } as Status;
  },

  async claim({ job }, { db, queue }) {
    const { attempt, maxAttempts } = (await db.jobs.get({ job }))!;
    const lease = { attempt: attempt + 1, availableAt: Date.now() + leaseMs };
    const claimable = { state: 'pending', attempt, availableAt: { lte: Date.now() } };
    const isClaimed = attempt < maxAttempts && (await db.jobs.update({ job }, lease, { if: claimable }));
    // A refused claim may be the retry of one that took the lease and crashed here.
    await setTimer(job, lease.availableAt, queue);
    return isClaimed ? lease.attempt : null;
  },

  async renew({ job, token }, { db, queue }) {
    const availableAt = Date.now() + leaseMs;
    // A renewal that arrives after a newer one succeeds, but must not shorten the lease.
    const extendable = { attempt: token, state: 'pending', availableAt: { lte: availableAt } };
    const isExtended = await db.jobs.update({ job }, { availableAt }, { if: extendable });
    await setTimer(job, availableAt, queue);
    if (isExtended) return true;
    const row = (await db.jobs.get({ job }))!;
    return row.attempt === token && row.state === 'pending';
  },

  async complete({ job, token, result }, { db }) {
    const mine = { attempt: token, state: { ne: 'dead' } };
    return db.jobs.update({ job }, { state: 'succeeded', result }, { if: mine });
  },

  // A timer is only a reminder to look at the row. Most find that the job has ended or its lease has been renewed.
  async queue(messages, { db, workers }) {
    const overdue = { state: 'pending', availableAt: { lte: Date.now() } };
    const rows = await db.jobs.query({ job: { in: messages }, ...overdue });
    const jobs: string[] = [];
    for (const { job, attempt, maxAttempts } of rows) {
      if (attempt < maxAttempts) jobs.push(job);
      else await db.jobs.update({ job }, { state: 'dead' }, { if: overdue });
    }
    if (jobs.length > 0) await workers.notify({ jobs });
  },
} satisfies Handlers;
