import { createHash } from 'node:crypto';
import { transform } from 'esbuild';
import type { LoadedKata } from '../../../loaders/katas/katas.ts';
import { bundleSuites } from '../../../loaders/bundles/suite-bundle.ts';
import { minMutationScore, mutationScore, type MutationReport } from '../../../domain/kata/mutation.ts';

/** A hash of the solution and the suites that ignores comments and whitespace. */
export async function fingerprint(kata: LoadedKata): Promise<string> {
  const hash = createHash('sha256');
  for (const [path, text] of Object.entries(kata.solution).sort()) {
    hash.update(path).update(await withoutComments(text));
  }
  for (const { id, code } of await bundleSuites(kata)) hash.update(id).update(code);
  return hash.digest('hex').slice(0, 16);
}

async function withoutComments(code: string): Promise<string> {
  const options = { loader: 'ts', minifyWhitespace: true, legalComments: 'none', charset: 'utf8' } as const;
  return (await transform(code, options)).code;
}

/** Finds a missing or stale `mutation.json`, a low score, and survivors without a reason. */
export function checkMutationScore(
  slug: string,
  measured: MutationReport | undefined,
  current: string,
): string[] {
  const run = `run \`npm run kata -- mutate ${slug}\``;
  if (!measured) return [`\`mutation.json\` is missing: ${run}.`];
  if (measured.fingerprint !== current) {
    return [`\`mutation.json\` is out of date for this solution and these suites: ${run}.`];
  }
  const score = mutationScore(measured);
  const unexplained = measured.survivors.filter(
    ({ reason }) => !/^(Equivalent|Accepted): .{10,}/.test(reason),
  );
  return [
    ...(score < minMutationScore
      ? [
          `the suites kill ${String(score)} % of the mutants, and ${String(minMutationScore)} % are required: add tests.`,
        ]
      : []),
    ...unexplained.map(
      ({ file, line, change }) =>
        `\`solution/${file}:${String(line)}\` survives \`${change}\`: give the reason in \`mutation.json\`, as \`Equivalent: …\` or \`Accepted: …\`.`,
    ),
  ];
}
