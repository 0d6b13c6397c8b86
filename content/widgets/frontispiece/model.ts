import { computed, type ReadonlySignal } from '@preact/signals';
import { play } from '../../../katas/raft-election/scene.ts';
import { openChoices } from 'lockstep/figures/cluster/choices.ts';
import { LIMITS } from 'lockstep/figures/cluster/input.ts';
import { roleOf, termOf } from 'lockstep/figures/timeline/ballot.ts';
import { lastEventIndexOf, modelOf, stepAt, type TraceModel } from 'lockstep/figures/timeline/model.ts';
import { snapshot, type NodeSnapshot } from 'lockstep/figures/timeline/snapshot.ts';

/** Five healthy nodes, after their first election. */
const start = { nodes: 5, seed: 30, at: 424, faults: [] };

/** The cluster at one moment. `place` is the index of the last event so far. */
export interface ClusterView {
  model: TraceModel;
  place: number;
  nodes: readonly NodeSnapshot[];
  leader: NodeSnapshot | undefined;
  hasMajority: boolean;
}

/** A simulated cluster that runs the solution of the Raft election kata. */
export interface Demo {
  /** In ms of virtual time. */
  time: ReadonlySignal<number>;
  view: ReadonlySignal<ClusterView>;
  /** Starts over at the end of the longest possible run. */
  advance(ms: number): void;
  /** Advances until there is a leader, unless none can be elected. */
  skipElection(): void;
  killLeader(): void;
  restartNodes(): void;
}

export function openDemo(): Demo {
  const choices = openChoices(start);
  const model = computed(() => modelOf(play(choices.input.value).trace));
  const place = computed(() => lastEventIndexOf(model.value, stepAt(model.value, choices.time.value)));
  const view = computed((): ClusterView => {
    const nodes = snapshot(model.value.trace, place.value);
    const leader = nodes.find(({ state }) => roleOf(state) === 'leader');
    return {
      model: model.value,
      place: place.value,
      nodes,
      leader,
      hasMajority: 2 * countUp(nodes) > nodes.length,
    };
  });
  const advance = (ms: number): void => {
    const to = choices.time.value + ms;
    if (to < LIMITS.until) choices.goTo(to);
    else choices.reset();
  };
  return {
    time: choices.time,
    view,
    advance,
    skipElection() {
      while (!view.value.leader && view.value.hasMajority) advance(10);
    },
    killLeader() {
      if (choices.input.value.faults.length >= LIMITS.faults) choices.reset();
      const { leader } = view.value;
      if (!leader) return;
      choices.chosen.value = [leader.id];
      choices.act('crash');
    },
    restartNodes: () => choices.heal(() => true),
  };
}

const countUp = (nodes: readonly NodeSnapshot[]): number => nodes.filter(({ is }) => is === 'up').length;

/** Changes only with the phase of the election, so that screen readers announce each phase once. */
export function summarise({ model, place, nodes, leader, hasMajority }: ClusterView): string {
  if (!hasMajority)
    return `Only ${countUp(nodes)} of ${nodes.length} nodes are up. Without a majority, no node can win an election.`;
  const events = model.trace.events.slice(0, place + 1);
  const fault = events.findLast(({ kind }) => kind === 'crash' || kind === 'restart');
  if (!leader) {
    const cause = fault?.kind === 'crash' ? `${fault.node} has crashed` : 'All nodes are up again';
    return `${cause}. The first node whose timer runs out starts an election.`;
  }
  if (!fault)
    return `Five nodes are running Raft, and ${leader.id} is the leader. What happens if it crashes?`;
  const elected = events.findLast((event) => event.kind === 'state' && event.node === leader.id);
  const ms = Math.round((elected?.at ?? fault.at) - fault.at);
  return `${leader.id} won the election ${ms} ms after the ${fault.kind}, in term ${termOf(leader.state)}.`;
}
