import { CourseError } from '../../domain/course-error.ts';
import { findComponents, parseMdx } from './mdx-tree.ts';
import { hasGoal } from './typescript-goal.ts';

/** A runnable program and its recorded output. */
export interface Snippet {
  program: string;
  output: string;
}

/**
 * Finds all snippets without a goal, and their lines. Throws a `CourseError` unless each is a `ts` block followed by
 * a `text` block.
 */
export function snippetsOf(mdx: string, file: string): (Snippet & { line: number })[] {
  const runnables = findComponents(parseMdx(mdx, file), 'Runnable').filter((node) => !hasGoal(node));
  return runnables.map(({ children = [], line }) => {
    const [program, output] = children;
    const isValid = children.length === 2 && program?.lang === 'ts' && output?.lang === 'text';
    if (!isValid) throw malformed(`${file}:${String(line)}`);
    return { program: withFinalNewline(program.value), output: withFinalNewline(output.value), line };
  });
}

const withFinalNewline = (text = ''): string => (text === '' ? '' : `${text}\n`);

/** Extracts the highlighted program and the HTML-escaped output from a rendered `<Runnable>`. */
export function readRunnable(html: string, file: string): Snippet {
  const blocks = [...html.matchAll(/<pre\b[^>]*data-language="(\w+)"[^>]*>[\s\S]*?<\/pre>/g)];
  const [program, output] = blocks;
  if (blocks.length !== 2 || program?.[1] !== 'ts' || output?.[1] !== 'text') throw malformed(file);
  return { program: program[0], output: output[0].replace(/<[^>]*>/g, '').trimEnd() };
}

const malformed = (file: string): CourseError =>
  new CourseError(
    `\`${file}\`: a \`<Runnable>\` must contain a program and its output`,
    'Write a ```ts fence and after it a ```text fence with what the program prints, with empty lines around each.',
  );
