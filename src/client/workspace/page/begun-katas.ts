import { openStore } from '../../storage/open.ts';

/** A kata that one has written code for, with the number of its stages and of those that are passed. */
export interface StartedKata {
  slug: string;
  title: string;
  passed: number;
  stages: number;
}

/** The katas of the page's picture of the course that are begun and not solved, the one worked on last before the others. */
export async function startedKatas(page: ParentNode): Promise<StartedKata[]> {
  const store = openStore();
  const found = [...page.querySelectorAll<HTMLElement>('.station.is-kata')].map(async (station) => {
    const progress = station.querySelector<HTMLElement>('[data-kata-progress]');
    const slug = progress?.dataset.kataProgress ?? '';
    const stages = progress?.dataset.stages?.split(' ') ?? [];
    const [workspace, results] = await Promise.all([store.readWorkspace(slug), store.readResults(slug)]);
    const title = station.querySelector('[data-topic]')?.textContent ?? slug;
    const passed = stages.filter((stage) => results.passed.includes(stage)).length;
    return { slug, title, passed, stages: stages.length, at: workspace?.updatedAt };
  });
  return (await Promise.all(found))
    .filter(({ at, passed, stages }) => (at !== undefined || passed > 0) && passed < stages)
    .sort((one, other) => (other.at ?? 0) - (one.at ?? 0));
}
