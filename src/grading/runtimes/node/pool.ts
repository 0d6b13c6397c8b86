import type { Runtime } from '../../core/runtime.ts';
import { startEngine } from './engine-process.ts';
import type { EngineProcess } from './engine-process.ts';

interface PooledEngine {
  child: EngineProcess;
  jobs: number;
  /** When it was started, by `performance.now`. */
  startedAt: number;
}

/** Vitest keeps a little of every test that it has run, and the limit on processor time has only a minute to spare. */
const shouldRetire = ({ jobs, startedAt }: PooledEngine): boolean =>
  jobs >= 40 || performance.now() - startedAt > 50_000;

/**
 * Lends `use` a runtime that runs job after job in the same processes, which saves starting them and compiling Vitest and
 * the kit again. Jobs are kept apart as the stages of one job are: modules of their own, frozen built-ins, globals put back.
 * That is enough for an author’s variants of one kata, and **not for learners’ code**, which could try to reach the next job.
 */
export async function withPool<T>(engine: string, use: (pool: Runtime) => Promise<T>): Promise<T> {
  const idle: PooledEngine[] = [];
  const start = (memoryMb: number): PooledEngine => ({
    child: startEngine(engine, memoryMb),
    jobs: 0,
    startedAt: performance.now(),
  });
  const run: Runtime['run'] = async (job, onEvent, signal) => {
    const pooled = idle.pop() ?? start(job.limits.memoryMb);
    let hasStarted = false;
    const forward: typeof onEvent = (event) => {
      hasStarted = true;
      onEvent(event);
    };
    const exit = await pooled.child.run(job, forward, signal);
    pooled.jobs += 1;
    if (exit.how === 'finished' && !shouldRetire(pooled)) idle.push(pooled);
    else await pooled.child.end();
    // An engine ends by itself after a job that left something running.
    return pooled.jobs > 1 && !hasStarted && !signal.aborted ? run(job, onEvent, signal) : exit;
  };
  try {
    return await use({ name: 'node', run });
  } finally {
    await Promise.all(idle.map(({ child }) => child.end()));
  }
}
