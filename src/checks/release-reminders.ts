import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { decodeText } from '../domain/decode-text.ts';
import type { LoadedKata } from '../loaders/katas/katas.ts';
import { isJunkFile } from '../domain/junk-files.ts';
import type { Kata } from '../domain/kata/kata.ts';

/**
 * Finds katas whose starter or suites changed since the last release without a new `version`, and released
 * stage IDs that no longer exist. The last release is the latest tag in the course's Git repository or, without
 * tags, the last commit that changed `version` in its `package.json`. Without either there are no reminders.
 */
export async function releaseReminders(katas: readonly LoadedKata[]): Promise<string[]> {
  const [{ dir: cwd } = {}] = katas;
  const git = (...args: string[]): Promise<string> =>
    promisify(execFile)('git', args, { encoding: 'buffer', ...(cwd && { cwd }) }).then(({ stdout }) =>
      decodeText(stdout).text.trim(),
    );
  // Adding the file is not a change, so a course's first commit and the oldest of a shallow clone do not count.
  const versionChange = ['--diff-filter=M', '-G"version" *: *"[0-9]', '--', '../../package.json'];
  const release = await git('describe', '--tags', '--abbrev=0')
    .catch(() => git('log', '-1', '--no-show-signature', '--format=%h', ...versionChange))
    .catch(() => '');
  if (release === '') return [];
  const reminders = katas.map(async ({ kata: { slug, version, stages }, dir }) => {
    const json = await git('show', `${release}:./../${slug}/kata.json`).catch(() => '{}');
    const released = JSON.parse(json) as Partial<Kata>;
    const known = stages.flatMap(({ id, formerIds = [] }) => [id, ...formerIds]);
    const lost = (released.stages ?? [])
      .filter(({ id }) => !known.includes(id))
      .map(
        ({ id }) =>
          `stage \`${id}\` of \`${release}\` no longer exists: if it was renamed or split, list it in \`formerIds\` in \`katas/${slug}/kata.json\`, or learners lose their pass`,
      );
    const folders = ['--', `${dir}/starter`, `${dir}/hidden`];
    const changed = await git('diff', '--name-only', release, ...folders);
    const added = await git('ls-files', '--others', '--exclude-standard', '--full-name', ...folders);
    const file = `${changed}\n${added}`.split('\n').find((path) => path !== '' && !isJunkFile(path));
    if (file === undefined || released.version !== version) return lost;
    return [
      ...lost,
      `\`${file}\` has changed since \`${release}\`: increment \`version\` in \`katas/${slug}/kata.json\``,
    ];
  });
  return (await Promise.all(reminders)).flat();
}
