import { stepHooks } from '../../stories/step-hooks.ts';
import { applyFaults } from './apply-faults.ts';
import { endOf, type Crash, type Fault } from '../fault.ts';
import type { NodeProcess } from './node-process.ts';
import { enqueueTask, enqueueAction, processOf, type ClusterSimulation } from './simulation.ts';
import type { Effect } from '../trace.ts';

/** Crashes the node if it is running. It loses its memory, timers and unsynced writes. */
export const crash = (sim: ClusterSimulation, { process, fault, order, after }: CrashDetails): void => {
  const at = sim.clock.now();
  process.pendingCrash = undefined;
  process.activeCrashes.add(fault);
  enqueueAction(sim, at + (fault.for ?? Infinity), order, () => recover(sim, process, fault));
  if (!process.incarnation) return;
  process.incarnation = undefined;
  process.pendingRequests.clear();
  process.cancelTimers();
  const lost = process.disk.crash(fault.kept ?? 0);
  sim.recorder.trace?.add({ at, node: process.id, kind: 'crash', ...(after && { after }), lost });
  sim.recorder.changeState(at, process, undefined);
  stepHooks.environment?.addNodeCrash(process.id, lost);
};

interface CrashDetails {
  readonly process: NodeProcess;
  readonly fault: Crash;
  /** The tie-breaker of the recovery among events at the same time. */
  readonly order: number;
  /** The effect that triggered a `midway` crash. */
  readonly after?: Effect;
}

const recover = (sim: ClusterSimulation, process: NodeProcess, fault: Crash): void => {
  process.activeCrashes.delete(fault);
  if (!process.incarnation) enqueueTask(sim, sim.clock.now(), { kind: 'start', process });
};

const beginCrash = (sim: ClusterSimulation, fault: Crash, order: number): void => {
  const process = processOf(sim, fault.node);
  if (!fault.midway) return crash(sim, { process, fault, order });
  const pendingCrash = { fault, order, effects: fault.midway.after };
  process.pendingCrash = pendingCrash;
  enqueueAction(sim, fault.at + fault.midway.within, order + 1, () => {
    if (process.pendingCrash === pendingCrash) process.pendingCrash = undefined;
  });
};

const resume = (sim: ClusterSimulation, process: NodeProcess): void => {
  const now = sim.clock.now();
  sim.recorder.trace?.add({ at: now, node: process.id, kind: 'resume' });
  for (const task of process.waiting.splice(0)) {
    task.at = now;
    task.order = sim.order++;
    sim.queue.push(task);
  }
};

const setActiveFaults = (
  sim: ClusterSimulation,
  faults: readonly Fault[],
  eventKind: 'fault' | 'heal',
  changed: Fault,
): void => {
  const { clock, recorder, processes } = sim;
  const paused = processes.map((process) => process.paused);
  sim.faults = faults;
  applyFaults(faults, sim.network, processes, clock.now());
  if (changed.kind !== 'pause') recorder.trace?.add({ at: clock.now(), kind: eventKind, fault: changed });
  for (const process of processes) {
    if (process.paused === paused[process.index]) continue;
    if (!process.paused) resume(sim, process);
    else recorder.trace?.add({ at: clock.now(), node: process.id, kind: 'pause' });
  }
};

/** Activates a fault and schedules its end. Each fault reserves three consecutive `order` values. */
export const beginFault = (sim: ClusterSimulation, fault: Fault, order: number): void => {
  if (fault.kind === 'crash') return beginCrash(sim, fault, order);
  setActiveFaults(sim, [...sim.faults, fault], 'fault', fault);
  enqueueAction(sim, endOf(fault), order, () => endFault(sim, fault));
};

/** Ends an active fault now. A crashed node restarts. */
export const endFault = (sim: ClusterSimulation, fault: Fault): void => {
  if (fault.kind === 'crash') return recover(sim, processOf(sim, fault.node), fault);
  const others = sim.faults.filter((other) => other !== fault);
  setActiveFaults(sim, others, 'heal', fault);
};
