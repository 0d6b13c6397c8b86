import { execFileSync } from 'node:child_process';

let options: string | undefined;

/** Node refuses to start with a flag that its V8 does not have, and V8’s flags come and go. */
export function isKnownFlag(flag: string): boolean {
  options ??= execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8', env: {} });
  return options.includes(`\n  ${flag.replace(/^--no-/, '--').replace(/=.*/, '')} (`);
}

/**
 * Flags for a process that lives for half a second, while others like it have the other cores. V8’s defaults are for
 * long lives with short pauses. These pay together, and hardly one by one: `npm run bench -- grade`.
 */
export const tuning = (memoryMb: number): string[] =>
  [
    // Pauses do no harm here, and hiding them is work.
    '--single-threaded',
    '--no-incremental-marking',
    // Fresh pages cost more than collecting the young ones often; the old ones can wait.
    '--min-semi-space-size=2',
    '--max-semi-space-size=2',
    `--initial-old-space-size=${String(Math.ceil(memoryMb / 2))}`,
    // Most code is done before its optimized form would have paid for itself.
    '--invocation-count-for-maglev=2000',
    '--invocation-count-for-turbofan=100000',
    '--no-flush-bytecode',
    // A secret seed for hashes guards a server against its visitors; here code could only slow itself.
    '--no-rehash-snapshot',
  ].filter(isKnownFlag);
