import type { Fault } from '../fault.ts';
import type { LinkFaults, ClusterNetwork } from './network.ts';
import type { NodeProcess } from './node-process.ts';

/** Whether a fault blocks messages from one node to another. */
export const separates = (fault: Fault, from: string, to: string): boolean => {
  if (fault.kind === 'cut') return fault.from.includes(from) && fault.to.includes(to);
  return fault.kind === 'partition' && fault.side.includes(from) !== fault.side.includes(to);
};

const linkFaultsOf = (faults: readonly Fault[]): LinkFaults => {
  const linkFaults: LinkFaults = { loss: 0, duplication: 0, delay: 0 };
  for (const fault of faults) {
    if (fault.kind === 'delay') linkFaults.delay += fault.upTo;
    if (fault.kind === 'loss' || fault.kind === 'duplication') linkFaults[fault.kind] += fault.rate;
  }
  return linkFaults;
};

const applyToProcess = (process: NodeProcess, faults: readonly Fault[], now: number): void => {
  let rate = 1;
  let lag = 0;
  let paused = false;
  for (const fault of faults) {
    if (!('node' in fault) || fault.node !== process.id) continue;
    if (fault.kind === 'drift') rate *= fault.rate;
    if (fault.kind === 'slow') lag += fault.by;
    if (fault.kind === 'pause') paused = true;
  }
  process.clock.setRate(rate, now);
  process.lag = lag;
  process.paused = paused;
};

/**
 * Sets the state of the network and the nodes from the active faults. It is recomputed from all of them
 * whenever one starts or ends, so faults may overlap and end in any order.
 */
export const applyFaults = (
  faults: readonly Fault[],
  network: ClusterNetwork,
  processes: readonly NodeProcess[],
  now: number,
): void => {
  network.linkFaults = linkFaultsOf(faults);
  for (const process of processes) applyToProcess(process, faults, now);
  for (const from of processes)
    for (const to of processes)
      network.link(from.index, to.index).cut = faults.some((fault) => separates(fault, from.id, to.id));
};
