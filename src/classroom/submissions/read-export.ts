import { exportHeaderSchema, exportVersion, workspaceSchema } from '../../domain/export.ts';
import { unreadable } from './submission.ts';
import type { Submission } from './submission.ts';

/**
 * Parses an export into one submission per kata; `undefined` if the JSON is not an export. Only the code is
 * read: stored verdicts are ignored, even if they are damaged.
 */
export function readExport(text: string, name: string, source: string): Submission[] | undefined {
  const reject = (problem: string): Submission[] => [unreadable(name, source, problem)];
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return reject('This file is damaged: it is not JSON. Ask for it to be exported again.');
  }
  const head = exportHeaderSchema.safeParse(data);
  if (!head.success) return undefined;
  if (head.data.version > exportVersion) {
    return reject(
      `This file was exported from a newer version of Lockstep (format ${String(head.data.version)}): update Lockstep here.`,
    );
  }
  const exportedName = head.data.name?.trim();
  const learner = exportedName === undefined || exportedName === '' ? name : exportedName;
  const { workspaces } = data as { workspaces?: unknown };
  if (!Array.isArray(workspaces))
    return reject('This file is damaged: it has no `workspaces`. Ask for it to be exported again.');
  if (workspaces.length === 0)
    return [unreadable(learner, source, 'This export contains no work on any kata.')];
  return workspaces.map((workspace, index) => readWorkspace(workspace, index, learner, source));
}

function readWorkspace(data: unknown, index: number, name: string, source: string): Submission {
  const { success, data: workspace, error } = workspaceSchema.safeParse(data);
  if (success) {
    const { slug: kata, kataVersion: version, files } = workspace;
    return { name, source, kata, version, files, notes: [] };
  }
  const [issue] = error.issues;
  const location = ['workspaces', index, ...(issue?.path ?? [])].join(' › ');
  const slug = (data as { slug?: unknown } | null)?.slug;
  return unreadable(
    name,
    source,
    `This file is damaged at “${location}”: ${issue?.message ?? 'it cannot be read'}.`,
    typeof slug === 'string' ? slug : undefined,
  );
}
