import { counted, percent, rounded } from '../../../../figures/parts/quantity.ts';
import type { Measurement } from '../../../engine/figure-api.ts';
import type { Call } from '../../../model/call.ts';
import type { Component, ComponentKind } from '../../../model/components.ts';
import type { Design } from '../../../model/design.ts';
import { hasCores, kindNames, machineCount } from '../../../model/kinds.ts';
import { formatRate, titleOf } from '../../results/labels.ts';
import { blameLabel } from '../../results/verdict.ts';
import { conditionLabels } from '../../settings.ts';
import type { Positions } from '../sheet/sheet-link.ts';
import type { Editing } from '../editing.ts';
import { boxSize, place, type Flow, type Route } from './placement.ts';
import type { Point } from '../../diagram/graph-layout.ts';

interface PlacedComponent extends Point {
  id: string;
  title: string;
  width: number;
  height: number;
  component: Component;
}

export interface DrawnComponent extends PlacedComponent {
  kind: ComponentKind;
  /** The texts in and around the box. Each can be empty. */
  detail: string;
  status: string;
  backlog: string;
  note: string;
  /** For kinds that can saturate: the utilisation of the CPU or of the slots (or workers), whichever is higher. */
  load: number | undefined;
  isReplicated: boolean;
  isDown: boolean;
  isBottleneck: boolean;
  canConnect: boolean;
  /** The accessible name. */
  description: string;
}

/** One arrow for all calls from the component `id` to another. */
export interface DrawnConnection extends Route {
  id: string;
  to: string;
  /** The label: a line for each call. */
  lines: string[];
  isConditional: boolean;
  description: string;
}

export interface Drawing<Box = DrawnComponent> {
  components: Box[];
  connections: DrawnConnection[];
  flow: Flow;
  isEditable?: boolean;
}

/** What distinguishes a call, in a few words: `on write, ×20`. Empty for a plain call. */
export function describeCall({ when, only, times, together, parallel, optional }: Call): string {
  const operations = only && (only.length > 2 ? counted(only.length, 'operation') : only.join(', '));
  const fanOut = times !== 1 && `×${rounded(times, 3)}${together ? ' in parallel' : ''}`;
  return [
    operations,
    when !== 'always' && conditionLabels[when],
    fanOut,
    parallel && 'in parallel',
    optional && 'optional',
  ]
    .filter(Boolean)
    .join(', ');
}

/** Lays a design out. This is the slow part of drawing, and it does not depend on the result. */
export function drawDesign(
  design: Design,
  flow: Flow,
  chosen: Positions | undefined,
): Drawing<PlacedComponent> {
  const entries = Object.entries(design.parts);
  const boxes = entries.map(([id, component]) => {
    const title = titleOf(design, id);
    return { id, title, component, ...boxSize(title) };
  });
  const arrows = entries.flatMap(([id, { kind, calls }]) =>
    [...new Set(calls.map(({ to }) => to))].map((to) => {
      const lines = calls.flatMap((call, index) => {
        const label = [
          calls.length > 1 && `${String(index + 1)}.`,
          describeCall(call) || (kind === 'cdn' ? conditionLabels.miss : 'all'),
        ]
          .filter(Boolean)
          .join(' ');
        return call.to === to ? [label] : [];
      });
      return {
        id,
        to,
        lines,
        isConditional: calls.every(
          (call) => call.to !== to || call.when === 'miss' || call.when === 'fallback',
        ),
        description: [`Connection from ${titleOf(design, id)} to ${titleOf(design, to)}`, ...lines].join(
          ', ',
        ),
      };
    }),
  );
  return { ...place(boxes, arrows, flow, chosen), flow };
}

const machineNames: Partial<Record<ComponentKind, string>> = { service: 'instance', queue: 'worker' };

/** Adds each component's load and backlog: the mean over a run, or the value in the interval `moment`. */
export function annotate(
  drawing: Drawing<PlacedComponent>,
  { isEditable, restriction }: Pick<Editing, 'isEditable' | 'restriction'>,
  run: Measurement | undefined,
  moment: number | undefined,
  isOwn: ((component: Component) => boolean) | undefined,
): Drawing {
  const interval = run?.moments[moment ?? -1];
  const baseRate = drawing.components.reduce(
    (sum, { component }) => sum + (component.kind === 'clients' ? component.perSecond : 0),
    0,
  );
  const components = drawing.components.map((placed): DrawnComponent => {
    const { id, title, component } = placed;
    const { kind } = component;
    const mean = run?.parts[id];
    const load =
      hasCores(kind) && mean
        ? Math.max(interval?.busy[id] ?? mean.busy, interval?.slots?.[id] ?? mean.slots)
        : undefined;
    const queued = Math.round(interval?.queue[id] ?? mean?.queue ?? 0);
    const rate =
      kind === 'clients'
        ? run && (component.perSecond / baseRate) * (interval?.sent ?? run.offered)
        : (interval?.perSecond[id] ?? mean?.perSecond);
    const planned = machineCount(component);
    const instances = interval?.instances[id] ?? Math.round(mean?.instances ?? planned);
    // The engine counts a queue as one instance, however many workers it has.
    const running = kind === 'queue' && instances > 0 ? planned : instances;
    const machines =
      running < planned
        ? `${String(running)} of ${String(planned)} up`
        : counted(running, machineNames[kind] ?? 'node');
    const detail = hasCores(kind) ? machines : rate === undefined ? '' : formatRate(rate);
    const hits = mean?.hitRatio === undefined ? '' : `${wholePercent(mean.hitRatio)} hits`;
    const status = load === undefined ? hits : wholePercent(load);
    const backlog = queued > 0 ? `${rounded(queued)} queued` : '';
    const isBottleneck = run?.gives?.part === id;
    const notes = [
      running === 0 && 'down',
      isBottleneck && blameLabel(run),
      isOwn?.(component) && 'your code',
    ].filter(Boolean);
    const facts = [detail, backlog, ...notes, load === undefined ? status : `${status} utilisation`];
    return {
      ...placed,
      kind,
      detail,
      status,
      backlog,
      note: notes.join(', '),
      load,
      isReplicated: planned > 1,
      isDown: running === 0,
      isBottleneck,
      canConnect: kind !== 'cache' && restriction.canEditCalls(id),
      description: [title, ...facts, !title.startsWith(kindNames[kind]) && kindNames[kind]]
        .filter(Boolean)
        .join(', '),
    };
  });
  return { ...drawing, components, isEditable };
}

const wholePercent = (share: number): string => percent(Math.round(share * 100) / 100);
