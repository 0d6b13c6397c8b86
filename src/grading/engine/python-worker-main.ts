/** The entry point of the engine that can run Python in a Worker. Pages load it only if Python is chosen. */
import { startPython } from '../python/session.ts';
import { awaitJob } from './worker-host.ts';

awaitJob({
  startPython: (job, sandbox, steps) => startPython(job, job.python?.pack as Uint8Array, sandbox, steps),
});
