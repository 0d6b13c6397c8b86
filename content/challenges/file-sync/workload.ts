import type { Workload } from 'lockstep/lab';
import type { Api } from './api.ts';
import { createDevices } from './workload/devices.ts';
import { edgeCaseStories } from './workload/edge-cases.ts';
import { createGarbage } from './workload/garbage.ts';
import {
  createModel,
  newDevice,
  storySettleMs,
  usualStaleMs,
  versionOf,
  weeksMs,
  type Folder,
} from './workload/model.ts';
import { raceStories } from './workload/races.ts';

const workload: Workload<Api> = (world) => {
  const { random, scenario } = world;
  const hasCollector = !['shared-folders', 'normal'].includes(scenario);
  const model = createModel(world);
  const devices = createDevices(world, model);
  const garbage = createGarbage(world, model, devices);
  const clients = { ...model, ...devices, ...garbage };
  const { folders, home, chunkOf, newId, newFolder, newEdit } = model;
  const { upload, commit, save, saveFile, saveAfterFailedUpload, sync, download, downloadEverything } =
    devices;
  const { collect, leaveGarbage, auditCollection } = garbage;

  const folderOf = (key: number): Folder => folders[key % folders.length] as Folder;

  async function editFile(folder: Folder): Promise<void> {
    const file = random.pick(['plan', 'notes', 'budget']);
    const edit = newEdit(folder, file, ['logo', newId('chunk')]);
    const habit =
      scenario === 'normal' && random.chance(0.8)
        ? 'usual'
        : random.pick(['rival', 'repeat', 'failed-upload']);
    if (habit === 'rival') await Promise.all([save(edit), saveFile(folder, file, [newId('chunk')])]);
    else if (habit === 'failed-upload') await saveAfterFailedUpload(edit);
    else await save(edit);
    if (habit === 'repeat') await commit(edit);
    if (edit.confirmed && random.chance(0.4)) await download(edit);
  }

  async function restoreSoon(folder: Folder): Promise<void> {
    await world.sleep(random.int(0, 60));
    const edit = newEdit(folder, newId('file'), [chunkOf(folder, random.pick(['old', 'draft']))]);
    if ((await commit(edit)) === 'missing-chunks') await save(edit);
  }

  /** Repeats the first few commits of recent weeks that have won or lost. The outcomes must not change. */
  async function repeatCommits({ edits, current }: Folder): Promise<void> {
    const recent = edits.filter(({ firstSentAt = 0 }) => world.now() - firstSentAt < weeksMs);
    const decided = recent.filter((edit) => versionOf(edit) <= versionOf(current.get(edit.input.file)));
    for (const edit of decided.slice(0, 3)) await commit(edit);
  }

  /** Collections must not make a design forget which chunks it has. */
  async function askForUsedChunks(): Promise<void> {
    const edit = [...home.current.values()].find(({ input }) => input.hashes.length > 0);
    if (edit) await upload(home, edit.input.hashes);
  }

  return {
    stories: { ...raceStories(world, clients), ...edgeCaseStories(world, clients) },
    anyOrder: true,
    // In a scenario, the last device may need this long for its retries.
    settleMs: world.isSearch ? storySettleMs : 15_000,
    async setup() {
      const lightCount = hasCollector ? 30 : 4;
      while (folders.length < (scenario === 'normal' ? 60 : lightCount)) newFolder();
      if (hasCollector) await leaveGarbage();
      else for (const folder of folders) await saveFile(folder, 'plan', ['logo']);
      for (const folder of folders) await sync(folder);
    },
    arrivals: {
      changes: (key) => sync(folderOf(key)),
      async commit(key) {
        const folder = folderOf(key);
        const isCollectionDue = hasCollector && folder.collects.length + folder.unfinishedCollects === 0;
        if (isCollectionDue) await Promise.all([collect(folder), restoreSoon(folder)]);
        await editFile(folder);
      },
    },
    async audit() {
      for (const folder of folders) {
        const { device } = folder;
        await sync(folder, newDevice());
        // A commit without an answer has now either appeared in the changes, or has had no lasting effect.
        for (const edit of folder.edits)
          if (versionOf(edit) > versionOf(folder.current.get(edit.input.file))) edit.open = 0;
        await world.sleep(usualStaleMs + world.graceMs + 1);
        await sync(folder, device);
        if (world.isSearch) await repeatCommits(folder);
      }
      await downloadEverything();
      if (!hasCollector) return;
      await auditCollection();
      await downloadEverything();
      if (world.isSearch) await askForUsedChunks();
    },
  };
};

export default workload;
