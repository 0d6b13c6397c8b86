import { expect, test } from 'vitest';
import { LIMITS } from 'lockstep/figures/cluster/input.ts';
import { openDemo, summarise } from './model.ts';

test('the cluster survives two crashes, has no leader after a third, and recovers when the nodes restart', () => {
  const demo = openDemo();
  const summary = () => summarise(demo.view.value);
  expect(summary()).toContain('n1 is the leader');
  for (let crashes = 1; crashes <= 2; crashes += 1) {
    const old = demo.view.value.leader?.id;
    demo.killLeader();
    expect(summary()).toContain(`${old} has crashed`);
    demo.skipElection();
    expect(summary()).toMatch(/^n\d won the election [1-9]\d\d ms after the crash, in term \d+\.$/);
    expect(demo.view.value.leader?.id).not.toBe(old);
  }
  demo.killLeader();
  demo.advance(2_000);
  expect(demo.view.value.leader).toBeUndefined();
  expect(summary()).toContain('Only 2 of 5 nodes are up');
  demo.restartNodes();
  demo.skipElection();
  expect(summary()).toContain('after the restart');
});

test('the demo starts over when the run reaches its maximum length', () => {
  const demo = openDemo();
  const first = summarise(demo.view.value);
  demo.killLeader();
  demo.advance(LIMITS.until);
  expect(summarise(demo.view.value)).toBe(first);
});
