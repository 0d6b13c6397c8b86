import type { Runtime } from '../../core/runtime.ts';
import { startEngine } from './engine-process.ts';

/**
 * Runs jobs in child processes under Node's permission model (no files, no processes, no workers, no
 * add-ons) and the kata's memory limit: on Linux for all of its memory, elsewhere for the JavaScript heap. `engine`
 * is the path of the engine bundled for Node.
 */
export function createNodeRuntime(engine: string): Runtime {
  return {
    name: 'node',
    async run(job, onEvent, signal) {
      const child = startEngine(engine, job.limits.memoryMb);
      const exit = await child.run(job, onEvent, signal);
      await child.end();
      return exit;
    },
  };
}
