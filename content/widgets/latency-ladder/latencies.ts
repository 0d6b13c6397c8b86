type Category = 'processor' | 'disk' | 'network';

/** An operation with its latency in seconds: the figure from 2012, and a range for about 2025. */
export interface Operation {
  name: string;
  categories: readonly Category[];
  /** Absent if the operation is not in the 2012 list. */
  in2012?: number;
  in2025: readonly [least: number, most: number];
  /** Context for the current figure. */
  note: string;
}

const ns = 1e-9;
const us = 1e-6;
const ms = 1e-3;

/**
 * 2012: “Latency numbers every programmer should know”, Jeff Dean's list as published by J. Bonér (after P.
 * Norvig, 2001). The L1 cache is an exception: the list's 0.5 ns came from an older version, and CPUs in 2012
 * took four cycles at 3.4 GHz.
 *
 * 2025: orders of magnitude for a typical server, from data sheets and common measurements: DDR5 memory, NVMe
 * over PCIe 4 and 5, 25-100 Gbit/s networks and a public cloud. Light travels 200,000 km per second in optical
 * fibre.
 */
export const operations: readonly Operation[] = [
  {
    name: 'L1 cache',
    categories: ['processor'],
    in2012: 1.2 * ns,
    in2025: [1 * ns, 1.5 * ns],
    note: 'four or five cycles; in 2012, four cycles at 3.4 GHz, although the list still gave 0.5 ns from an older version',
  },
  {
    name: 'branch misprediction',
    categories: ['processor'],
    in2012: 5 * ns,
    in2025: [3 * ns, 5 * ns],
    note: '15 to 20 cycles',
  },
  {
    name: 'L2 cache',
    categories: ['processor'],
    in2012: 7 * ns,
    in2025: [3 * ns, 5 * ns],
    note: 'one or two megabytes per core',
  },
  {
    name: 'uncontended lock',
    categories: ['processor'],
    in2012: 25 * ns,
    in2025: [15 * ns, 25 * ns],
    note: 'one atomic instruction to acquire it and one to release it',
  },
  {
    name: 'L3 cache',
    categories: ['processor'],
    in2025: [10 * ns, 40 * ns],
    note: 'not in the 2012 list; shared by many cores',
  },
  {
    name: 'main memory',
    categories: ['processor', 'disk'],
    in2012: 100 * ns,
    in2025: [70 * ns, 100 * ns],
    note: 'has hardly changed in twenty years',
  },
  {
    name: 'compress 1 kB',
    categories: ['processor', 'network'],
    in2012: 3 * us,
    in2025: [1 * us, 2 * us],
    note: 'Snappy or LZ4, at 0.5 to 1 GB/s',
  },
  {
    name: 'send 1 kB',
    categories: ['network'],
    in2012: 10 * us,
    in2025: [0.08 * us, 0.32 * us],
    note: 'time to put it on the wire, at 25 to 100 Gbit/s; 1 Gbit/s in 2012',
  },
  {
    name: 'read 1 MB from memory',
    categories: ['processor', 'disk'],
    in2012: 250 * us,
    in2025: [20 * us, 100 * us],
    note: 'sequentially, 10 to 50 GB/s',
  },
  {
    name: 'random read from an SSD',
    categories: ['disk'],
    in2012: 150 * us,
    in2025: [50 * us, 100 * us],
    note: '4 kB, NVMe',
  },
  {
    name: 'read 1 MB from an SSD',
    categories: ['disk'],
    in2012: 1 * ms,
    in2025: [150 * us, 330 * us],
    note: 'sequentially, 3 to 7 GB/s',
  },
  {
    name: 'round trip in a data centre',
    categories: ['network', 'disk'],
    in2012: 500 * us,
    in2025: [100 * us, 500 * us],
    note: 'within one availability zone',
  },
  {
    name: 'round trip between zones',
    categories: ['network'],
    in2025: [0.5 * ms, 2 * ms],
    note: 'not in the 2012 list; zones are tens of kilometres apart',
  },
  {
    name: 'read 1 MB from a hard disk',
    categories: ['disk'],
    in2012: 20 * ms,
    in2025: [3.6 * ms, 6.7 * ms],
    note: 'sequentially, 150 to 280 MB/s',
  },
  {
    name: 'hard disk seek',
    categories: ['disk'],
    in2012: 10 * ms,
    in2025: [4 * ms, 10 * ms],
    note: 'the disk head has to move',
  },
  {
    name: 'California to the Netherlands and back',
    categories: ['network'],
    in2012: 150 * ms,
    in2025: [140 * ms, 150 * ms],
    note: 'light takes 90 ms for a round trip through 9,000 km of optical fibre',
  },
];
