/**
 * Runs one task. Resolves to `false` to postpone it, which it should do only while `othersWaiting` is true.
 */
export type Work<Task> = (task: Task, othersWaiting: () => boolean) => Promise<boolean>;

/**
 * Runs all tasks with the given concurrency. Postponed tasks run again after all the others, with as much
 * time as they need, so a slow task does not delay the rest.
 */
export async function runInPool<Task>(
  tasks: AsyncIterator<Task>,
  concurrency: number,
  work: Work<Task>,
): Promise<void> {
  const postponed: Task[] = [];
  let isDrained = false;
  const firstPass = async (): Promise<void> => {
    for (let next = await tasks.next(); next.done !== true; next = await tasks.next()) {
      if (!(await work(next.value, () => !isDrained))) postponed.push(next.value);
    }
    isDrained = true;
  };
  const secondPass = async (): Promise<void> => {
    for (let task = postponed.shift(); task !== undefined; task = postponed.shift())
      await work(task, () => false);
  };
  const inParallel = (run: () => Promise<void>): Promise<unknown> =>
    Promise.all(Array.from({ length: concurrency }, run));
  await inParallel(firstPass);
  await inParallel(secondPass);
}
