import { localItems } from './course-storage.ts';
import { pageTimer } from './timer.ts';
import { connectTo } from './connection.ts';
import { readFormerStageIds, withFormerStages } from './former-stages.ts';
import { idbStore } from './idb-store.ts';
import { patientStore, type PatientStore } from './retrying-store.ts';
import { migrations } from './schema.ts';
import { tellAllTabs } from './tabs-channel.ts';
import { waitingRoomIn } from './outbox.ts';

/** What failed to be stored is tried again after this many ms. */
export const retryDelayMs = 5_000;

/** Tells this tab from others in what it writes down. */
export const tabName = Math.random().toString(36).slice(2);

let opened: PatientStore | undefined;

/**
 * The learner's storage, one for the whole page. Where the browser refuses it (a private window, a setting), or for as
 * long as it fails, its methods reject.
 */
export const openStore = (): PatientStore =>
  (opened ??= withFormerStages(
    patientStore(idbStore(connectTo(migrations, tellAllTabs)), {
      room: waitingRoomIn(() => localItems, tabName),
      timer: pageTimer(retryDelayMs),
    }),
    readFormerStageIds(),
  ));
