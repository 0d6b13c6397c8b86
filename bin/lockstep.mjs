#!/usr/bin/env node
// Plain JavaScript, so that an old Node gets as far as this message.
const oldestMajor = 26;
const { node: version } = process.versions;

if (Number.parseInt(version, 10) < oldestMajor) {
  console.error(
    `Lockstep needs Node ${oldestMajor} or newer, and this is ${version}: install it from https://nodejs.org, and run \`npm ci\` again.`,
  );
  process.exit(1);
}

await import('./strip-types.mjs');
await import('../src/cli/lockstep.ts');
