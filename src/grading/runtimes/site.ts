import { siteAddress } from '../../domain/address.ts';
import { createWorkerRuntime } from './worker/runtime.ts';
import type { WorkerRuntime } from './worker/runtime.ts';

/** The site's own addresses of what grading needs. */
export const gradingUrls = {
  sandboxUrl: siteAddress('/sandbox.html'),
  engineUrl: siteAddress('/engine/worker.js'),
  nodeEngineUrl: siteAddress('/engine/node.mjs'),
};

let worker: WorkerRuntime | undefined;

/** The page's one Worker runtime: snippets and katas share its warm spare. */
export function workerRuntime(): WorkerRuntime {
  worker ??= createWorkerRuntime(gradingUrls);
  return worker;
}
