import { linearizability, register } from 'lockstep/kit';
import type { RunCheck, ClientRequest, Operation, Random } from 'lockstep/kit';
import { cas, read, write } from './entries';
import type { Answer, Request } from './messages';

/** What came of a request that only an answer with `ok` tells anything about: what else is heard leaves all open. */
const heard = (operation: Operation): Operation => {
  const answer = operation.result as unknown as Answer | undefined;
  if (!answer?.ok)
    return { ...operation, result: undefined, returned: undefined, returnedAt: undefined } as never;
  return { ...operation, result: answer.value };
};

/** Copies of one request are one operation: from the first call to the first answer. */
const joined = (operations: readonly Operation[]): Operation[] => {
  const found = new Map<string, Operation>();
  for (const operation of operations.map(heard)) {
    const { client, serial, op } = operation.request as unknown as Request;
    const key = op === 'read' ? `read ${operation.called}` : `${client} ${serial}`;
    const first = found.get(key);
    const isSooner = (operation.returned ?? Infinity) < (first?.returned ?? Infinity);
    if (!first) found.set(key, operation);
    else if (isSooner) found.set(key, { ...operation, called: first.called, calledAt: first.calledAt });
  }
  return [...found.values()];
};

/** What all clients were told can be explained by one register, on which each request was carried out once. */
export const asOneRegister: RunCheck = (run) =>
  linearizability(register())({ ...run, operations: joined(run.operations) });

/** Who asks all nodes for something later than `quiet` ms is served by one of them `within` so many ms. */
export const answersAfter =
  (quiet: number, within: number): RunCheck =>
  ({ operations, schedule: { until, nodes }, failure }) => {
    const copies = new Map<string, Operation[]>();
    const latest = new Map<string, number>();
    for (const operation of failure ? [] : operations) {
      const { client, serial, op } = operation.request as unknown as Request;
      // A copy of what the client has given up.
      if (serial < (latest.get(client) ?? 0)) continue;
      latest.set(client, serial);
      if (operation.calledAt < quiet || operation.calledAt + within > until) continue;
      const what = `${op} ${serial} of ${client}, asked for at ${operation.calledAt} ms`;
      copies.set(what, [...(copies.get(what) ?? []), heard(operation)]);
    }
    const isServed = ({ calledAt, returnedAt = Infinity }: Operation): boolean =>
      returnedAt <= calledAt + within;
    const missing = [...copies].find(([, all]) => all.length === nodes.length && !all.some(isServed));
    if (!missing) return undefined;
    return {
      rule: 'progress',
      at: until,
      message: `no node serves the ${missing[0]}, long after the last fault`,
      expected: `an answer with ok: true within ${within} ms`,
      received: 'none',
    };
  };

interface Habits {
  /** How many requests, and until when. */
  readonly count: number;
  readonly until: number;
  /** How many of ten are reads. */
  readonly reads: number;
}

/**
 * Five clients that ask all nodes at once, for they do not know who leads, and often once more a little later. Who is not
 * answered gives up and goes on.
 */
export const clients =
  ({ count, until, reads }: Habits) =>
  (luck: Random, nodes: readonly string[]): ClientRequest[] => {
    const times = Array.from({ length: count }, () => luck.int(200, until)).sort((a, b) => a - b);
    const asked = times.flatMap((at, i) => {
      const [client, serial] = [`c${i % 5}`, 1 + Math.floor(i / 5)];
      const [value, expected] = [luck.int(0, 3), luck.int(0, 3)];
      const change = luck.chance(0.7) ? cas(client, serial, expected, value) : write(client, serial, value);
      const request = luck.int(1, 10) <= reads ? read(client, serial) : change;
      const again = luck.chance(0.5) ? [at + luck.int(1, 400)] : [];
      return [at, ...again].flatMap((time) =>
        nodes.map((node) => ({ at: time, node, request: { ...request } })),
      );
    });
    return asked.sort((a, b) => a.at - b.at);
  };
