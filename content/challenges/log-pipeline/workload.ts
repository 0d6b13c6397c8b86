import { dayMs, hourMs, inTurn, minuteMs, type Workload } from 'lockstep/lab';
import type { Api, Line } from './api.ts';
import { Agents, newFile, type LogFile, type LogLine } from './workload/agents.ts';
import { manyKeyStories } from './workload/many-keys.ts';
import { Readers, startOf } from './workload/readers.ts';
import { createStories } from './workload/stories.ts';

const services = ['payments', 'basket', 'catalogue', 'login'];
const hosts = ['web-1', 'web-2', 'web-3'];
const levels: Line['level'][] = ['info', 'info', 'info', 'warn', 'error'];
const messages = ['request started', 'upstream timeout', 'retrying', 'declined 4111111111111111'];
const stackTrace = ' at handleRequest (src/server/router.ts)'.repeat(7);
const dashboardMs = 15 * minuteMs;
const maxResendMs = 500;

const workload: Workload<Api> = (world) => {
  const { random, scenario } = world;
  const isSearchOnly = scenario === 'first-lines';
  /** The first two stages have few and short lines, so that their traces are easy to read. */
  const isSmall = isSearchOnly || scenario === 'agents-restart';
  const isStorm = scenario === 'error-storm';
  const delayMs = scenario === 'database-outage' ? 8_000 : 5_000;
  const settleMs = delayMs + maxResendMs;
  const agents = new Agents(world, delayMs);
  const readers = new Readers(world, agents);
  const files = services.flatMap((service) => hosts.map((host) => newFile(service, host)));
  const paymentFiles = files.filter(({ service }) => service === 'payments');
  const archivedHours: number[] = [];
  let linesWritten = 0;

  /** Traces are numbered, and have about four lines each. Those among the latest `range` are still going on. */
  function recentTrace(range: number): string {
    const latest = Math.floor(linesWritten / 4);
    return `t${random.int(Math.max(0, latest - range), latest)}`;
  }

  function write(source: LogFile, count: number, ageMs = 0, level?: Line['level']): LogLine[] {
    return agents.write(source, count, () => {
      linesWritten += 1;
      return {
        time: startOf(world.now() - ageMs - random.int(0, 1_000), 500),
        level: level ?? random.pick(levels),
        traceId: random.chance(0.1) ? null : recentTrace(2),
        text: random.pick(messages) + (isSmall ? '' : stackTrace),
      };
    });
  }

  async function loadYear(): Promise<void> {
    await inTurn(12, async () => {
      archivedHours.push(startOf(world.now() - minuteMs, hourMs));
      for (const source of files) await agents.ship(write(source, 80, minuteMs));
      await world.skip(30 * dayMs);
    });
  }

  function viewDashboard(service: string): Promise<void> {
    const to = startOf(world.now(), minuteMs) + minuteMs;
    return readers.countErrors(service, to - dashboardMs, to);
  }

  /** Sends the lines as two batches that overlap. */
  async function shipWithRestart(lines: LogLine[]): Promise<void> {
    const end = random.int(1, lines.length);
    const first = agents.ship(lines.slice(0, end));
    if (random.chance(0.5)) await world.sleep(random.int(1, maxResendMs));
    await agents.ship(lines.slice(random.int(0, end - 1)));
    await first;
  }

  function nextBatch(): LogLine[] {
    if (isStorm) return write(random.pick(paymentFiles), 10, 0, 'error');
    if (!isSmall) return write(random.pick(files), 10);
    const isLate = !isSearchOnly && random.chance(0.3);
    return write(random.pick(files), 3, isLate ? 2 * hourMs : 0, random.pick(['error', undefined]));
  }

  async function ship(): Promise<void> {
    const lines = nextBatch();
    if (isSearchOnly) return agents.ship(lines);
    const restarts = random.chance(isSmall ? 0.5 : 0.05);
    await (restarts ? shipWithRestart(lines) : agents.ship(lines));
    // Some lines are looked for as soon as they are due.
    if (!random.chance(0.1)) return;
    await world.sleep(delayMs + 1);
    const { traceId, source } = random.pick(lines);
    await Promise.all([readers.search(traceId ?? 'unknown'), viewDashboard(source.service)]);
  }

  function readOldHour(): Promise<void> {
    const lateHour = startOf(world.now() - 2 * hourMs, hourMs);
    const hour = archivedHours.length > 0 ? random.pick(archivedHours) : lateHour;
    return readers.readArchive(random.pick(services), hour);
  }

  /** An agent sends again what has not been acknowledged, and goes on. Nothing that a fault left behind may block it. */
  async function resumeAfterFault(): Promise<void> {
    const lines = [...agents.byId.values()];
    for (const line of lines) if (line.dueAt === Infinity) await agents.ship([line]);
    await agents.ship(agents.write((lines[0] as LogLine).source, 1));
    await world.skip(0);
    await readers.readEverything();
  }

  const search = (): Promise<void> => readers.search(recentTrace(200));
  const countErrors = (): Promise<void> =>
    viewDashboard(random.chance(0.6) ? 'payments' : random.pick(services));

  return {
    stories: { ...createStories(world, agents, readers, settleMs), ...manyKeyStories(world, agents) },
    anyOrder: true,
    settleMs,
    async setup() {
      if (scenario === 'normal') await loadYear();
      if (isSmall) return;
      // Payments have been failing for a few minutes.
      await inTurn(6, (minutes) =>
        agents.ship(write(random.pick(paymentFiles), 100, minutes * minuteMs, 'error')),
      );
    },
    arrivals: { ship, search, ...(!isSearchOnly && { countErrors, readArchive: readOldHour }) },
    async audit() {
      if (isSearchOnly) return readers.searchAllTraces();
      await readers.readEverything();
      if (world.faults.length > 0) await resumeAfterFault();
    },
  };
};

export default workload;
