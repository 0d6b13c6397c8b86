export interface Store {
  get(key: string): Promise<{ value: unknown; now: number }>;
  compareAndSet(key: string, expected: unknown, value: unknown, ttlMs?: number): Promise<boolean>;
}

export interface Lease {
  machine: number;
  from: number;
  until: number;
}

/** One value holds the end time of every machine number's last lease, so one compare-and-set is enough. */
const key = 'ends of leases, by machine';

/**
 * Leases the machine number whose last lease ends first. The new lease starts when that one ends, or now if that is
 * later. So two holders of a number never share a timestamp, even if one was paused or has a slow clock.
 */
export async function lease(
  store: Store,
  { machines, forMs }: { machines: number; forMs: number },
): Promise<Lease> {
  for (;;) {
    const { value, now } = await store.get(key);
    const ends = (value as number[] | undefined) ?? new Array<number>(machines).fill(0);
    const first = Math.min(...ends);
    const machine = ends.indexOf(first);
    const from = Math.max(now, first);
    const until = from + forMs;
    if (await store.compareAndSet(key, value, ends.with(machine, until))) return { machine, from, until };
  }
}
