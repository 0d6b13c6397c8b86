// Behind package.json's test scripts: `node .ci/test.ts <group>`, `<part> [arguments of its tool]` or `changed [path…]`.
import { changedFiles, partsFor } from './changed.ts';
import { groups, parts } from './parts.ts';
import { runCommands, runParts } from './run-parts.ts';

const [name = '', ...args] = process.argv.slice(2);

function run(): Promise<boolean> {
  if (name === 'changed') {
    const chosen = partsFor(changedFiles(args));
    if (chosen.length > 0) return runParts(chosen);
    throw new Error('No file has changed since the last commit. Name the files or folders to check.');
  }
  const part = parts.find((each) => each.name === name);
  if (part) {
    const last = [part.commands.at(-1), ...args.map((arg) => `"${arg}"`)].join(' ');
    return runCommands({ ...part, commands: part.commands.with(-1, last) }, 'inherit');
  }
  const group = groups[name];
  if (!group) throw new Error(`There is no part or group \`${name}\`: see .ci/parts.ts.`);
  if (args.length > 0) throw new Error('Only a part takes arguments, as in `npm run test:unit -- <file>`.');
  return runParts(group);
}

try {
  process.exitCode = (await run()) ? 0 : 1;
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}
