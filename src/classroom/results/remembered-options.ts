/** An output folder remembers the options of each kata, whichever other katas a later command grades with it. */
import { isDeepStrictEqual } from 'node:util';
import { shortList } from '../../shared/domain/text/format.ts';
import { allOrNothing } from '../../shared/domain/scoring/scoring.ts';
import { withEarliestTime } from '../students/moodle-worksheet.ts';
import { describeCredit, settingsOf, type GradingOptions, type Settings } from './settings.ts';

/** Takes the roster, the groups and the column from `earlier` commands for the same katas, unless `own` has them. */
export function withRemembered(own: Settings, earlier: readonly Settings[]): Settings {
  const last = <Key extends keyof Settings>(key: Key): Settings[Key] | undefined => {
    const withOption = earlier.filter((one) => one[key] !== undefined);
    const [first, ...rest] = own.katas.map((kata) => settingsOf(withOption, kata)?.[key]);
    // The katas may have had different values.
    const isShared = rest.every((value) => isDeepStrictEqual(value, first));
    return own[key] ?? (isShared ? first : undefined);
  };
  const rosters = earlier.flatMap(({ roster }) => roster ?? []);
  return {
    ...own,
    roster: withEarliestTime(last('roster'), rosters),
    groups: last('groups'),
    column: last('column'),
  };
}

/**
 * The `given` settings for one kata, with the weights and the choice of attempt of its last command unless they have
 * their own. A change of the course's scoring is newer than those weights, and ends them.
 */
export function withRememberedScoring(kata: string, given: Settings, earlier: readonly Settings[]): Settings {
  const last = settingsOf(earlier, kata);
  const [before, now] = [last, given].map((settings) => settings?.scorings?.[kata] ?? allOrNothing);
  const keepsWeights = !given.dropsWeights && isDeepStrictEqual(before, now);
  return {
    ...given,
    katas: [kata],
    weights: given.weights ?? (keepsWeights ? last?.weights : undefined),
    policy: given.policy ?? last?.policy,
  };
}

/** Joins the settings of single katas that have the same options. Each of the results is one assignment. */
export function joinEqualSettings(perKata: readonly Settings[], earlier: readonly Settings[]): Settings[] {
  const byOptions = new Map<string, Settings>();
  for (const single of perKata) {
    const options = JSON.stringify({ ...withRemembered(single, earlier), katas: [] });
    const others = byOptions.get(options)?.katas ?? [];
    byOptions.set(options, { ...single, katas: [...others, ...single.katas] });
  }
  return [...byOptions.values()];
}

/** Whether an `earlier` command has graded `kata` without `main`. */
export const wasGradedWithout = (kata: string, main: string, earlier: readonly Settings[]): boolean =>
  earlier.some(({ katas, commandKatas = katas }) => katas.includes(kata) && !commandKatas.includes(main));

/**
 * The assignments of a `grade` command. `mainKatas` are those that its downloads are for. If a few students have handed
 * in work on an earlier assignment, that assignment is left out, so that it keeps all its options.
 */
export function settingsForCommand(
  given: Settings,
  mainKatas: string[],
  earlier: readonly Settings[],
): Settings[] {
  const earlierMains = earlier.map((one) => one.mainKatas ?? one.katas);
  const otherAssignments = earlierMains.filter((katas) => !katas.some((kata) => mainKatas.includes(kata)));
  const commandKatas = given.katas.filter((kata) => !otherAssignments.flat().includes(kata));
  if (given.katas.length === 0) return [given];
  const perKata = commandKatas.map((kata) => {
    // Otherwise the import file of another kata would replace the grades in this column.
    const column = mainKatas.includes(kata) ? given.column : undefined;
    // Grading the stored attempts does not finish a download that was interrupted.
    const last = given.downloads?.length ? given : (settingsOf(earlier, kata) ?? given);
    const { shards, downloads, downloadedAt } = last;
    const own = { ...given, column, commandKatas, mainKatas, shards, downloads, downloadedAt };
    return withRememberedScoring(kata, own, earlier);
  });
  return joinEqualSettings(perKata, earlier);
}

/** Says which options of an assignment were remembered and not `given`. */
export function describeRemembered(given: GradingOptions, { katas, weights, policy }: Settings): string[] {
  const start = `As in the last command for ${shortList(katas)},`;
  const notes: string[] = [];
  if (weights && !given.weights)
    notes.push(`${start} ${describeCredit(weights)} apply. \`grade --no-partial\` drops them.`);
  if (policy === 'best' && !given.policy)
    notes.push(`${start} the best attempt counts. \`--attempt latest\` changes that.`);
  return notes;
}

/** The folder remembers the contents of a roster and not its path, so a later edit to that file has no effect. */
function describeRememberedLists(own: Settings, earlier: readonly Settings[]): string[] {
  const remembered = withRemembered(own, earlier);
  const options = (['roster', 'groups'] as const).filter((option) => remembered[option] && !own[option]);
  return options.map(
    (option) =>
      `The stored copy of \`--${option}\` applies to ${shortList(own.katas)}. If you have edited that file, pass it again.`,
  );
}

/** Says where the `current` settings of a `grade` command differ from those that it was `given`. */
export function describeOptions(
  given: Settings,
  current: readonly Settings[],
  earlier: readonly Settings[],
): string[] {
  const leftOut = given.katas.filter((kata) => !settingsOf(current, kata));
  return [
    ...current.flatMap((settings) => describeRemembered(given, settings)),
    ...current.flatMap((settings) => describeRememberedLists(settings, earlier)),
    ...leftOut.map(
      (kata) =>
        `Some of this work is on \`${kata}\`, an earlier assignment, and was graded with that assignment’s options. To change them, grade it with \`--kata\`.`,
    ),
  ];
}
