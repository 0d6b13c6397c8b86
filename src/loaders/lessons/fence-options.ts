import { CourseError } from '../../domain/course-error.ts';
import { fingerprint } from '../../domain/fingerprint.ts';
import type { MdxNode } from './mdx-tree.ts';

/** The options after the language on a code block's opening fence. One without a value has the empty string. */
export function fenceOptions({ meta }: Pick<MdxNode, 'meta'>): Map<string, string> {
  const matches = [...(meta ?? '').matchAll(/([^\s=]+)(?:=(?:"([^"]*)"|(\S*)))?/g)];
  return new Map(matches.map(([, name = '', quoted, bare]) => [name, quoted ?? bare ?? '']));
}

/** What identifies a goal in its lesson. */
export interface GoalIdentity {
  /** The name under which a reader's tick is stored. */
  id: string;
  /** Whether the author gave no ID. It is then a fingerprint, which changes with the code and the task. */
  isIdDerived: boolean;
}

/** The identity of the goal whose cell is `block`. Throws a `CourseError` for an ID that cannot be stored. */
export function goalIdentity(block: MdxNode, file: string): GoalIdentity {
  const options = fenceOptions(block);
  const id = options.get('id');
  if (id === undefined) {
    const cell = { original: block.value ?? '', goal: options.get('goal') ?? '' };
    return { id: fingerprint(cell), isIdDerived: true };
  }
  if (/^[\w-]+$/.test(id)) return { id, isIdDerived: false };
  throw new CourseError(
    `\`${file}:${String(block.line)}\`: \`${id}\` is not a valid ID for a goal`,
    'Use letters, digits and hyphens, as in `id=fencing-token`.',
  );
}
