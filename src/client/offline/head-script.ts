/** Stands inline in every page, as it has to work before any other script, and when none has come. */
import { followErasures } from '../storage/erasure.ts';
import { migrateKeys } from '../storage/legacy-keys.ts';
import { protectLegacyDatabase } from './legacy-worker.ts';
import { watchHands } from './recovery/hands.ts';
import { waitForIslands } from './recovery/islands.ts';
import { carryPlace } from './recovery/place.ts';
import { renewWhenNeeded } from './recovery/renew.ts';

const migrations = [
  protectLegacyDatabase,
  () => migrateKeys(localStorage),
  () => migrateKeys(sessionStorage),
];
for (const migrate of migrations) {
  try {
    migrate();
  } catch {
    // Storage is forbidden or full: the next page tries again.
  }
}
followErasures();
waitForIslands();
watchHands();
carryPlace();
renewWhenNeeded();
