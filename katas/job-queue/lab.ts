import type { Env } from 'lockstep/kit';
import type { Request, Task } from './solution/api.ts';
import { JobQueue } from './solution/job-queue.ts';

/** The brief allows a queue to keep and scan every job, so an empty queue is replaced after this many. */
const maxJobs = 16;

/**
 * Starts a queue on an empty disk and returns a function that sends it a request. No job fails or stays leased,
 * so no timer is needed.
 */
function open(now: () => number): (request: Request) => unknown {
  const disk = new Map<string, unknown>();
  const noop = (): void => undefined;
  let response: unknown;
  let requests = 0;
  const env = {
    ...{ id: 'queue', peers: [], send: noop, setTimer: noop, clearTimer: noop },
    storage: { get: (key: string) => disk.get(key), set: disk.set.bind(disk), sync: noop },
    random: { int: (low: number) => low },
    now: () => Math.floor(now()),
    reply: (_: number, result: unknown) => (response = result),
  };
  const options = { leaseMs: 30_000, tries: 1, zone: () => 0 };
  const node: JobQueue & { start?: () => void } = new JobQueue(env as unknown as Env, options);
  node.start?.();
  return (request) => {
    response = undefined;
    node.request(request, ++requests);
    return response;
  };
}

/** Delivers the messages of a lab queue to its workers. The lab itself retries failed messages. */
export const queue = ({ now }: { now: () => number }) => {
  let send = open(now);
  let put = 0;
  let taken = 0;
  return {
    put: (job: number): void => {
      if (put === taken && put >= maxJobs) {
        send = open(now);
        put = 0;
        taken = 0;
      }
      put += 1;
      send({ op: 'put', job });
    },
    take: (): unknown => {
      const task = send({ op: 'take', worker: 'worker' }) as Task | null;
      if (!task) return undefined;
      taken += 1;
      send({ op: 'finish', id: task.id, token: task.token });
      return task.job;
    },
  };
};
