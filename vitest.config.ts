import { defineConfig } from 'vitest/config';
import { authorFiles } from './src/integrations/source-encoding.ts';
import { kataTarget } from './src/integrations/kata-target.ts';

/** Nothing is judged by its speed, and machines are shared: only what hangs runs into this, in ms. */
const testTimeout = 120_000;

export default defineConfig({
  test: {
    // Vitest would leave one core idle: half of a small machine.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          name: 'unit',
          testTimeout,
          include: ['src/**/*.test.ts', 'content/**/*.test.ts', 'katas/*/figure/*.test.ts'],
          exclude: ['src/cli/templates/kata/**'],
          // Node loads the lab's engine itself: through Vitest's getters for imports it is several times slower.
          server: { deps: { external: [/src\/lab\/engine\//] } },
        },
      },
      {
        plugins: [authorFiles(), kataTarget()],
        test: { name: 'katas', testTimeout, include: ['katas/*/{samples,hidden}/*.test.ts'] },
      },
    ],
  },
});
