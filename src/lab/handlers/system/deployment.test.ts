import { describe, expect, test } from 'vitest';
import type { Stored } from '../handler-api.ts';
import { run, type TestHandlers, type Setup } from '../handlers-fixture.ts';
import type { Exchange } from '../workload.ts';

const parts = { mail: {} };
const thirdParties = { mail: { send: { run: () => true, size: () => 0.05 } } };
const share = 0.3;
const faults = [{ does: 'err', kind: 'service', share, atMs: 0 }];
/** A request that takes this long has waited for a promise that is never settled. */
const stuckMs = 500;

function singleFlight(): TestHandlers {
  let flight: Promise<unknown> | undefined;
  return { write: (_, { mail }) => (flight ??= mail.send({}).finally(() => (flight = undefined))) };
}

function mutex(): TestHandlers {
  let last: Promise<unknown> = Promise.resolve();
  return { write: (_, { mail }) => (last = last.catch(() => undefined).then(() => mail.send({}))) };
}

function batcher({ setTimeout }: Stored): TestHandlers {
  let batch: Promise<unknown> | undefined;
  async function flushSoon(mail: Stored): Promise<unknown> {
    await new Promise((resolve) => setTimeout(resolve, 20));
    batch = undefined;
    return mail.send({});
  }
  return { write: (_, { mail }) => (batch ??= flushSoon(mail)) };
}

async function requestsOf(handlers: Setup['handlers'], options: Partial<Setup>): Promise<Exchange[]> {
  const requests: Exchange[] = [];
  await run({
    parts,
    handlers,
    rates: { read: 0, write: 200 },
    workload(world) {
      const write = async (): Promise<void> => void requests.push(await world.call('write', {}));
      const play = (): Promise<void> => world.race(() => Promise.all(Array.from({ length: 6 }, write)));
      return { thirdParties, arrivals: { write }, stories: { burst: { play } } };
    },
    ...options,
  });
  return requests;
}

const isStuck = ({ sentAt, answeredAt }: Exchange): boolean => answeredAt - sentAt > stuckMs;

describe.each(Object.entries({ singleFlight, mutex, batcher }))('with a %s', (_, handlers) => {
  test('crashes fail their share of the requests, and leave no other waiting', async () => {
    const requests = await requestsOf(handlers, { faults });
    const duringFault = requests.slice(-350);
    const failed = duringFault.filter(({ ok }) => !ok);
    expect(requests.filter(isStuck)).toHaveLength(0);
    expect(failed.length / duringFault.length).toBeCloseTo(share, 1);
  });

  test('no fault of a search leaves a request waiting', async () => {
    const requests = await requestsOf(handlers, { explore: { pauseMs: 100 } });
    expect(requests.some(({ ok }) => !ok)).toBe(true);
    expect(requests.filter(isStuck)).toHaveLength(0);
  });
});

test('an instance loses its memory when one of its handlers crashes', async () => {
  function counter(): TestHandlers {
    let count = 0;
    return { write: () => (count += 1) };
  }
  const requests = await requestsOf(counter, { faults });
  const highest = Math.max(...requests.slice(-100).map(({ output }) => Number(output ?? 0)));
  expect(highest).toBeGreaterThan(1);
  expect(highest).toBeLessThan(30);
});
