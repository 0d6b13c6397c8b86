import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { siteUrl } from '../../domain/site/url.ts';
import { guideDir } from '../../loaders/course-files.ts';

/** The address of the guide's page about the design editor. A course need not have one. */
export function editorHelpUrl(): string | undefined {
  return existsSync(join(guideDir, 'design-page.md')) ? siteUrl('/guide/design-page/') : undefined;
}
