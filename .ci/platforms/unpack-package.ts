import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';

/** Puts the files of an npm package into `folder`, whichever platform it is for. npm caches the download. */
export function unpackPackage(nameAndVersion: string, folder: string): void {
  mkdirSync(folder, { recursive: true });
  const options = { cwd: folder, encoding: 'utf8' } as const;
  const flags = ['--prefer-offline', '--json=false', '--loglevel=error'];
  const tarball = execFileSync('npm', ['pack', nameAndVersion, ...flags], options).trim();
  execFileSync('tar', ['--extract', '--strip-components=1', '--file', tarball], options);
}
