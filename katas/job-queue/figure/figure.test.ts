import { expect, it, test } from 'vitest';
import { importImpostor } from '../../../src/loaders/katas/impostor-module.ts';
import { readPlayed } from '../../../src/figures/cluster/played.ts';
import { acts, faultsOf } from '../../../src/figures/cluster/input.ts';
import { random } from '../../../src/kit/random.ts';
import { nodeNames } from '../../../src/kit/sim/schedule.ts';
import { Guard } from '../solution/guard.ts';
import { JobQueue } from '../solution/job-queue.ts';
import { play, playWith, type Input } from '../scene.ts';
import { judge } from './judge.ts';
import type { QueueClass } from './queue-node.ts';
import { fallsAsleep, situations } from './situations.ts';

/** What a reader may do, at random. */
const mischief = (seed: number): Input => {
  const luck = random(seed);
  const nodes = luck.int(3, 7);
  const anyFaults = () => {
    const chosen = luck.shuffle(nodeNames(nodes)).slice(0, luck.int(1, nodes - 1));
    const faults = faultsOf(luck.pick(acts), chosen, nodes, luck.int(1, 2_000));
    return faults.map((fault) => ({ ...fault, for: luck.int(1, 800) }));
  };
  return { nodes, seed, until: 3_000, faults: Array.from({ length: luck.int(0, 5) }, anyFaults).flat() };
};

test('nothing is said against the solution, whatever is done to it', () => {
  const runs = Array.from({ length: 40 }, (_, seed) => mischief(seed));
  for (const { start } of situations) runs.push({ ...start, until: 3_000 });
  for (const input of runs) {
    const { trace, broken } = play(input);
    expect([judge(trace), broken, input]).toEqual([[], undefined, input]);
  }
});

test('it begins with a worker that has an invoice and stands still, and is turned away when it wakes up', () => {
  const run = play({ ...fallsAsleep, until: 1_000 });
  expect(readPlayed(JSON.parse(JSON.stringify(run)))).toEqual(run);
  const refused = run.trace.events.find(
    (event) =>
      event.kind === 'send' && event.node === 'n2' && (event.message as { ok?: boolean }).ok === false,
  );
  expect(refused).toMatchObject({ to: 'n3' });
});

interface Module {
  JobQueue?: typeof JobQueue;
  Guard?: typeof Guard;
}

it.each([
  ['lease-from-putting', 'asleep', /^n1 gives invoice \d to n\d for \d+ ms\. A lease lasts 300 ms/],
  ['tokens-from-1-again', 'queue', /^n1 gives out token 1, and had given out \d/],
  ['writes-nothing-down', 'queue', /^n1 gives invoice \d to n\d, and was told that it is done/],
  ['leases-end-with-the-queue', 'queue', /^n1 gives invoice \d to n\d at/],
])('says of %s what is wrong, in the situation %s', async (impostor, id, says) => {
  const { JobQueue: Wrong = JobQueue } = await importImpostor<Module>('job-queue', impostor);
  const start = situations.find((situation) => situation.id === id)?.start ?? fallsAsleep;
  const { trace } = playWith(Wrong as unknown as QueueClass, Guard, { ...start, until: 3_000 });
  expect(judge(trace)[0]?.message).toMatch(says);
});

test('says when the guard lets in who was asleep', () => {
  class Open extends Guard {
    override write(_: number, value: unknown): boolean {
      this.value = value;
      return true;
    }
  }
  const { trace } = playWith(JobQueue as unknown as QueueClass, Open, { ...fallsAsleep, until: 3_000 });
  expect(judge(trace)[0]?.message).toMatch(/^n3 was asleep, and prints over invoice \d/);
});

test('says when a queue has work and gives none', () => {
  class Silent {
    readonly #env: ConstructorParameters<QueueClass>[0];
    constructor(env: ConstructorParameters<QueueClass>[0]) {
      this.#env = env;
    }
    request(_: unknown, number: number) {
      this.#env.reply(number, null);
    }
  }
  const { trace } = playWith(Silent, Guard, { ...fallsAsleep, until: 1_000 });
  expect(judge(trace)[0]?.message).toMatch(/^n\d asks for work, and n1 gives it none\. 1 of the invoices/);
});
