#!/usr/bin/env node
// Plain JavaScript, so that an old Node can still run it and report that it is too old.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major > 22 || (major === 22 && minor >= 18)) {
  await import('./strip-types.mjs');
  await import('../src/cli/lockstep.ts');
} else {
  console.error(
    `Lockstep needs Node 22.18 or newer, and this is ${process.versions.node}: see https://nodejs.org.`,
  );
  process.exitCode = 1;
}
