import { expect } from 'vitest';
import { tears, type StaleTear, type Story, type Tear, type VirtualDisk } from 'lockstep/kit';
import type { EventLog } from './api';
import { all, firstLeft, Machine, silent } from './machine';

/** One call of the log, which changes nothing more if it is made again. */
export type Call = [text: string, make: (log: EventLog) => unknown];

export interface Setting {
  partitions: number;
  tombstoneMs?: number;
}

const boundsOf = (log: EventLog, partition: number): { begin: number; end: number } => {
  const first = firstLeft(log, 0, partition);
  const begin = typeof first === 'number' ? first : 0;
  return { begin, end: log.read(partition, begin, Number.MAX_SAFE_INTEGER).next };
};

/** All that can be seen of a log and its group `g` with the members m and n, part by part. */
export const look = (log: EventLog, partitions: number): Record<string, unknown> => {
  const seen: Record<string, unknown> = {};
  for (let partition = 0; partition < partitions; partition++) {
    const { begin, end } = boundsOf(log, partition);
    seen[`partition ${partition}`] = { begin, end, records: all(log, partition, begin) };
  }
  seen['group g'] = ['m', 'n'].map((member) => {
    const share = log.owned('g', member);
    return share && { ...share, offsets: [...share.offsets].toSorted(([a], [b]) => a - b) };
  });
  return seen;
};

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

type View = Record<string, unknown>;

/** Each part of the log is as it was `before` a call, or as it is `after` it. */
export const expectOneOf = (seen: View, before: View, after: View): void => {
  for (const part of Object.keys(seen)) {
    if (isSame(seen[part], after[part]) || isSame(seen[part], before[part])) continue;
    expect({ [part]: seen[part] }).toEqual({ [part]: after[part] });
  }
};

interface PowerLosses {
  losses?: Readonly<Record<string, Tear | StaleTear>>;
  /** The index of the first call during which the power is lost. */
  from?: number;
}

/**
 * Makes the calls, one after the other, and looks at what comes back if the power fails after any step of the disk: each
 * part of the log is as before or as after the call that was under way, and as after it once it has returned. Then the call
 * is made again, as somebody does who got no answer, and all must be as if nothing had happened.
 */
export const expectAllOrNothing = (
  s: Story,
  setting: Setting,
  calls: readonly Call[],
  { losses = tears, from = 0 }: PowerLosses = {},
): void => {
  const machine = new Machine(silent(s), setting);
  const { log, disk } = machine;
  let before = look(log, setting.partitions);
  for (const [index, [text, make]] of calls.entries()) {
    const done = disk.steps;
    machine.time += 10;
    make(log);
    const after = look(log, setting.partitions);
    const expectAllowed = (found: EventLog, hasReturned: boolean) =>
      expectOneOf(look(found, setting.partitions), hasReturned ? after : before, after);
    const comeBack = (found: VirtualDisk, hasReturned: boolean, told: string[]) => {
      const open = (disk: VirtualDisk) => {
        const again = new Machine(silent(s), setting, disk);
        again.time = machine.time;
        return again;
      };
      const again = open(found);
      expectAllowed(again.log, hasReturned);
      for (let opening = found.steps - 1; opening > 0; opening--) {
        const line = `the power fails while it is opened, after: ${found.tell(opening)}; it is opened once more`;
        told.push(line);
        expectAllowed(open(found.lostPower(tears.none, opening)).log, hasReturned);
        told.splice(told.indexOf(line), 1);
      }
      told.push(`the same call again: ${text}`);
      make(again.log);
      expect(look(again.log, setting.partitions)).toEqual(after);
      told.push('the power fails once more, and the log is opened again');
      expect(look(again.losePower(), setting.partitions)).toEqual(after);
    };
    for (let step = Math.min(done + 1, disk.steps); index >= from && step <= disk.steps; step++) {
      for (const [left, tear] of Object.entries(losses)) {
        const told = [
          `the power fails ${step === disk.steps ? 'right after' : 'during'} the last of these calls`,
          `the last step of the disk was: ${disk.tell(step)}`,
          `of the bytes that were not synced, it has: ${left}`,
          'the log is opened again',
        ];
        try {
          comeBack(disk.lostPower(tear, step), step === disk.steps, told);
        } catch (error) {
          for (const [earlier] of calls.slice(0, index + 1)) s.say(earlier);
          for (const line of told) s.say(line);
          throw error;
        }
      }
    }
    before = after;
  }
};

/** A record that is sent again if there was no answer. */
export const send = (number: number, key: string, value: string | null): Call => [
  `log.append({ key: '${key}', value: ${value === null ? 'null' : `'${value}'`}, producer: 'p', number: ${number} })`,
  (log) => log.append({ key, value, producer: 'p', number }),
];

export const join = (member: string): Call => [`log.join('g', '${member}')`, (log) => log.join('g', member)];

/** Commits all that a partition has: how much that is depends on where the log lays keys. */
export const commit = (member: string, partition: number): Call => [
  `log.commit('g', /* the present generation */, ${partition}, /* the end of the partition */)`,
  (log) =>
    log.commit('g', log.owned('g', member)?.generation ?? NaN, partition, boundsOf(log, partition).end),
];

export const compact: Call = ['log.compact()', (log) => log.compact()];

export const retain = (fromMs: number): Call => [`log.retain(${fromMs})`, (log) => log.retain(fromMs)];
