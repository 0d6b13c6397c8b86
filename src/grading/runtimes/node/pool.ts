import type { Runtime } from '../../core/runtime.ts';
import { startEngine } from './engine-process.ts';
import type { EngineProcess } from './engine-process.ts';

interface Member {
  world: EngineProcess;
  jobs: number;
  /** When it was started, by `performance.now`. */
  since: number;
}

/** Vitest keeps a little of every test that it has run, and the limit on processor time has only a minute to spare. */
const isWorn = ({ jobs, since }: Member): boolean => jobs >= 40 || performance.now() - since > 50_000;

/**
 * Lends `use` a runtime that runs job after job in the same processes, which saves starting them and compiling Vitest and
 * the kit again. Jobs are kept apart as the stages of one job are: modules of their own, frozen built-ins, globals put back.
 * That is enough for an author’s variants of one kata, and **not for learners’ code**, which could try to reach the next job.
 */
export async function withPool<T>(engine: string, use: (pool: Runtime) => Promise<T>): Promise<T> {
  const idle: Member[] = [];
  const start = (memoryMb: number): Member => ({
    world: startEngine(engine, memoryMb),
    jobs: 0,
    since: performance.now(),
  });
  const run: Runtime['run'] = async (job, onEvent, signal) => {
    const member = idle.pop() ?? start(job.limits.memoryMb);
    let hasBegun = false;
    const hear: typeof onEvent = (event) => {
      hasBegun = true;
      onEvent(event);
    };
    const exit = await member.world.run(job, hear, signal);
    member.jobs += 1;
    if (exit.how === 'finished' && !isWorn(member)) idle.push(member);
    else await member.world.end();
    // An engine ends by itself after a job that left something running.
    return member.jobs > 1 && !hasBegun && !signal.aborted ? run(job, onEvent, signal) : exit;
  };
  try {
    return await use({ name: 'node', run });
  } finally {
    await Promise.all(idle.map(({ world }) => world.end()));
  }
}
