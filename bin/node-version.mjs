// Plain JavaScript, so that an old Node can still run it and report that it is too old.

/**
 * What to tell the user if Node `version` is older than `engines` in package.json allows.
 * @param {string} version
 * @param {boolean} isInstalled whether Lockstep is in a project's `node_modules`, and not a checkout
 * @returns {string | undefined}
 */
export function nodeTooOld(version, isInstalled) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 22 || (major === 22 && minor >= 18)) return undefined;
  // npm skips the native packages that an old Node cannot use, so they are missing until the next installation.
  const fix = isInstalled
    ? 'Install Node 24 from https://nodejs.org, then run `npm ci` in your course again. In CI, select Node 24 before `npm ci`.'
    : 'Install Node 24 from https://nodejs.org, then run `npm ci` in Lockstep’s folder again.\n' +
      'On Windows (except on ARM) and Linux (except Alpine) you can instead run `npm ci` and `npm rebuild` there: `npm run` then uses Lockstep’s own Node.';
  return `Lockstep needs Node 22.18 or newer, and this is ${version}.\n${fix}`;
}
