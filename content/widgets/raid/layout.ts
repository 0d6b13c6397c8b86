export type Level = '0' | '1' | '10' | '5' | '6';

/** The part of a stripe on one disk: a data block, or the P or Q parity. */
export interface Cell {
  disk: number;
  kind: 'data' | 'p' | 'q';
  /** The block number, from 1. For parity, the stripe number. */
  block: number;
}
/** One cell per disk, in disk order. */
export type Stripe = readonly Cell[];

/** Enough stripes for the parity to rotate through all six disks. */
export const stripeCount = 6;

export const diskCount = (level: Level): number => (level === '1' ? 2 : 6);

/**
 * The first stripes of an array. Mirrors are adjacent. Parity moves one disk to the left with each stripe,
 * and the data starts after it, as in the left-symmetric layout of Linux `md`.
 */
export function stripesOf(level: Level): readonly Stripe[] {
  const disks = diskCount(level);
  return Array.from({ length: stripeCount }, (_, stripe) => {
    if (level === '1' || level === '10') return mirrored(stripe, disks);
    return striped(stripe, disks, level === '0' ? [] : level === '5' ? ['p'] : ['p', 'q']);
  });
}

const mirrored = (stripe: number, disks: number): Stripe =>
  Array.from({ length: disks }, (_, place) => ({
    disk: place + 1,
    kind: 'data',
    block: (stripe * disks) / 2 + Math.floor(place / 2) + 1,
  }));

function striped(stripe: number, disks: number, parity: readonly ('p' | 'q')[]): Stripe {
  const data = disks - parity.length;
  const first = parity.length === 0 ? 0 : disks - 1 - (stripe % disks);
  const cells = Array.from({ length: disks }, (_, index): Cell => {
    const disk = ((first + index) % disks) + 1;
    const kind = parity[index];
    if (kind) return { disk, kind, block: stripe + 1 };
    return { disk, kind: 'data', block: stripe * data + index - parity.length + 1 };
  });
  return cells.toSorted((a, b) => a.disk - b.disk);
}

/** The data blocks of a stripe in order, each as the list of cells that store it. */
export function blocksIn(stripe: Stripe): readonly (readonly Cell[])[] {
  const data = stripe.filter(({ kind }) => kind === 'data');
  const numbers = new Set(data.map(({ block }) => block));
  return [...numbers].sort((a, b) => a - b).map((block) => data.filter((cell) => cell.block === block));
}
