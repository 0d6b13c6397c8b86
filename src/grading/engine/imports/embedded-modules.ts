/** The script with Node's modules, which the local engine contains because it downloads nothing. */
import { codeOf, usesNodeModules } from '../../core/job-scripts.ts';
import type { Job } from '../../core/runtime.ts';
import type { ServeJob } from '../../core/serve-protocol.ts';

/** The bundler replaces this name: see `embeddingNodeModules`. */
declare const __nodeModules: string | undefined;

/** Adds the script to a job that needs it. Node's own `formData()` does, because it uses the global `Buffer`. */
export function withEmbeddedModules<T extends Job | ServeJob>(job: T): T {
  const isNeeded = usesNodeModules(job) || codeOf(job).some((code) => code.includes('formData'));
  return isNeeded ? { ...job, scripts: { node: __nodeModules, ...job.scripts } } : job;
}
