// A part of the checks. A slow one has shards, of which `.ci/run` takes one each day.

export interface Part {
  name: string;
  /** Shell commands. The first failure ends the part. */
  commands: string[];
  /** It has no tight time limits, so it runs beside the other parts at a low priority, on the CPU that they leave idle. */
  isBackground?: boolean;
  /** Programs without which it is skipped, unless `REQUIRE_TOOLCHAINS` is set. */
  needs?: string[];
  /** `.ci/run` has no time for all of it, and spreads it over this many days. */
  rotation?: { days: number; select: SelectShard };
}

/** One of `count` shares of a part. `index` starts at 1, as it does in Vitest and Playwright. */
export interface Shard {
  index: number;
  count: number;
}

/** Returns the arguments that restrict a part's last command to a shard. */
export type SelectShard = (shard: Shard) => string[];

/** For Vitest and Playwright. */
export const byOption: SelectShard = ({ index, count }) => [`--shard=${index}/${count}`];

/** For a command that takes the names of what to check. */
export function byName(names: readonly string[]): SelectShard {
  return ({ index, count }) => {
    // Without a name, the command would check everything.
    if (count > names.length) throw new Error(`This part has at most ${names.length} shards.`);
    return names.filter((_name, position) => position % count === index - 1);
  };
}

/** Reads an argument such as `2/5`. Undefined if it is something else. */
export function parseShard(text: string): Shard | undefined {
  if (!/^\d+\/\d+$/.test(text)) return undefined;
  const [index = 0, count = 0] = text.split('/').map(Number);
  if (index < 1 || index > count)
    throw new Error(`There is no shard ${text}: they are counted from 1 to ${count}.`);
  return { index, count };
}

/** A part with more arguments for its last command. */
export function withArguments(part: Part, args: readonly string[]): Part {
  const quoted = args.map((arg) => `"${arg}"`);
  const last = [part.commands.at(-1), ...quoted].join(' ');
  return { ...part, commands: part.commands.with(-1, last) };
}

/** One shard of a part. Its name is what `npm test` needs to run it again. */
export function shardOf(part: Part, shard: Shard): Part {
  if (!part.rotation) throw new Error(`The part \`${part.name}\` has no shards.`);
  const name = `${part.name} ${shard.index}/${shard.count}`;
  return { ...withArguments(part, part.rotation.select(shard)), name };
}

const dayMs = 86_400_000;

/** What runs of a part on a date in UTC. If the commit chose the shard, any new commit could hide a failure. */
export function shareOfDay(part: Part, date: Date): Part {
  if (!part.rotation) return part;
  const count = part.rotation.days;
  const day = Math.floor(date.getTime() / dayMs);
  return shardOf(part, { index: (day % count) + 1, count });
}
