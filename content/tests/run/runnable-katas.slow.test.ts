import { afterEach, expect, test } from 'vitest';
import { cleanUp, createFolder, eventually, Run } from './running-kata.ts';

afterEach(cleanUp);

test('gossip: a killed node is declared dead, and catches up after its restart', async () => {
  const run = await new Run(await createFolder('gossip')).ready();
  const listing = async (field: string, item: string) =>
    (await run.nodes()).filter(({ status }) => String(status?.[field]).includes(item)).length;
  await run.command('kill n2');
  await eventually(async () => (await listing('dead', 'n2')) === 2);
  expect(await run.post('n1', '{"id":1}')).toMatchObject({ status: 400 });
  expect(await run.request('n1', { id: 'r1', text: 'hello' })).toBe('ok');
  await run.command('restart');
  await eventually(async () => (await listing('rumours', 'r1')) === 3 && (await listing('dead', 'n2')) === 0);
});

test('raft-election: five processes replace a leader that is partitioned, paused or killed', async () => {
  const run = await new Run(await createFolder('raft-election'), '--nodes', '5').ready();
  const leaders = async () => (await run.nodes()).filter(({ status }) => status?.['role'] === 'leader');
  expect(new Set((await run.nodes()).map(({ pid }) => pid)).size).toBe(5);

  for (const [fault, repair] of [
    ['partition', 'heal'],
    ['pause', 'resume'],
  ] as const) {
    // The old leader hears nothing of the new term. On a busy machine it may step down before the fault.
    await eventually(async () => {
      const [id] = /n\d/.exec(await run.command(`${fault} leader`)) ?? [];
      await eventually(async () => (await leaders()).some((leader) => leader.id !== id));
      const isStillLeader = (await leaders()).some((leader) => leader.id === id);
      await run.command(repair);
      return isStillLeader;
    });
    await eventually(async () => (await leaders()).length === 1);
  }

  const { id: killed } = await eventually(async () => (await leaders())[0]);
  run.type(`kill ${killed}`);
  await eventually(() => run.output.includes(`Killed ${killed}.`));
  await eventually(async () => (await leaders()).some(({ id }) => id !== killed));
  expect(await run.command('restart')).toBe(`Restarted ${killed}.`);
  expect(run.output).toMatch(/\d\.\d{3} {2}n\d {2}leader term=\d+ votedFor="n\d"/);
});

test('quorum-store: writes on both sides of a partition become siblings, and outlive the run', async () => {
  const dir = await createFolder('quorum-store');
  const run = await new Run(dir).ready();
  const put = (value: string) => ({ op: 'put', key: 'cart', value });
  await run.command('partition n3');
  await run.request('n1', put('book'));
  expect(await run.post('n3', JSON.stringify(put('lamp')))).toEqual({ status: 200, text: '{"ok":false}' });
  expect((await run.nodes())[2]?.status?.['cart']).toEqual(['lamp']);
  await run.command('heal');
  await eventually(async () =>
    (await run.nodes()).every(({ status }) => /book.*lamp|lamp.*book/.test(String(status?.['cart']))),
  );
  await run.stop('SIGINT');

  const get = { op: 'get', key: 'cart' };
  const next = await new Run(dir).ready();
  const { values } = (await next.request('n2', get)) as { values: string[] };
  expect(new Set(values)).toEqual(new Set(['book', 'lamp']));
  await next.stop('SIGINT');
  expect(await (await new Run(dir, '--fresh').ready()).request('n2', get)).toMatchObject({ values: [] });
});

test('order-saga: a saga is compensated after the shop and a service have crashed', async () => {
  const run = await new Run(await createFolder('order-saga')).ready();
  const order = { op: 'buy', id: 'order-1', by: 'saga' };
  const taken = async () => ((await run.request('stock', 'look')) as { taken: number }).taken;
  await run.command('kill money');
  const interrupted = run.post('shop', JSON.stringify(order));
  await eventually(async () => (await taken()) === 1);
  expect(await interrupted).toMatchObject({
    status: 504,
    text: expect.stringContaining('shop did not respond'),
  });
  await run.command('restart shop money');
  expect(await run.request('shop', order)).toBe('refused');
  expect(await run.request('stock', 'look')).toEqual({ free: 5, held: 0, taken: 0 });
});
