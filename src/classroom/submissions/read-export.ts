import { exportHeadSchema, exportVersion, workspaceSchema } from '../../domain/export.ts';
import { unreadable } from './submission.ts';
import type { Submission } from './submission.ts';

/**
 * The submissions in the text of an export, one a kata; `undefined` if it is none. Only what was written counts: verdicts
 * that are stored beside it are not looked at, and damage there harms nobody.
 */
export function readExport(text: string, name: string, source: string): Submission[] | undefined {
  const reject = (problem: string): Submission[] => [unreadable(name, source, problem)];
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return reject('This file is damaged: it is not JSON. Ask for it to be exported again.');
  }
  const head = exportHeadSchema.safeParse(data);
  if (!head.success) return undefined;
  if (head.data.version > exportVersion) {
    return reject(
      `This file was exported from a newer version of Lockstep (format ${String(head.data.version)}): update this one.`,
    );
  }
  const exportedName = head.data.name?.trim();
  const learner = exportedName === undefined || exportedName === '' ? name : exportedName;
  const { workspaces } = data as { workspaces?: unknown };
  if (!Array.isArray(workspaces))
    return reject('This file is damaged: it has no `workspaces`. Ask for it to be exported again.');
  if (workspaces.length === 0) return [unreadable(learner, source, 'This export holds no work on any kata.')];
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
