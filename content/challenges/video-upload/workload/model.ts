/** What the workload knows about the videos, and the time limits of the brief. */
import type { Exchange, World } from 'lockstep/lab';
import type { Api, Quality } from '../api.ts';

export interface Video {
  id: string;
  channel: string;
  title: string;
  uploadUrl: string | null;
  created: Exchange;
  /** The `complete` requests and the transfers of its file. */
  requests: Exchange[];
  /** The requests that led to calls of the encoder. */
  causes: Set<Exchange>;
  encoded: Set<Quality>;
  /** When it must be listed. An upload that has not been accepted has no deadline. */
  dueAt: number;
  /** The first list that had it. */
  listed?: Exchange;
  /** Sends the upload again, after the video has been listed. */
  repeat?: () => Promise<void>;
}

export const qualities = ['360p', '720p', '1080p'] as const;
export const pageSize = 10;
/** How long `watch` may be behind `list`, as a replica can be. */
const usualLagMs = 100;
/** How long one list may be behind another, as a cached one can be. */
const usualStaleMs = 5_000;
/** The time from acceptance to listing, in the scenarios that allow more than 5 s. */
const boundsMs: Record<string, number> = { 'encoder-outage': 10_000, crashes: 10_000, 'slow-calls': 20_000 };

export type Model = ReturnType<typeof createModel>;

export function createModel(world: World<Api>) {
  const { scenario, isSearch, graceMs } = world;
  const boundMs = isSearch ? 10_000 + graceMs : (boundsMs[scenario] ?? 5_000);
  const staleMs = usualStaleMs + graceMs;
  const lagMs = (): number => usualLagMs + (world.faults.includes('replica-lag') ? graceMs : 0);
  const videos = new Map<string, Video>();
  const channels = new Map<string, Video[]>();
  const accepted: Video[] = [];
  const originals = new Map<unknown, Video>();
  const renditions = new Map<unknown, { video: Video; quality: Quality }>();

  return { boundMs, staleMs, lagMs, videos, channels, accepted, originals, renditions };
}
