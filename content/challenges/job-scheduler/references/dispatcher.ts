import type { Status } from './api';
import type { ApiContext, Handlers } from './design';

type Database = ApiContext['db'];

const leaseMs = 2_000;

/** A one-off job has exactly one run. */
async function runOf(job: string, db: Database) {
  const runs = await db.runs.query({ job });
  return runs[0]!;
}

async function endLease({ job, due, attempt }: { job: string; due: number; attempt: number }, db: Database) {
  const definition = await db.jobs.get({ job });
  const status = attempt < definition!.maxAttempts ? 'waiting' : 'dead';
  // The worker may have renewed or completed since the dispatcher's query.
  const stillExpired = { status: 'running', attempt, leaseUntil: { lt: Date.now() } };
  await db.runs.update({ job, due }, { status }, { if: stillExpired });
}

export default {
  async schedule({ job, runAt, maxAttempts }, { db }) {
    await db.transaction(async (tx) => {
      if (!(await tx.jobs.insert({ job, maxAttempts }))) return;
      await tx.runs.put({ job, due: runAt, status: 'waiting', notBefore: runAt, attempt: 0 });
    });
  },

  async cancel({ job }, { db }) {
    const { due } = await runOf(job, db);
    const notStarted = { status: { in: ['waiting', 'cancelled'] } };
    return db.runs.update({ job, due }, { status: 'cancelled' }, { if: notStarted });
  },

  async status({ job }, { db }) {
    const { status, result } = await runOf(job, db);
    const state = status === 'waiting' || status === 'running' ? 'pending' : status;
    return { state, result } as Status;
  },

  async claim({ job }, { db }) {
    const { due, attempt } = await runOf(job, db);
    const lease = { status: 'running', attempt: attempt + 1, leaseUntil: Date.now() + leaseMs };
    const claimable = { status: 'waiting', attempt, notBefore: { lte: Date.now() } };
    const isClaimed = await db.runs.update({ job, due }, lease, { if: claimable });
    return isClaimed ? lease.attempt : null;
  },

  async renew({ job, token }, { db }) {
    const { due } = await runOf(job, db);
    const leaseUntil = Date.now() + leaseMs;
    // A renewal that arrives after a newer one succeeds, but must not shorten the lease.
    const extendable = { attempt: token, status: 'running', leaseUntil: { lte: leaseUntil } };
    const isExtended = await db.runs.update({ job, due }, { leaseUntil }, { if: extendable });
    if (isExtended) return true;
    const run = await runOf(job, db);
    return run.attempt === token && run.status === 'running';
  },

  async complete({ job, token, result }, { db }) {
    const { due } = await runOf(job, db);
    // A retry finds that its own attempt has succeeded.
    const mine = { attempt: token, status: { in: ['running', 'succeeded'] } };
    return db.runs.update({ job, due }, { status: 'succeeded', result }, { if: mine });
  },

  // The dispatcher marks nothing as sent. It announces a run until a worker has claimed it.
  async queue(_messages, { db, workers }) {
    const expired = await db.runs.query({ status: 'running', leaseUntil: { lt: Date.now() } });
    await Promise.all(expired.map((run) => endLease(run, db)));
    const ready = await db.runs.query({ status: 'waiting', notBefore: { lte: Date.now() } }, { limit: 500 });
    if (ready.length > 0) await workers.notify({ jobs: ready.map(({ job }) => job) });
  },
} satisfies Handlers;
