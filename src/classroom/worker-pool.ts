/** Works on a task; `isHurried` says whether others wait. Resolves to `false` if the task wants another turn. */
export type Work<Task> = (task: Task, isHurried: () => boolean) => Promise<boolean>;

/**
 * Works on all tasks, in as many `lanes` at once. A task that asks for another turn gets it when all others have had theirs,
 * and then all the time that it takes: whoever is slow makes nobody wait.
 */
export async function inLanes<Task>(
  tasks: AsyncIterator<Task>,
  lanes: number,
  work: Work<Task>,
): Promise<void> {
  const later: Task[] = [];
  let isLast = false;
  const hurry = async (): Promise<void> => {
    for (let next = await tasks.next(); next.done !== true; next = await tasks.next()) {
      if (!(await work(next.value, () => !isLast))) later.push(next.value);
    }
    isLast = true;
  };
  const takeTime = async (): Promise<void> => {
    for (let task = later.shift(); task !== undefined; task = later.shift()) await work(task, () => false);
  };
  const all = (run: () => Promise<void>): Promise<unknown> => Promise.all(Array.from({ length: lanes }, run));
  await all(hurry);
  await all(takeTime);
}
