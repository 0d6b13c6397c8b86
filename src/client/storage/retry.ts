const retryDelayMs = 5_000;

/** Schedules another attempt at a failed write. A task that fails again schedules itself again. */
export type Retry = (task: () => void) => void;

const scheduled = new Set<() => void>();

/** Runs `task` after a fixed delay. Scheduling a task that is already waiting has no effect. */
export const retryLater: Retry = (task) => {
  if (scheduled.has(task)) return;
  scheduled.add(task);
  setTimeout(() => {
    scheduled.delete(task);
    task();
  }, retryDelayMs);
};
