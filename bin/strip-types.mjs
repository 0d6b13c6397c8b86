/** Node strips TypeScript types except inside `node_modules`, which is where an installed Lockstep lives. */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transform } from 'sucrase';

const own = new URL('..', import.meta.url).href;

if (own.includes('/node_modules/')) {
  registerHooks({
    load(url, context, next) {
      const [file = ''] = url.split('?');
      if (!file.startsWith(own) || !file.endsWith('.ts')) return next(url, context);
      /** @type {import('sucrase').Options} */
      const options = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };
      const { code } = transform(readFileSync(fileURLToPath(file), 'utf8'), options);
      return { format: 'module', source: code, shortCircuit: true };
    },
  });
}
