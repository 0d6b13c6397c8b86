import { expect } from 'vitest';
import {
  checkDesign,
  faultSchema,
  simulate,
  type SimulationOptions,
  type SimulationResult,
} from '../index.ts';

export type TestRunOptions = Omit<SimulationOptions, 'faults'> & { faults?: object[]; objective?: object };

/** Simulates components for 20 s unless `seconds` says otherwise. */
export const run = (
  parts: object,
  { faults = [], objective, ...options }: TestRunOptions = {},
): SimulationResult =>
  simulate(checkDesign({ parts, objective }, 'a design'), {
    seconds: 20,
    faults: faults.map((fault) => faultSchema.parse(fault)),
    ...options,
  });

/** Clients that make one call without retries, to 1,000 equally popular keys. */
export const clients = (call: object, settings: object = {}): object => ({
  ...{ kind: 'clients', keys: 1_000, skew: 0, calls: [{ tries: 1, ...call }] },
  ...settings,
});

export function expectNear(value: number | undefined, expected: number, percent: number): void {
  expect(value).toBeGreaterThan(expected * (1 - percent / 100));
  expect(value).toBeLessThan(expected * (1 + percent / 100));
}

export const rulesOf = ({ violations }: SimulationResult): string[] => violations.map(({ rule }) => rule);

/** The sentences of the story about a problem, with plain spaces. */
export const storyOf = ({ explanation }: SimulationResult, problem: string): string[] =>
  explanation.stories
    .find((story) => story.problem === problem)
    ?.steps.map(({ text }) => text.replaceAll(/\s/g, ' ')) ?? [];
