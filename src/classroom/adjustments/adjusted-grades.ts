import type { KataRenames } from '../../shared/domain/kata/former-katas.ts';
import { openGradebook, type Gradebook } from '../students/gradebook.ts';
import { withTeams } from '../students/roster.ts';
import { exerciseOf } from './adjustments.ts';
import type { GradesOf } from './merge-adjustments.ts';
import { readLedger } from '../results/ledger.ts';
import type { StoredEntry } from '../results/ledger-entry.ts';
import { withRemembered } from '../results/remembered-options.ts';
import type { Settings } from '../results/settings.ts';

/**
 * Tells which grades an adjustment will change once the output `folders` are merged, whether it names a student by
 * ID, email address, name or team. `settings` are those of all folders, oldest first.
 */
export function adjustedGrades(
  folders: readonly string[],
  settings: readonly Settings[],
  renames: KataRenames,
): GradesOf {
  // Most merges have no adjustments, and need not read the attempts.
  let attempts: StoredEntry[] | undefined;
  let graded: string[] | undefined;
  const gradebooks = new Map<string, Gradebook>();
  return async (adjustment) => {
    attempts ??= await readAttempts(folders, renames);
    graded ??= [...new Set(attempts.flatMap(({ kata }) => kata ?? []))];
    const kata = exerciseOf(adjustment, graded, renames);
    if (adjustment.scope) return [`${kata}\n${JSON.stringify(adjustment.scope)}`];
    const gradebook = gradebooks.get(kata) ?? gradebookOf(kata, attempts, settings);
    gradebooks.set(kata, gradebook);
    const owners = gradebook.ownersNamed(adjustment.student);
    const students = owners.length > 0 ? owners : [adjustment.student];
    return students.map((student) => `${kata}\n${student}`);
  };
}

async function readAttempts(folders: readonly string[], renames: KataRenames): Promise<StoredEntry[]> {
  const lists: StoredEntry[][] = [];
  for (const folder of folders) lists.push((await readLedger(folder, renames)).list());
  return lists.flat();
}

function gradebookOf(
  kata: string,
  attempts: readonly StoredEntry[],
  settings: readonly Settings[],
): Gradebook {
  const { katas, roster, groups } = withRemembered({ katas: [kata] }, settings);
  const own = attempts.filter((one) => one.kata === kata);
  return openGradebook(own, {
    katas,
    roster: withTeams(roster, groups),
    pointsOf: () => null,
    isOutdated: async () => false,
    names: [],
    worthOf: () => null,
    finish: (entry) => entry,
  });
}
