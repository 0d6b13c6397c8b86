/** Works on a task; `isHurried` says whether others wait. Resolves to `false` if the task wants another turn. */
export type Work<Task> = (task: Task, othersWaiting: () => boolean) => Promise<boolean>;

/**
 * Works on all tasks, in as many `lanes` at once. A task that asks for another turn gets it when all others have had theirs,
 * and then all the time that it takes: whoever is slow makes nobody wait.
 */
export async function inLanes<Task>(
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
