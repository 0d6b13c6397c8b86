import { codeOf, type Files } from '../../../domain/files.ts';
import type { PageData } from '../page-data.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import type { Notices } from './notices.ts';
import type { Text } from './text.ts';

/** The code with which the learner has passed the kata that this one goes on from, if it fits in here. */
export async function passedBefore(
  { kata: { follows }, starter, next }: Pick<PageData, 'kata' | 'starter' | 'next'>,
  store: Pick<WorkspaceStore, 'listSnapshots'>,
): Promise<Files | undefined> {
  const earlier = next.katas.find(({ slug }) => slug === follows?.kata);
  if (!follows || !earlier) return undefined;
  const copies = await store.listSnapshots(earlier.slug);
  const copy = copies.find(({ passed }) => earlier.stages.every((stage) => passed?.includes(stage)));
  const files = codeOf(copy?.files ?? {});
  // What they have added there may have the name of something else here.
  const fits = Object.keys(files).every((path) => follows.files.includes(path) || !(path in starter));
  return fits && follows.files.every((path) => path in files) ? files : undefined;
}

/** Offers that code in place of ours to whoever has written nothing here yet. */
export async function offerOwnSolution(
  data: PageData,
  store: WorkspaceStore,
  { autosave }: Text,
  notices: Notices,
): Promise<void> {
  if (autosave.session.revision > 0) return;
  const own = await passedBefore(data, store).catch(() => undefined);
  const earlier = data.next.katas.find(({ slug }) => slug === data.kata.follows?.kata);
  if (!own || !earlier) return;
  const names = data.kata.follows?.files.join(', ') ?? '';
  const take = (files: Files): void => autosave.arrange({ ...autosave.session.files, ...files });
  const takeOurs = (): void => {
    const { files } = autosave.session;
    const others = Object.entries(files).filter(([path]) => !(path in own));
    const ours = Object.entries(data.starter).filter(([path]) => path in own);
    autosave.arrange(Object.fromEntries([...others, ...ours]));
  };
  notices.say({
    text: `This kata begins where “${earlier.title}” ends, with our ${names}. You have passed that kata: you can go on with your own code.`,
    action: {
      label: 'Take mine',
      run() {
        take(own);
        notices.say({ text: `${names} is yours now.`, action: { label: 'Take ours', run: takeOurs } });
      },
    },
  });
}
