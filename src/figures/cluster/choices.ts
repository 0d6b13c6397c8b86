import { batch, computed, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { endOf, nodesOf, type Fault } from '../../kit/sim/fault.ts';
import { nodeNames } from '../../kit/sim/schedule.ts';
import { faultsOf, heal, LIMITS, type FaultAction, type ClusterInput } from './input.ts';
import type { ClusterState } from './cluster-knobs.ts';

/** Playback speeds. `id` is the virtual time, in ms, per real second. */
export const speeds = [
  { id: '20', title: '1/50 of real time' },
  { id: '60', title: '1/16' },
  { id: '200', title: '1/5' },
] as const;

/** The UI state of a cluster figure. `input` determines the run; the rest is view state. */
export interface Choices {
  readonly input: ReadonlySignal<ClusterInput>;
  /** The current time, in ms. Fractional during playback. */
  readonly time: Signal<number>;
  /** The current step, which distinguishes simultaneous events. Undefined means the last one up to `time`. */
  readonly step: Signal<number | undefined>;
  /** The latest time viewed since the run last changed, in ms. Later events are hidden. */
  readonly seen: ReadonlySignal<number>;
  readonly chosen: Signal<readonly string[]>;
  readonly speed: Signal<string>;
  /**
   * The last time, up to `time`, at which a fault started or ended. It has the same active faults as `time`,
   * but changes less often.
   */
  readonly settledAt: ReadonlySignal<number>;
  /** Moves to a time, and extends the run if that time is near its end. */
  goTo(time: number): void;
  /** Injects a fault into the selected nodes at the next millisecond, so that past events do not change. */
  act(act: FaultAction): void;
  /** Ends the matching faults at the next millisecond. */
  heal(ended: (fault: Fault) => boolean): void;
  /** Restarts from time 0, optionally with a different cluster. */
  restart(change?: Partial<Pick<ClusterInput, 'nodes' | 'seed' | 'faults'>>): void;
  /** Loads a state from a link or a preset. `share` returns the current one. */
  take(state: ClusterState): void;
  share(): ClusterState;
  /** Restores the initial state. */
  reset(): void;
}

/** The run is simulated at least `lookaheadMs` beyond the current time, in multiples of `chunkMs`. */
const lookaheadMs = 500;
const chunkMs = 1_000;

const untilFor = (time: number): number =>
  Math.min(LIMITS.until, Math.ceil((time + lookaheadMs) / chunkMs) * chunkMs);

/** Drops the faults that involve nodes that the cluster does not have. */
const inputOf = ({ nodes, seed, faults, at }: ClusterState): ClusterInput => {
  const names = nodeNames(nodes);
  const possible = faults.filter((fault) => nodesOf(fault).every((node) => names.includes(node)));
  return { nodes, seed, faults: possible, until: untilFor(at) };
};

export const openChoices = (start: ClusterState & { readonly chosen?: readonly string[] }): Choices => {
  const input = signal(inputOf(start));
  const time = signal(start.at);
  const step = signal<number>();
  const seen = signal(start.at);
  const chosen = signal<readonly string[]>(start.chosen ?? []);
  const nextMs = () => Math.min(LIMITS.until, Math.floor(time.peek()) + 1);
  const goTo = (to: number) =>
    batch(() => {
      time.value = Math.min(LIMITS.until, Math.max(0, to));
      step.value = undefined;
      seen.value = Math.max(seen.value, time.value);
      const until = untilFor(time.value);
      if (until > input.value.until) input.value = { ...input.value, until };
    });
  const change = (faults: readonly Fault[], at: number) =>
    batch(() => {
      input.value = { ...input.value, faults };
      seen.value = at;
      goTo(at);
    });
  const take = (state: ClusterState) =>
    batch(() => {
      input.value = inputOf(state);
      seen.value = state.at;
      chosen.value = [];
      goTo(state.at);
    });
  return {
    input: computed(() => input.value),
    time,
    step,
    seen: computed(() => seen.value),
    chosen,
    speed: signal<string>(speeds[1].id),
    settledAt: computed(() => {
      const boundaries = input.value.faults.flatMap((fault) => [fault.at, endOf(fault)]);
      return Math.max(0, ...boundaries.filter((boundary) => boundary <= time.value));
    }),
    goTo,
    act(act) {
      const { faults, nodes } = input.value;
      const added = faultsOf(act, chosen.value, nodes, nextMs());
      const at = nextMs();
      if (faults.length + added.length <= LIMITS.faults) change([...faults, ...added], at);
    },
    heal: (ended) => change(heal(input.value.faults, ended, nextMs()), nextMs()),
    restart({ nodes = input.value.nodes, seed = input.value.seed, faults = input.value.faults } = {}) {
      take({ nodes, seed, at: 0, faults });
    },
    take,
    reset: () =>
      batch(() => {
        take(start);
        chosen.value = start.chosen ?? [];
      }),
    share() {
      const { nodes, seed, faults } = input.value;
      return { nodes, seed, faults, at: Math.floor(time.value) };
    },
  };
};
