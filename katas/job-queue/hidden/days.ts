import { expect } from 'vitest';
import type { Job } from './api';
import type { Lab } from './lab';

export const plan = (lab: Lab, time: string, job: Job = 'report', name = 'report', after = 1): void =>
  expect(lab.ask({ op: 'daily', name, time, job }, after)).toBe(true);

/** Waits until a moment, takes what there is, and finishes it. */
export const doneAt = (lab: Lab, at: number): unknown[] => {
  const tasks = [];
  for (let task = lab.take(at - lab.now); task && tasks.length < 9; task = lab.take()) {
    tasks.push(task.job);
    lab.tell('finish', task);
  }
  return tasks;
};
