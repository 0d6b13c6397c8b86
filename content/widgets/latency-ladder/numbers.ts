export type Kind = 'processor' | 'disk' | 'network';

/** An operation with its latency in seconds: the figure from 2012, and a range for about 2025. */
export interface Rung {
  name: string;
  kinds: readonly Kind[];
  /** Absent if the operation is not in the 2012 list. */
  then?: number;
  now: readonly [least: number, most: number];
  /** Context for the current figure. */
  note: string;
}

const [ns, us, ms] = [1e-9, 1e-6, 1e-3];

/**
 * 2012: “Latency numbers every programmer should know”, Jeff Dean's list as published by J. Bonér (after P.
 * Norvig, 2001). The L1 cache is an exception: the list's 0.5 ns came from an older version, and CPUs in 2012
 * took four cycles at 3.4 GHz.
 *
 * 2025: orders of magnitude for a typical server, from data sheets and common measurements: DDR5 memory, NVMe
 * over PCIe 4 and 5, 25-100 Gb/s networks and a public cloud. Light travels 200,000 km per second in optical
 * fibre.
 */
export const rungs: readonly Rung[] = [
  {
    name: 'L1 cache',
    kinds: ['processor'],
    then: 1.2 * ns,
    now: [1 * ns, 1.5 * ns],
    note: 'four or five cycles; four at 3.4 GHz in 2012, when the list still had the 0.5 ns of an older processor',
  },
  {
    name: 'branch misprediction',
    kinds: ['processor'],
    then: 5 * ns,
    now: [3 * ns, 5 * ns],
    note: '15 to 20 cycles',
  },
  {
    name: 'L2 cache',
    kinds: ['processor'],
    then: 7 * ns,
    now: [3 * ns, 5 * ns],
    note: 'a megabyte or two for each core',
  },
  {
    name: 'uncontended lock',
    kinds: ['processor'],
    then: 25 * ns,
    now: [15 * ns, 25 * ns],
    note: 'one atomic instruction to take it, one to release it',
  },
  {
    name: 'L3 cache',
    kinds: ['processor'],
    now: [10 * ns, 40 * ns],
    note: 'not in the list of 2012; shared by many cores',
  },
  {
    name: 'main memory',
    kinds: ['processor', 'disk'],
    then: 100 * ns,
    now: [70 * ns, 100 * ns],
    note: 'has hardly changed in twenty years',
  },
  {
    name: 'compress 1 kB',
    kinds: ['processor', 'network'],
    then: 3 * us,
    now: [1 * us, 2 * us],
    note: 'Snappy, LZ4 at 0.5 to 1 GB a second',
  },
  {
    name: 'send 1 kB',
    kinds: ['network'],
    then: 10 * us,
    now: [0.08 * us, 0.32 * us],
    note: 'time to put it on the wire, at 25 to 100 Gb/s; 1 Gb/s in 2012',
  },
  {
    name: 'read 1 MB from memory',
    kinds: ['processor', 'disk'],
    then: 250 * us,
    now: [20 * us, 100 * us],
    note: 'sequentially, 10 to 50 GB a second',
  },
  {
    name: 'random read from an SSD',
    kinds: ['disk'],
    then: 150 * us,
    now: [50 * us, 100 * us],
    note: '4 kB, NVMe',
  },
  {
    name: 'read 1 MB from an SSD',
    kinds: ['disk'],
    then: 1 * ms,
    now: [150 * us, 330 * us],
    note: 'sequentially, 3 to 7 GB a second',
  },
  {
    name: 'round trip in a data centre',
    kinds: ['network', 'disk'],
    then: 500 * us,
    now: [100 * us, 500 * us],
    note: 'within one zone of a cloud',
  },
  {
    name: 'round trip between zones',
    kinds: ['network'],
    now: [0.5 * ms, 2 * ms],
    note: 'not in the list of 2012; tens of kilometres',
  },
  {
    name: 'read 1 MB from a hard disk',
    kinds: ['disk'],
    then: 20 * ms,
    now: [3.6 * ms, 6.7 * ms],
    note: 'sequentially, 150 to 280 MB a second',
  },
  {
    name: 'hard disk seek',
    kinds: ['disk'],
    then: 10 * ms,
    now: [4 * ms, 10 * ms],
    note: 'the arm has to move',
  },
  {
    name: 'California to the Netherlands and back',
    kinds: ['network'],
    then: 150 * ms,
    now: [140 * ms, 150 * ms],
    note: 'light alone needs 90 ms for 9,000 km of glass fibre and back',
  },
];
