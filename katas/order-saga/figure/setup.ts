import type { ClientRequest } from 'lockstep/kit';

export const SHOP = 'n1';

const SERVICE_ROLES = ['stock', 'money', 'box', 'crew', 'crane'];

/** A service's role and initial units. The last service is the van, which runs out first. */
export const serviceConfig = (id: string, nodes: readonly string[]): { role: string; free: number } =>
  id === nodes.at(-1)
    ? { role: 'van', free: 3 }
    : { role: SERVICE_ROLES[nodes.indexOf(id) - 1] ?? id, free: 5 };

/** The first order runs alone, so that the reader can follow it through a fault. */
export const ordersUntil = (until: number, by: string): ClientRequest[] =>
  [20, 1_200, 1_500, 1_800, 3_000]
    .filter((at) => at <= until)
    .map((at, i) => ({ at, node: SHOP, request: { op: 'buy', id: `order-${i + 1}`, by } }));

/** Reads a field of an untrusted value. */
export const fieldOf = (value: unknown, field: string): unknown =>
  (value as Readonly<Record<string, unknown>> | null | undefined)?.[field];

/** The unit counts in a response from the learner's code. Anything but a finite number counts as 0. */
export const unitsIn = (value: unknown): { free: number; held: number; taken: number } => {
  const count = (field: string): number =>
    Number.isFinite(fieldOf(value, field)) ? Number(fieldOf(value, field)) : 0;
  return { free: count('free'), held: count('held'), taken: count('taken') };
};
