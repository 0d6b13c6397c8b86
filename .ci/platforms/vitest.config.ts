// Adds the project `platform`, which checks a platform's settings and runs the learner's commands.
import { defineConfig } from 'vitest/config';
import base from '../../vitest.config.ts';

const platform = { test: { name: 'platform', include: ['.ci/platforms/*.spec.ts'], testTimeout: 300_000 } };

export default defineConfig({
  test: {
    ...base.test,
    projects: [...(base.test?.projects ?? []), platform],
  },
});
