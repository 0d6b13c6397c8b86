import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Job } from '../../core/runtime.ts';

/** The memory that V8 needs in addition to its old generation. */
const overheadMb = 64;

/**
 * Applies kernel limits to an engine that is ready. The data limit covers buffers and WebAssembly memory,
 * which V8's heap limit does not. The CPU limit ends a looping engine whose grader was killed. Neither is
 * enforced without `prlimit` (util-linux).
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
    // The process has already exited.
  }
}
