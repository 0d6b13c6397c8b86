import { expect, it } from 'vitest';
import { run } from '../handlers-fixture.ts';

const tables = { counters: { columns: { id: 'number', value: 'number' }, partitionKey: ['id'] } };

it.each([
  { replication: 'sync', goesBack: false },
  { replication: 'async', goesBack: true },
])(
  'a failover with $replication replication undoes what was read: $goesBack',
  async ({ replication, goesBack }) => {
    let highest = 0;
    let final = 0;
    await run({
      parts: { db: { tables, replicas: 1, replication } },
      rates: { read: 0.01, write: 50 },
      faults: [
        { does: 'lag', kind: 'database', times: 50, atMs: 1_000, forMs: 900 },
        { does: 'die', kind: 'database', role: 'primary', atMs: 1_900, forMs: 60_000, detectMs: 100 },
      ],
      handlers: () => ({
        write: (id, { db }) => db.counters.put({ id, value: 1 }),
        read: (_, { db }) => db.counters.query({}, { consistency: 'strong' }),
      }),
      workload(world) {
        async function countRows(): Promise<number> {
          const rows = await world.call('read', {});
          return rows.ok ? rows.output.length : 0;
        }
        return {
          arrivals: {
            async write() {
              const count = await countRows();
              highest = Math.max(highest, count);
              await world.call('write', world.random.uint32());
            },
          },
          async audit() {
            final = await countRows();
          },
        };
      },
    });
    expect(highest).toBeGreaterThan(50);
    expect(final < highest).toBe(goesBack);
  },
);
