/** The entry point of the script with Node's modules. It uses `require`, so that each module loads on first use. */
/* oxlint-disable typescript/no-require-imports */
import type { NodeModuleName } from './names.ts';

export const loaders: Record<NodeModuleName, () => unknown> = {
  assert: () => require('./assert.ts').assert,
  'assert/strict': () => require('./assert.ts').assert.strict,
  buffer: () => require('./buffer.ts').buffer,
  crypto: () => require('./crypto.ts').crypto,
  events: () => require('./events.ts').EventEmitter,
  path: () => require('./path.ts').path,
  'path/posix': () => require('./path.ts').path,
  'timers/promises': () => require('./timers.ts').timers,
};
