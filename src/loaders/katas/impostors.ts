import { join } from 'node:path';
import type { Files } from '../../domain/files.ts';
import { impostorSchema, impostorsSchema } from '../../domain/kata/kata.ts';
import type { Impostor } from '../../domain/kata/kata.ts';
import { readFiles, list } from '../files/folder.ts';
import { applyEdits } from './impostor-edits.ts';
import { readJsonFile, readYamlFile } from '../files/data-file.ts';

/** An impostor as it was read; `changed` are the files in which it differs from the solution, whole. */
export interface ReadImpostor {
  name: string;
  /** Where it is described: what a problem with it names. */
  where: string;
  json?: Impostor | undefined;
  changed: Files;
}

const listed = 'impostors.yaml';

/**
 * Reads all known-wrong solutions of the kata in `dir`: those of `impostors.yaml`, whose files are edits of
 * the solution's or lie whole in `impostors/<name>/`, and those that have an `impostor.json` there.
 */
export async function readImpostors(
  dir: string,
  solution: Files,
  problems: string[],
): Promise<ReadImpostor[]> {
  const { files: top = [] } = (await list(dir)) ?? {};
  const { files: strays = [], folders = [] } = (await list(join(dir, 'impostors'))) ?? {};
  for (const name of strays)
    problems.push(`\`impostors/${name}\` is read by nothing: an impostor is a folder, or in \`${listed}\`.`);
  const entries = top.includes(listed) ? await readYamlFile(dir, listed, impostorsSchema, problems) : {};
  if (!entries) return [];
  const names = [...new Set([...Object.keys(entries), ...folders])].sort();
  return Promise.all(names.map((name) => readOne(dir, name, entries[name], solution, problems)));
}

async function readOne(
  dir: string,
  name: string,
  entry: Impostor | undefined,
  solution: Files,
  problems: string[],
): Promise<ReadImpostor> {
  const { 'impostor.json': ownJson, ...whole } = (await readFiles(join(dir, 'impostors', name))) ?? {};
  const file = `impostors/${name}/impostor.json`;
  const where = entry ? `${listed}\`, \`${name}` : file;
  if (entry && ownJson !== undefined)
    problems.push(`\`${name}\` is described in \`${listed}\` and in \`${file}\`: keep one of them.`);
  const json = entry ?? (await readJsonFile(dir, file, impostorSchema, problems));
  const changed = { ...whole };
  for (const [path, edits] of Object.entries(json?.edits ?? {})) {
    const says = `\`${where}\`, \`${path}\``;
    const text = solution[path];
    if (text === undefined) problems.push(`${says}: the solution has no such file.`);
    else if (whole[path] !== undefined) problems.push(`${says}: it lies in \`impostors/${name}/\`, too.`);
    else {
      const edited = applyEdits(text, edits);
      if ('text' in edited) changed[path] = edited.text;
      else problems.push(`${says}: ${edited.problem}.`);
    }
  }
  return { name, where, json, changed };
}
