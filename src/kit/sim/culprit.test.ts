import { expect, it } from 'vitest';
import { electionSafety } from './checks/raft-safety.ts';
import { traceWithCulprit } from './culprit.ts';
import { formatTrace } from './format-trace.ts';
import type { Cluster, SimNode } from './node.ts';
import type { RunCheck } from './run.ts';
import { findViolation } from './search/chaos.ts';
import { checkSchedule } from './search/check-schedule.ts';
import type { Trace } from './trace.ts';
import { simulate } from './world.ts';

/** A request sets fields of the node's state. */
const cluster: Cluster<SimNode & { state: object }> = {
  create: (env) => ({
    state: { role: 'follower', term: 1 },
    receive: () => {},
    request(fields, number) {
      Object.assign(this.state, fields);
      env.reply(number, 'ok');
    },
  }),
  observe: ({ state }) => state,
  harnessFields: ['note'],
};

const nodes = ['n1', 'n2', 'n3'];
const requests = [
  ...nodes.map((node) => ({ at: 5, node, request: { role: 'leader' } })),
  { at: 9, node: 'n1', request: { note: 'too early' } },
];
const schedule = {
  seed: 1,
  nodes,
  until: 20,
  requests,
  faults: [{ kind: 'crash', node: 'n3', at: 15 }],
} as const;
const run = simulate(cluster, schedule, { trace: true });

const openingOf = (trace: Trace | undefined) => trace?.events[trace.culprit ?? -1];

it.each([
  ['a state change', run.history[4], { at: 5, node: 'n2', kind: 'state' }],
  ['a crash', run.history.at(-1), { at: 15, node: 'n3', kind: 'crash' }],
  ['an operation', run.operations[1], { at: 5, node: 'n2', kind: 'reply' }],
  ['an event', run.trace?.events[0], { at: 0, node: 'n1', kind: 'start' }],
  ['a change of a harness field', run.history.at(-2), { at: 9, node: 'n1', kind: 'reply' }],
])('opens on %s that the check reports', (_, culprit, event) => {
  expect(openingOf(traceWithCulprit(run, { at: 7, culprit }))).toMatchObject(event);
});

it.each([5, 7])('opens where the run was at %i ms if the check reports only that time', (at) => {
  expect(openingOf(traceWithCulprit(run, { at }))).toMatchObject({ at: 5, node: 'n3', kind: 'state' });
});

it('opens on the second of three leaders in one millisecond', () => {
  const culprit = run.trace?.events.findLastIndex(({ node }) => node === 'n2');
  const trace: unknown = expect.objectContaining({ culprit });
  expect(() => checkSchedule({ cluster, check: electionSafety, why: '' }, schedule)).toThrow(
    expect.objectContaining({ trace }),
  );
});

it('keeps the culprit through shrinking, whatever the message says', () => {
  const check: RunCheck = ({ operations: [culprit] }) =>
    culprit && { rule: 'silence', at: culprit.calledAt, culprit, message: 'the role changes to leader' };
  const found = findViolation({ cluster, check, schedules: () => schedule, runs: 1 });
  expect(openingOf(found?.trace)).toMatchObject({ kind: 'reply' });
});

it('shows harness fields to checks, but not as a node’s state', () => {
  expect(run.history.at(-2)?.state).toMatchObject({ note: 'too early' });
  const mentions = formatTrace(run.trace as Trace).filter((line) => line.includes('note'));
  expect(mentions, 'only the request').toHaveLength(1);
});
