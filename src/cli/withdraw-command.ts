import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readAdjustments } from '../classroom/results/adjustments.ts';
import { withoutControls } from '../classroom/format-row.ts';
import { listResults, newResultsName, openLedger, resultsFolder } from '../classroom/results/ledger.ts';
import { importName } from '../classroom/lms/import-file.ts';
import { readSettings, settingsOf } from '../classroom/results/settings.ts';
import {
  describeDownload,
  findWithdrawal,
  isWithdrawn,
  withdrawalEnding,
} from '../classroom/results/withdrawals.ts';
import { writeFileAtomically } from '../grading/runtimes/node/code-cache.ts';
import { readGradingOptions } from './class-options.ts';
import type { CommandOptions } from './command-options.ts';
import { rewriteReports } from './merge-command.ts';
import { readSeparator } from './result-options.ts';

const noShards = { count: 0, batch: '' };

/** `kata withdraw`: takes the attempts from `paths` out of `--out`, and writes its reports again. It runs no submission. */
export async function withdrawCommand(
  folder: string,
  paths: readonly string[],
  options: CommandOptions,
): Promise<boolean> {
  const { out = '', json, kata } = options;
  // A mistake in any of these must be found before anything is withdrawn.
  const given = await readGradingOptions(options);
  readSeparator(options);
  await readAdjustments(out);
  const ledger = await openLedger(out);
  await ledger.close();
  const history = ledger.history();
  const withdrawals = paths.map((path) => findWithdrawal(path, history, kata));
  writeFileAtomically(
    join(resultsFolder(out), newResultsName(withdrawalEnding)),
    JSON.stringify(withdrawals),
  );
  for (const withdrawal of withdrawals) {
    const entries = history.filter((one) => isWithdrawn(one, [withdrawal]));
    console[json ? 'error' : 'log'](
      withoutControls(`Withdrew \`${withdrawal.path}\`: ${describeDownload(entries)}.`),
    );
  }
  const remaining = history.filter((one) => !isWithdrawn(one, withdrawals));
  const katas = new Set(
    history.filter((one) => isWithdrawn(one, withdrawals)).flatMap((one) => one.kata ?? []),
  );
  for (const slug of katas) {
    if (remaining.some((one) => one.kata === slug)) continue;
    for (const lms of ['canvas', 'moodle']) await rm(join(out, importName(lms, { slug })), { force: true });
  }
  const gone = withdrawals
    .map(({ download }) => download)
    .filter((id) => !remaining.some((one) => one.download === id));
  const [firstKata = ''] = katas;
  const last = settingsOf(await readSettings(await listResults(out, '.json')), firstKata);
  // An interrupted command need not be finished if all of its downloads are gone.
  const isVoid = last?.downloads?.every((id) => gone.includes(id));
  await rewriteReports(folder, options, { ...given, shards: isVoid ? noShards : undefined }, firstKata);
  return true;
}
