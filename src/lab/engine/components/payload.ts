import { objectStoreMbps } from '../../model/machines.ts';
import { cacheMiss, hasPayload, lacksPayload, read, transferring } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import { activities } from '../metrics/trace.ts';
import type { Request } from '../core/state.ts';
import { spend } from '../metrics/tracing.ts';

/** 1 kB takes 8 ms at 1 Mbit/s. */
export const transferMs = (kb: number, mbps: number): number => (kb * 8) / mbps;

/** Applies an operation's `work`, the reading of a striped key's rows, and the transfer time of an object. */
export function adjustServiceMs(request: Request): void {
  const { component, operation, op, call } = request;
  const { config, metrics } = component;
  request.serviceMs *= component.work[operation.index] as number;
  if (op === read) request.serviceMs *= component.stripes;
  if (config.kind !== 'object-store' || (request.flags & lacksPayload) !== 0) return;
  request.serviceMs += transferMs(operation.kb || config.kb, objectStoreMbps);
  // `startTransfer` counts an operation's own payload.
  if (operation.kb === 0 && op === read && call?.isEgress) metrics.egressKb += config.kb;
}

/**
 * Counts the payload of a request that is about to respond. On a machine, it also queues the payload on the
 * network link, which sends one at a time, and returns true: the request keeps its slot until then.
 */
export function startTransfer(sim: Simulation, request: Request): boolean {
  const { component, operation, op, call } = request;
  const { config, metrics } = component;
  request.flags &= ~hasPayload;
  if (config.kind === 'cache' && config.calls.length === 0) {
    const isEmpty = op === read ? (request.flags & cacheMiss) !== 0 : config.onWrite !== 'write-through';
    if (isEmpty) return false;
  }
  if (call !== undefined) metrics.kb += operation.kb;
  if (op === read && call?.isEgress) metrics.egressKb += operation.kb;
  return occupyLink(sim, request, operation.kb);
}

/** Returns false if the request is not on a machine. */
export function occupyLink({ events, demand }: Simulation, request: Request, kb: number): boolean {
  const { instance } = request;
  if (instance === undefined) return false;
  const ms = transferMs(kb, instance.spec.mbps);
  instance.transferMs += ms;
  demand?.recordTransfer(request, instance, ms);
  const startsAt = demand ? events.now : Math.max(events.now, instance.linkFreeAt);
  instance.linkFreeAt = startsAt + ms;
  request.state = transferring;
  spend(request, activities.network, events.now);
  events.schedule(instance.linkFreeAt, request.id);
  return true;
}
