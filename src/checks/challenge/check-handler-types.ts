import { toPosixPath } from '../../domain/text.ts';
import { designTypesFile, handlerTypes } from '../../lab/challenge/handler-types.ts';
import { handlerGlobals } from '../../lab/handlers/globals/declarations.ts';
import type { LoadedChallenge } from '../../loaders/challenges/challenges.ts';
import { checkSources, type CompilerFile } from '../kata/rules/typecheck.ts';

/** Type-checks the workload, and each reference's handlers against its own design, as the editor does. */
export function checkHandlerTypes({ dir, challenge, references, workloadFiles }: LoadedChallenge): string[] {
  const pathOf = (file: string): string => toPosixPath(`${dir}/${file}`);
  const workload = new Map<string, CompilerFile>();
  const sources = { 'api.ts': challenge.handlers?.api ?? '', ...workloadFiles };
  for (const [file, text] of Object.entries(sources))
    workload.set(pathOf(file), { text, label: `\`${file}` });

  // Handlers have other globals than the workload, so they are a program of their own.
  const designs = new Map<string, CompilerFile>();
  const put = (file: string, label: string, text: string): void => {
    designs.set(pathOf(file), { text, label });
  };
  put('globals.d.ts', '`globals.d.ts', handlerGlobals.declarations);
  const pullRequest = { name: 'start', parts: challenge.start, handlers: challenge.handlers?.starter };
  const complete = challenge.investigation ? [pullRequest, ...references] : references;
  for (const { name, parts, handlers = '' } of complete) {
    put(`${name}/api.ts`, '`api.ts', challenge.handlers?.api ?? '');
    put(`${name}/${designTypesFile}`, `the types of \`${name}`, handlerTypes(challenge, parts));
    put(`${name}/handlers.ts`, `the handlers of \`${name}`, handlers);
  }
  return [...new Set([...checkSources(workload), ...checkSources(designs, handlerGlobals.lib)])];
}
