// A part of the checks. A slow one has shards, which can run separately.

export interface Part {
  name: string;
  /** Shell commands. The first failure ends the part. */
  commands: string[];
  /** It has no tight time limits, so it runs beside the other parts at a low priority, on the CPU that they leave idle. */
  isBackground?: boolean;
  /** Programs without which it is skipped, unless `REQUIRE_TOOLCHAINS` is set. */
  needs?: string[];
  sharding?: Sharding;
  /** Environment variables for its commands. */
  env?: Record<string, string>;
  /** Called once all its commands have succeeded. */
  onPass?: () => void;
}

/** One of `count` shares of a part. `index` starts at 1, as it does in Vitest and Playwright. */
export interface Shard {
  index: number;
  count: number;
}

/** How a part is split. */
export interface Sharding {
  /** The number of shards in `npm run test:all`, where an interruption loses only the running ones. */
  count: number;
  /** Returns the arguments that restrict the part's last command to a shard. */
  select: (shard: Shard) => string[];
}

/** For Vitest and Playwright. */
export function byOption(count: number): Sharding {
  return { count, select: (shard) => [`--shard=${shard.index}/${shard.count}`] };
}

/** For a command that takes the names of what to check. */
export function byName(names: readonly string[]): Sharding {
  const select = ({ index, count }: Shard): string[] => {
    // Without a name, the command would check everything.
    if (count > names.length) throw new Error(`This part has at most ${names.length} shards.`);
    return names.filter((_name, position) => position % count === index - 1);
  };
  return { count: names.length, select };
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
  if (!part.sharding) throw new Error(`The part \`${part.name}\` has no shards.`);
  const name = `${part.name} ${shard.index}/${shard.count}`;
  return { ...withArguments(part, part.sharding.select(shard)), name };
}

/** All shards of a part, or the part itself if it has none. */
export function splitIntoShards(part: Part): Part[] {
  if (!part.sharding) return [part];
  const { count } = part.sharding;
  return Array.from({ length: count }, (_, position) => shardOf(part, { index: position + 1, count }));
}
