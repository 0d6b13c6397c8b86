// `npm run check`. Each check uses about one core, so they run concurrently. All of them run even if one fails.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';

/** Longest first, so that the cores finish at about the same time. */
const checks = [
  'eslint .',
  'astro check --noSync --minimumSeverity warning',
  'npm run -s course -- check',
  'prettier --check .',
  'npm run -s spell',
];

/**
 * Runs a command and prints its output in one piece when it ends.
 * @param {string} command
 * @returns {Promise<void>}
 */
async function run(command) {
  const start = performance.now();
  const env = { ...process.env, ASTRO_TELEMETRY_DISABLED: '1' };
  const child = spawn(command, { shell: true, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (output += text));
  const [code] = await once(child, 'close');
  const seconds = Math.round((performance.now() - start) / 1_000);
  console.log(`${code === 0 ? '✓' : '✗'} ${command} (${seconds} s)`);
  if (output.trim() !== '') console.log(output.trimEnd().replaceAll(/^(?=.)/gm, '    '));
  if (code !== 0) process.exitCode = 1;
}

// ESLint and `astro check` both read the types that this generates.
await run('astro sync');
await Promise.all(
  Array.from({ length: availableParallelism() }, async () => {
    for (let next = checks.shift(); next; next = checks.shift()) await run(next);
  }),
);
