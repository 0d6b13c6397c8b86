import { allOf, print, statesAt, storedValues, type Run, type RunCheck, type Trace } from 'lockstep/kit';
import { isGroup, latestConfig, shardOf, type GroupState } from './cluster';
import { linearizable } from './history';
import type { Write } from './messages';

const oneServerPerShard: RunCheck = ({ history }) => {
  const served = new Map<string, readonly number[]>();
  for (const change of history) {
    const { at, node, state } = change;
    if (!isGroup(node)) continue;
    const { serving = [] } = (state ?? {}) as Partial<GroupState>;
    served.delete(node);
    for (const [other, shards] of served) {
      const shard = serving.find((each) => shards.includes(each));
      if (shard === undefined) continue;
      const message = `Two groups serve shard ${shard}: ${node} starts serving it while ${other} still does.`;
      return { rule: 'one server per shard', at, culprit: change, message };
    }
    served.set(node, serving);
  }
  return undefined;
};

/** What must hold at every moment of every test. */
export const safety = allOf(oneServerPerShard, linearizable);

/** The writes to a shard whose values a group has in its storage at the end of the run, in any format. */
function storedWrites({ trace, operations }: Run, group: string, shard: number): Write[] {
  const { events } = trace as Trace;
  const stored = JSON.stringify(storedValues(events, group, events.length));
  return operations
    .map(({ request }) => request as unknown as Write)
    .filter(({ key, value }) => value && shardOf(key) === shard && stored.includes(value));
}

/** Why the shard's owner is not serving it at the end of the run, or undefined if it is. */
export function whyUnserved(run: Run, shard: number): string | undefined {
  const { number, owners } = latestConfig(run);
  const owner = owners[shard];
  if (!owner) return undefined;
  const states = statesAt(run, Infinity) as unknown as ReadonlyMap<string, GroupState>;
  if (states.get(owner)?.serving.includes(shard)) return undefined;
  const behind = [...states].filter(([node, state]) => isGroup(node) && state.config < number);
  const stuck = behind.map(([node, { config }]) => ` ${node} is still in configuration ${config}.`).join('');
  const groups = run.schedule.nodes.filter(isGroup);
  const wasStored = (run.trace as Trace).events.some(
    (event) => event.kind === 'write' && event.value !== undefined && isGroup(event.node),
  );
  const wasWritten = run.operations.some(({ request, result }) => {
    const { key, value } = request as unknown as Write;
    return value && shardOf(key) === shard && (result as { ok?: unknown } | undefined)?.ok;
  });
  const isGone = wasStored && wasWritten && groups.every((id) => storedWrites(run, id, shard).length === 0);
  const unserved = `${owner} owns shard ${shard} in configuration ${number}, but is not serving it`;
  return isGone
    ? `${unserved}, and no group has the shard’s data in storage.`
    : `${unserved} when the time is up.${stuck}`;
}

/** Names a group that still stores a shard which it does not own. */
export function whyUndeleted(run: Run): string | undefined {
  for (const [shard, owner] of latestConfig(run).owners.entries())
    for (const group of run.schedule.nodes.filter((node) => isGroup(node) && node !== owner)) {
      const [write] = storedWrites(run, group, shard);
      if (write)
        return `${group} has not deleted shard ${shard}: its storage still has ${print(write.value)}, although ${owner} now serves the shard.`;
    }
  return undefined;
}
