import { url } from './one-link';
import type { Site } from './site';

export const limited = { limit: { requests: 3, windowMs: 60_000 } };

export const from = (address: string): Record<string, string> => ({ 'x-forwarded-for': address });

/** A client creates so many links, one after the other. Returns the statuses. */
export const makes = async (site: Site, times: number, address: string): Promise<number[]> => {
  const statuses: number[] = [];
  for (let i = 0; i < times; i++) statuses.push((await site.make({ url }, from(address))).status);
  return statuses;
};
