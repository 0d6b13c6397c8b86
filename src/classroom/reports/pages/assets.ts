import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { root } from '../../../loaders/root.ts';

const styles = join(root, 'src/styles');
const own = join(root, 'src/classroom/reports/pages/class.css');

/** Writes the look of the pages: that of the site, with its typefaces, so that they are whole on any machine. */
export async function writeAssets(out: string): Promise<void> {
  const dir = join(out, 'assets');
  await mkdir(dir, { recursive: true });
  const sheets = ['tokens.css', 'fonts.css', 'base.css'].map((name) => join(styles, name));
  const texts = await Promise.all([...sheets, own].map((path) => readFile(path, 'utf8')));
  const { resolve } = createRequire(join(styles, 'fonts.css'));
  const css = texts
    .join('\n')
    .replace(/url\('([^']+\.woff2)'\)/g, (_, path: string) => `url('${basename(path)}')`);
  for (const [, path = ''] of texts.join('\n').matchAll(/url\('([^']+\.woff2)'\)/g)) {
    await copyFile(resolve(path), join(dir, basename(path)));
  }
  await writeFile(join(dir, 'class.css'), css);
}
