import { numberKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';

/** A component that every request passes through, with one or more replicas. */
export interface Component {
  name: string;
  /** Availability of one replica, in percent. */
  up: number;
  /** The number of replicas. Defaults to 1. */
  copies?: number;
}

/** The steps of the availability sliders, in percent. */
export const availabilitySteps = [90, 95, 98, 99, 99.5, 99.9, 99.95, 99.99, 99.995, 99.999];
export const maxReplicas = 3;

const defaultComponents: Component[] = ['web', 'seat map', 'orders', 'database', 'payment'].map((name) => ({
  name,
  up: 99.95,
  copies: 1,
}));

const isComponent = (value: unknown): value is Component => {
  const { name, up, copies = 1 } = (value ?? {}) as Partial<Component>;
  const isUp = typeof up === 'number' && up >= 50 && up <= 100;
  return typeof name === 'string' && isUp && Number.isInteger(copies) && copies >= 1 && copies <= maxReplicas;
};

/** A link encodes the components as `99.95+99.5x2`, in the lesson's order and without their names. */
const partsKnob: Knob<readonly Component[]> = {
  start: defaultComponents,
  holds: (value): value is Component[] =>
    Array.isArray(value) && value.length >= 1 && value.length <= 6 && value.every(isComponent),
  read(text) {
    const found = text.split('+').map((part) => /^(\d{2,3}(?:\.\d+)?)(?:x([1-9]))?$/.exec(part));
    const parts = found.map((match, index) => ({
      name: defaultComponents[index]?.name ?? `part ${index + 1}`,
      up: Number(match?.[1]),
      copies: Number(match?.[2] ?? 1),
    }));
    return [parts].find(partsKnob.holds);
  },
  tell: (parts) => parts.map(({ up, copies = 1 }) => (copies > 1 ? `${up}x${copies}` : `${up}`)).join('+'),
};

export const knobs = {
  parts: partsKnob,
  goal: numberKnob(99.95, availabilitySteps),
  /**
   * Percentage of a replica's downtime that hits all replicas together, such as a rack failure or a bad
   * release.
   */
  shared: numberKnob(0, [0, 1, 2, 5, 10, 20, 50, 100]),
};

/**
 * The probability that at least one replica is up. Uses the beta-factor model of common-cause failures: the
 * shared cause is a component in series with replicas that otherwise fail independently.
 */
export function componentAvailability({ up, copies = 1 }: Component, shared = 0): number {
  const sharedUp = 1 - (1 - up / 100) * (shared / 100);
  const independentUp = up / 100 / sharedUp; // so that a single replica has exactly the given availability
  return sharedUp * (1 - (1 - independentUp) ** copies);
}

/** The probability that all components are up. */
export const seriesAvailability = (parts: readonly Component[], shared = 0): number =>
  parts.reduce((all, part) => all * componentAvailability(part, shared), 1);

const day = 86_400;
const year = 365.25 * day;

/** Seconds of downtime per period. A year has 365.25 days, and a month is a twelfth of that. */
export const downtime = (up: number) => ({
  year: (1 - up) * year,
  month: ((1 - up) * year) / 12,
  day: (1 - up) * day,
});
