/**
 * Restores `node_modules/.bin/node`. npm 10, which comes with Node 20, deletes that link at the end of an
 * installation, because the packages that it skips for other platforms claim the same name.
 */
import { execSync } from 'node:child_process';
import { nodeTooOld } from '../node-version.mjs';

if (nodeTooOld(process.versions.node, false) !== undefined) {
  execSync('npm rebuild --ignore-scripts', { stdio: 'inherit' });
}
