import { localItems } from './course-storage.ts';
import { throttleTimer } from '../workspace/session/timer.ts';
import { createConnector } from './database/connection.ts';
import { readFormerStageIds, withFormerStages } from './database/former-stages.ts';
import { idbStore } from './database/idb-store.ts';
import { retryingStore, type RetryingStore } from './database/retrying-store.ts';
import { migrations } from './database/schema.ts';
import { notifyAllTabs } from './tabs-channel.ts';
import { waitingRoomIn } from './outbox.ts';

/** What failed to be stored is tried again after this many ms. */
export const retryDelayMs = 5_000;

/** Tells this tab from others in what it writes down. */
export const tabName = Math.random().toString(36).slice(2);

let opened: RetryingStore | undefined;

/**
 * The learner's storage, one for the whole page. Where the browser refuses it (a private window, a setting), or for as
 * long as it fails, its methods reject.
 */
export const openStore = (): RetryingStore =>
  (opened ??= withFormerStages(
    retryingStore(idbStore(createConnector(migrations, notifyAllTabs)), {
      room: waitingRoomIn(() => localItems, tabName),
      timer: throttleTimer(retryDelayMs),
    }),
    readFormerStageIds(),
  ));
