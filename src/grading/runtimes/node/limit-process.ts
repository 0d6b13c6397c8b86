import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Job } from '../../core/runtime.ts';

/** What V8 may need beside the old generation of its heap, in MiB. */
const overheadMb = 64;

/**
 * Lets an engine that is ready have the kata's memory and no more: V8's own limit is for its heap, and buffers and
 * WebAssembly lie outside of that. The limit on processor time ends an engine whose grader was killed. Both are the
 * kernel's; where there is no `prlimit` (util-linux), they are not kept.
 */
export function limitProcess(pid: number, { limits, stages }: Job): void {
  if (process.platform !== 'linux') return;
  try {
    const usedKb = /^VmData:\s+(\d+)/m.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1];
    const data = Number(usedKb) * 1_024 + (limits.memoryMb + overheadMb) * 1_048_576;
    const cpu = 60 + Math.ceil((limits.suiteMs * stages.length * 8) / 1_000);
    const values = [`--data=${String(data)}`, `--cpu=${String(cpu)}`];
    execFile('prlimit', ['--pid', String(pid), ...values], () => undefined);
  } catch {
    // It has ended already.
  }
}
