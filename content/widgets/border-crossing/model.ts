import { choiceKnob } from 'lockstep/figures/parts/knobs.ts';
import { movesKnob, type Machine } from 'lockstep/figures/parts/machine.ts';

/** What the old region does when the new one does not acknowledge a handoff. */
export type TimeoutRule = 'resume' | 'drop' | 'read' | 'claim';

export const knobs = {
  rule: choiceKnob<TimeoutRule>('resume', ['resume', 'drop', 'read', 'claim']),
  moves: movesKnob,
};

type Region = 'West' | 'East';

/** A region's copy of the player. A ghost is read-only. */
export type Copy = 'active' | 'frozen' | 'ghost';

export interface Crossing {
  west: Copy;
  east: Copy;
  inFlight: 'offer' | 'ack' | null;
  /** The player's row in the database. */
  row: { owner: Region; epoch: number };
  hasStarted: boolean;
}

export const offeredEpoch = 7;

/** A compare-and-swap on the player's row. */
function claim(crossing: Crossing, owner: Region): boolean {
  if (crossing.row.epoch !== offeredEpoch) return false;
  crossing.row = { owner, epoch: offeredEpoch + 1 };
  return true;
}

function offer(crossing: Crossing): string {
  crossing.hasStarted = true;
  crossing.west = 'frozen';
  crossing.inFlight = 'offer';
  return 'West freezes Ann, saves her state and offers her to East.';
}

function deliver(crossing: Crossing): string {
  const message = crossing.inFlight;
  crossing.inFlight = null;
  if (message === 'ack') {
    crossing.west = 'ghost';
    return 'West learns that East has Ann, and keeps only a read-only copy.';
  }
  if (!claim(crossing, 'East')) return 'East’s claim fails, because the epoch has changed since the offer.';
  crossing.east = 'active';
  crossing.inFlight = 'ack';
  return 'East claims Ann in the database, starts to simulate her and sends an ack.';
}

function lose(crossing: Crossing): string {
  const event = `The ${crossing.inFlight} is lost. West hears nothing.`;
  crossing.inFlight = null;
  return event;
}

function decide(crossing: Crossing, rule: TimeoutRule): { resumes: boolean; reason: string } {
  if (rule === 'resume') return { resumes: true, reason: 'West assumes that the offer was lost' };
  if (rule === 'drop') return { resumes: false, reason: 'West assumes that the offer has arrived' };
  if (rule === 'read') {
    const { owner } = crossing.row;
    return { resumes: owner === 'West', reason: `The database names ${owner} as the owner` };
  }
  const resumes = claim(crossing, 'West');
  return { resumes, reason: resumes ? 'West’s claim raises the epoch' : 'East has claimed her first' };
}

function timeOut(crossing: Crossing, rule: TimeoutRule): string {
  const { resumes, reason } = decide(crossing, rule);
  crossing.west = resumes ? 'active' : 'ghost';
  return `${reason}, so West ${resumes ? 'resumes' : 'drops'} Ann.`;
}

export const machineFor = (rule: TimeoutRule): Machine<Crossing> => ({
  start: () => ({
    west: 'active',
    east: 'ghost',
    inFlight: null,
    row: { owner: 'West', epoch: offeredEpoch },
    hasStarted: false,
  }),
  moves: (crossing) => [
    {
      id: 'offer',
      actor: 'West',
      label: 'Offer Ann',
      enabled: !crossing.hasStarted,
      run: () => offer(crossing),
    },
    {
      id: 'timeout',
      actor: 'West',
      label: 'Time out',
      enabled: crossing.west === 'frozen',
      run: () => timeOut(crossing, rule),
    },
    {
      id: 'deliver',
      actor: 'Network',
      label: 'Deliver',
      enabled: crossing.inFlight !== null,
      run: () => deliver(crossing),
    },
    {
      id: 'lose',
      actor: 'Network',
      label: 'Lose',
      enabled: crossing.inFlight !== null,
      run: () => lose(crossing),
    },
  ],
});

export function failureIn({ west, east, inFlight }: Crossing): string | undefined {
  if (west === 'active' && east === 'active') return 'Ann exists twice.';
  if (west === 'ghost' && east === 'ghost' && inFlight === null) return 'No server simulates Ann.';
  return undefined;
}
