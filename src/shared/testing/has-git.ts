import { spawnSync } from 'node:child_process';

/** `npm test` needs only Node and npm, so a test that runs Git is skipped without it. */
export const hasGit: boolean = spawnSync('git', ['--version']).status === 0;
