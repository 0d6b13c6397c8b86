/** Puts a load that is too high into words, with its sources and the sizes that would carry it. */
import { sum } from '../../../domain/sum.ts';
import type { Component } from '../../model/components.ts';
import { formatNumber, formatPercent, formatPeriod } from '../../model/format.ts';
import {
  sizeSettings,
  type DemandSource,
  type Overload,
  type Resource,
  type Size,
  type SizeChoices,
  type SizeSetting,
} from '../../model/overload.ts';
import type { Usage } from './demand-meter.ts';
import { groupWork, utilisationOf, type Load, type Timescale } from './load.ts';
import { currentSize, findSizes } from './sizing.ts';

const resources: Record<Resource, { noun: string; unit: string }> = {
  cpu: { noun: 'CPU', unit: 'cores' },
  network: { noun: 'network bandwidth', unit: 'Mbit/s' },
  concurrency: { noun: 'concurrency', unit: 'concurrent requests' },
  workers: { noun: 'workers', unit: 'workers' },
  row: { noun: 'writes', unit: 'writes/s' },
};

/** The titles of the settings in the editor, where they differ from their names. */
const settingTitles: Partial<Record<SizeSetting, string>> = {
  slots: 'the concurrency limit',
  stripes: 'rows per key',
  maxInstances: 'the autoscaling maximum',
};

const maxSources = 5;
const minShare = 0.01;

interface Context {
  name: string;
  usage: Usage;
  time: Timescale;
  choices: SizeChoices;
}

/** `related` are the loads that a suggested size must carry, including `load`. */
export function describeOverload(load: Load, related: readonly Load[], context: Context): Overload {
  const { id, config } = context.usage.component;
  const { resource, demand, capacity, hot } = load;
  const utilisationAt = (size: Size): number => Math.max(...related.map((each) => each.utilisationAt(size)));
  const sizes = findSizes(config, context.choices, utilisationAt);
  return {
    part: id,
    resource,
    demand,
    capacity,
    unit: resources[resource].unit,
    hotKey: hot?.name,
    sizes,
    sources: sourcesOf(load),
    headline: headlineOf(load, context),
    remedy: remedyOf(load, config, sizes),
  };
}

function sourcesOf({ work }: Load): DemandSource[] {
  const groups = groupWork(work, ({ label }) => `${label.name} ${label.line}`);
  const totalMs = sum(groups.map(({ ms }) => ms));
  const sources = groups.map(({ ms, work: [first] }): DemandSource => {
    const { name = '', line } = first?.label ?? {};
    return { name, line, share: ms / totalMs, reasons: [] };
  });
  return sources.filter(({ share }) => share >= minShare).slice(0, maxSources);
}

function headlineOf(load: Load, { name, usage, time }: Context): string {
  const { resource, machine, hot, from, to } = load;
  const utilisation = utilisationOf(load);
  const factor =
    utilisation >= 1.05 ? `${formatNumber(utilisation)} times` : `${formatPercent(utilisation)} of`;
  const amount = `${factor} the ${resources[resource].noun}`;
  const period =
    to - from < time.intervals ? ` from ${formatPeriod(from * time.intervalMs, to * time.intervalMs)}` : '';
  if (resource === 'row')
    return `${name} has a hot row: ${hot?.name} gets ${amount} that it can take${period}.`;
  const fault = describeFault(usage, (from + to) >> 1);
  const subject = machine ? `${machine} of ${name}` : name;
  const hotKey = hot
    ? ` It has a hot key: ${hot.name} causes ${formatPercent(hot.share)} of that demand.`
    : '';
  // Such as `Web servers`.
  const isPlural = !machine && name.endsWith('ers');
  const predicate = isPlural ? `need ${amount} that they have` : `needs ${amount} that it has`;
  return `${subject} ${predicate}${period}${fault}.${hotKey}`;
}

function describeFault({ lost, isSlowed }: Usage, interval: number): string {
  const down = lost[interval] ?? 0;
  if (down > 1) return `, while ${down} machines are down`;
  if (down === 1) return ', while a machine is down';
  return isSlowed[interval] ? ', while a fault slows the work down' : '';
}

function remedyOf(load: Load, config: Component, sizes: readonly Size[]): string {
  const changes = sizes.map((size) => describeChange(currentSize(config), size)).join(', or ');
  const sentences = [explainLimit(load, config, sizes)];
  if (changes) sentences.push(`Raise ${changes}.`, `Or ${describeReduction(load, config)}.`);
  else if (load.hot) sentences.push(`Instead, ${describeReduction(load, config)}.`);
  else sentences.push(`No size that you can choose is enough: ${describeReduction(load, config)}.`);
  return sentences.filter(Boolean).join(' ');
}

function explainLimit(load: Load, config: Component, [size]: readonly Size[]): string {
  if (load.resource === 'row') return 'More machines will not help, because a row takes one write at a time.';
  const machine = config.kind === 'cache' ? 'node' : 'shard';
  if (load.hot) return `More ${machine}s alone will not help, because a key lives on one ${machine}.`;
  const setting = `${machine}s` as const;
  const growth = (size?.[setting] ?? 0) / (currentSize(config)[setting] ?? 1);
  if (growth > 2 * utilisationOf(load)) return `This work does not divide evenly among ${setting}.`;
  return utilisationOf(load) < 1.05 ? 'So close to its capacity, work waits in long queues.' : '';
}

function describeReduction({ resource, hot, work }: Load, { kind }: Component): string {
  if (resource === 'row') return 'spread these writes over several rows, or combine them into fewer';
  if (resource === 'concurrency') return 'shorten these waits, or limit them with a timeout';
  if (resource === 'workers') return 'spend less time on each message';
  if (resource === 'network') return 'send less data through it';
  if (!hot) return 'send it less of this work';
  const [main] = groupWork(work, ({ type }) => type);
  if (main?.work[0]?.type !== 'read') return 'spread this work over more keys';
  return `spread this work over more keys, or cache these reads${kind === 'cache' ? ' in the service' : ''}`;
}

function describeChange(current: Size, size: Size): string {
  const changed = sizeSettings.filter((setting) => size[setting] !== undefined);
  const count = (value = 0): string => formatNumber(value, 7);
  return changed
    .map(
      (setting) =>
        `${settingTitles[setting] ?? setting} from ${count(current[setting])} to ${count(size[setting])}`,
    )
    .join(' and ');
}
