import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

const lags = [0, ...decades(10, 5000, [1, 1.5, 2, 3, 5, 7])];

export const knobs = {
  /**
   * Where reads go: alternating followers, one fixed follower, alternating followers that wait for the write,
   * or the leader.
   */
  policy: choiceKnob('any', ['any', 'sticky', 'token', 'leader']),
  /** Replication lag of each follower. */
  lagAMs: numberKnob(200, lags),
  lagBMs: numberKnob(1500, lags),
  everyMs: numberKnob(400, evenly(100, 1000, 100)),
};
export type State = StateOf<typeof knobs>;

export type Replica = 'leader' | 'A' | 'B';
export const readCount = 6;

/** One read: when it was sent and completed, which node served it, and whether it saw the write. */
export interface Read {
  sentAt: number;
  completedAt: number;
  node: Replica;
  seesWrite: boolean;
  /** A violation of read-your-writes or of monotonic reads. */
  anomaly?: 'own write missing' | 'gone again';
}

/** When the write reaches a node. All times are in ms after the write. */
export const replicatedAt = (node: Replica, { lagAMs, lagBMs }: State): number =>
  node === 'leader' ? 0 : node === 'A' ? lagAMs : lagBMs;

/** Alternates between B and A. The sticky policy always uses B. */
function routeRead(index: number, { policy }: State): Replica {
  if (policy === 'leader') return 'leader';
  return policy === 'sticky' || index % 2 === 0 ? 'B' : 'A';
}

/** A user's reads after a write. With a token, a read waits until its node has the write. */
export function simulateReads(state: State): Read[] {
  let seen = false;
  return Array.from({ length: readCount }, (_, index): Read => {
    const sentAt = (index + 1) * state.everyMs;
    const node = routeRead(index, state);
    const availableAt = replicatedAt(node, state);
    const completedAt = state.policy === 'token' ? Math.max(sentAt, availableAt) : sentAt;
    const seesWrite = availableAt <= completedAt;
    const anomaly = seesWrite ? undefined : seen ? 'gone again' : 'own write missing';
    seen ||= seesWrite;
    return { sentAt, completedAt, node, seesWrite, ...(anomaly && { anomaly }) };
  });
}
