/* What one machine can hold and transfer. Its size is its number of cores, by which it is also priced. */

/** The limits of the largest machine. */
export const largestMachine = { cores: 128, memoryGb: 512, diskGb: 16_000, mbps: 25_000 } as const;

/** Network bandwidth in Mbit/s. */
export const bandwidthMbps = (cores: number): number => Math.min(largestMachine.mbps, 500 * cores);

/** The speed of one parallel transfer to or from an object store, in Mbit/s. */
export const objectStoreMbps = 10_000;

/** The memory for cached entries that a machine's price includes. */
export const includedMemoryGb = 1;

/** The size of a cache entry, and of a response, for a request without a payload. */
export const defaultEntryKb = 1;
export const defaultResponseKb = 2;
