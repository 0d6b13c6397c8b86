/**
 * A fault that starts at `at` ms of virtual time and lasts `for` ms (default: until the run ends). Faults may
 * overlap and end in any order; their effects add up.
 */
export type Fault = { readonly at: number; readonly for?: number } & (
  | {
      /** The node loses its memory, timers and unsynced writes, and restarts `for` ms later. */
      readonly kind: 'crash';
      readonly node: string;
      /**
       * Delays the crash until right after the node's next `after` (at least 1) writes, syncs, sends and
       * replies, so that it interrupts a handler. If the node does not get that far `within` this many ms, it
       * does not crash.
       */
      readonly midway?: { readonly after: number; readonly within: number };
      /** How many of its unsynced writes still reached the disk, oldest first. Default: 0. */
      readonly kept?: number;
    }
  | {
      /** The node stalls, as in a long GC pause. Its messages, timers and requests wait until it resumes. */
      readonly kind: 'pause';
      readonly node: string;
    }
  | {
      /** The node handles every message, timer and request `by` ms late. */
      readonly kind: 'slow';
      readonly node: string;
      readonly by: number;
    }
  | {
      /** The node's clock, and the timers that it sets, run at `rate` times the normal speed. */
      readonly kind: 'drift';
      readonly node: string;
      readonly rate: number;
    }
  | {
      /** A network partition: no messages pass between `side` and the other nodes. */
      readonly kind: 'partition';
      readonly side: readonly string[];
    }
  | {
      /** A one-way partition: no messages pass from `from` to `to`. */
      readonly kind: 'cut';
      readonly from: readonly string[];
      readonly to: readonly string[];
    }
  | {
      /** Adds `rate` to the probability that a message is lost, or delivered twice. */
      readonly kind: 'loss' | 'duplication';
      readonly rate: number;
    }
  | {
      /** Each message takes up to `upTo` ms longer, which reorders messages. */
      readonly kind: 'delay';
      readonly upTo: number;
    }
);

export type FaultKind = Fault['kind'];
export type Crash = Fault & { readonly kind: 'crash' };

/** The latest time at which the fault ends, in ms of virtual time. Infinity if it is permanent. */
export const endOf = (fault: Fault): number => {
  const wait = fault.kind === 'crash' ? (fault.midway?.within ?? 0) : 0;
  return fault.at + wait + (fault.for ?? Infinity);
};

/** The time of the fault's last effect. Messages that it delayed may still be in flight when it ends. */
export const lastEffectAt = (fault: Fault): number => {
  if (fault.kind === 'delay') return endOf(fault) + fault.upTo;
  return endOf(fault) + (fault.kind === 'slow' ? fault.by : 0);
};

/** The nodes that a fault names. */
export const nodesOf = (fault: Fault): readonly string[] => {
  if ('node' in fault) return [fault.node];
  if (fault.kind === 'partition') return fault.side;
  return fault.kind === 'cut' ? [...fault.from, ...fault.to] : [];
};

/** Restricts a fault to the remaining nodes. Returns no fault if it no longer affects any. */
export const restrictTo = (fault: Fault, nodes: readonly string[]): Fault[] => {
  const left = (ids: readonly string[]) => ids.filter((id) => nodes.includes(id));
  const kept = left(nodesOf(fault));
  if (kept.length === nodesOf(fault).length) return [fault];
  if (fault.kind === 'partition') return kept.length > 0 ? [{ ...fault, side: kept }] : [];
  if (fault.kind !== 'cut') return [];
  const from = left(fault.from);
  const to = left(fault.to);
  return from.length > 0 && to.length > 0 ? [{ ...fault, from, to }] : [];
};

const ordinal = (n: number): string => `${n}${n > 3 ? 'th' : (['', 'st', 'nd', 'rd'][n] ?? 'th')}`;
const percent = (rate: number): string => `${Math.round(rate * 1_000) / 10}%`;
const names = (ids: readonly string[]): string => ids.join(', ');

const describeCrash = ({ node, midway }: Crash): string => {
  if (!midway) return `${node} crashes`;
  const { after, within } = midway;
  return `${node} crashes right after its ${ordinal(after)} write or send, if that happens within ${within} ms`;
};

/** Describes what the fault does, without its timing. */
export const describeFault = (fault: Fault): string => {
  switch (fault.kind) {
    case 'crash':
      return describeCrash(fault);
    case 'pause':
      return `${fault.node} is paused`;
    case 'slow':
      return `${fault.node} handles everything ${fault.by} ms late`;
    case 'drift':
      return `the clock of ${fault.node} runs at ${fault.rate} times the normal speed`;
    case 'partition':
      return `${names(fault.side)} ${fault.side.length === 1 ? 'is' : 'are'} partitioned from the other nodes`;
    case 'cut':
      return `messages from ${names(fault.from)} to ${names(fault.to)} are dropped`;
    case 'loss':
      return `${percent(fault.rate)} more messages are lost`;
    case 'duplication':
      return `${percent(fault.rate)} more messages arrive twice`;
    case 'delay':
      return `messages take up to ${fault.upTo} ms longer`;
  }
};

/** Formats the fault with its timing, as a line of a story. */
export const formatFault = (fault: Fault): string => {
  const duration = fault.for === undefined ? 'permanently' : `for ${fault.for} ms`;
  return `at ${fault.at} ms: ${describeFault(fault)}, ${duration}`;
};
