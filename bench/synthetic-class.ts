import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { LoadedKata } from '../src/loaders/katas/katas.ts';
import type { Files } from '../src/domain/files.ts';

/** A submission that was made up, and what is known of it. */
export interface SyntheticSubmission {
  name: string;
  files: Files;
  kind: 'solution' | 'starter' | 'impostor' | 'loop';
}

/** The mix of a class, over and over: most have made some mistake, and one in twenty loops for ever. */
const mix: readonly SyntheticSubmission['kind'][] = [
  ...Array.from({ length: 12 }, () => 'impostor' as const),
  ...Array.from({ length: 4 }, () => 'solution' as const),
  ...Array.from({ length: 3 }, () => 'starter' as const),
  'loop',
];

/** Makes up `count` submissions for a kata. No two have the same text: each would be graded if it came alone. */
export function generateSubmissions(
  { kata, starter, solution, impostors }: LoadedKata,
  count: number,
): SyntheticSubmission[] {
  return Array.from({ length: count }, (_, index) => {
    // Seven steps at a time: however few there are, they are mixed.
    const kind = mix[(index * 7) % mix.length] ?? 'solution';
    const wrong = impostors[(index * 31) % Math.max(1, impostors.length)]?.files ?? starter;
    const files = { solution, starter, impostor: wrong, loop: solution }[kind];
    const text = files[kata.entry] ?? '';
    const entryText = kind === 'loop' ? withInfiniteLoop(text) : text;
    const name = `learner-${String(index + 1).padStart(5, '0')}`;
    return { name, kind, files: { ...files, [kata.entry]: `${entryText}\n// ${name}\n` } };
  });
}

/** A loop without end where the first object of a class is made or, if there is none, where the file is loaded. */
const withInfiniteLoop = (text: string): string => {
  const looping = text.replace(/(\n {2}constructor\([^]*?\) \{\n)/, '$1    for (;;);\n');
  return looping === text ? `${text}\nfor (;;);\n` : looping;
};

/** Writes each submission into a folder of its own below `dir`. */
export async function writeClass(dir: string, submissions: readonly SyntheticSubmission[]): Promise<void> {
  for (const { name, files } of submissions) {
    for (const [path, text] of Object.entries(files)) {
      const file = join(dir, name, path);
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, text);
    }
  }
}
