/** Runs a search on a small design with one counter. */
import type { Measurement } from '../../engine/measure.ts';
import type { HandlerStory, SearchSummary } from '../../model/handler-findings.ts';
import type { Stored } from '../handler-api.ts';
import {
  run,
  type Setup,
  type TestHandler,
  type TestHandlers,
  type TestWorkload,
} from '../handlers-fixture.ts';
import { formatStory } from '../story/story-text.ts';
import type { Story } from '../workload.ts';

export const tables = {
  counts: { columns: { id: 'number', n: 'number' }, partitionKey: ['id'] },
  seen: { columns: { request: 'number' }, partitionKey: ['request'] },
};
export const read: TestHandler = async (_, { db }) => (await db.counts.get({ id: 1 }))?.n ?? 0;

/** Two writes race, and each adds 1. The count must have those that succeeded, and none twice. */
export function counting(story: Partial<Story> = {}, readsAtOnce = false): TestWorkload {
  return (world) => {
    const writes: Stored[] = [];
    let sent = 0;
    async function check(): Promise<void> {
      const acknowledged = writes.filter(({ ok }) => ok).length;
      const count = await world.call('read', {});
      if (count.ok && count.output < acknowledged) world.fail('lost', 'Too low.', [...writes, count]);
      if (count.ok && count.output > sent) world.fail('twice', 'Too high.', [...writes, count]);
    }
    async function write(): Promise<void> {
      sent += 1;
      writes.push(await world.call('write', sent));
    }
    async function play(): Promise<void> {
      await world.race(write, write);
      await world.sleep(50);
      if (readsAtOnce) await check();
    }
    return { arrivals: {}, stories: { 'Two writes': { play, ...story } }, audit: check };
  };
}

interface SearchOutcome
  extends Omit<Measurement, 'stories'>, Partial<Omit<SearchSummary, keyof Measurement>> {
  broken: string[];
  story: HandlerStory | undefined;
  text: string;
}

export async function search(
  handlers: TestHandlers | Setup['handlers'],
  rest: Partial<Setup> & { db?: object } = {},
): Promise<SearchOutcome> {
  const { db, parts, ...setup } = rest;
  const result = await run({
    parts: { db: { tables, ...db }, ...parts },
    handlers: typeof handlers === 'function' ? handlers : () => ({ read, ...handlers }),
    workload: counting(),
    explore: { pauseMs: 500 },
    tries: 3,
    ...setup,
  });
  const [story] = result.handlers.stories;
  const broken = result.violations.map(({ invariant, rule }) => invariant ?? rule);
  return {
    ...result,
    ...result.handlers.search,
    broken,
    story,
    text: story ? formatStory(story).join('\n') : '',
  };
}
