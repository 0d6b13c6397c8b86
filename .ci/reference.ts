// `npm run reference`: rewrites the generated pages of the guide.
import { writeFile } from 'node:fs/promises';
import { generatePages } from './reference/pages.ts';

for (const [path, text] of await generatePages()) await writeFile(path, text);
