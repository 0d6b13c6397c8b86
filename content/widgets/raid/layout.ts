export type RaidLevel = '0' | '1' | '10' | '5' | '6';

/** The part of a stripe on one disk: a data block, or the P or Q parity. */
export interface Chunk {
  disk: number;
  kind: 'data' | 'p' | 'q';
  /** The block number, from 1. For parity, the stripe number. */
  block: number;
}
/** One cell per disk, in disk order. */
export type Stripe = readonly Chunk[];

/** Enough stripes for the parity to rotate through all six disks. */
export const stripeCount = 6;

export const diskCount = (level: RaidLevel): number => (level === '1' ? 2 : 6);

/**
 * The first stripes of an array. Mirrors are adjacent. Parity moves one disk to the left with each stripe,
 * and the data starts after it, as in the left-symmetric layout of Linux `md`.
 */
export function buildStripes(level: RaidLevel): readonly Stripe[] {
  const disks = diskCount(level);
  return Array.from({ length: stripeCount }, (_, stripe) => {
    if (level === '1' || level === '10') return mirroredStripe(stripe, disks);
    return parityStripe(stripe, disks, level === '0' ? [] : level === '5' ? ['p'] : ['p', 'q']);
  });
}

const mirroredStripe = (stripe: number, disks: number): Stripe =>
  Array.from({ length: disks }, (_, index) => ({
    disk: index + 1,
    kind: 'data',
    block: (stripe * disks) / 2 + Math.floor(index / 2) + 1,
  }));

function parityStripe(stripe: number, disks: number, parity: readonly ('p' | 'q')[]): Stripe {
  const data = disks - parity.length;
  const first = parity.length === 0 ? 0 : disks - 1 - (stripe % disks);
  const chunks = Array.from({ length: disks }, (_, index): Chunk => {
    const disk = ((first + index) % disks) + 1;
    const kind = parity[index];
    if (kind) return { disk, kind, block: stripe + 1 };
    return { disk, kind: 'data', block: stripe * data + index - parity.length + 1 };
  });
  return chunks.toSorted((a, b) => a.disk - b.disk);
}

/** The data blocks of a stripe in order, each as the list of cells that store it. */
export function dataBlocks(stripe: Stripe): readonly (readonly Chunk[])[] {
  const data = stripe.filter(({ kind }) => kind === 'data');
  const numbers = new Set(data.map(({ block }) => block));
  return [...numbers].sort((a, b) => a - b).map((block) => data.filter((chunk) => chunk.block === block));
}
