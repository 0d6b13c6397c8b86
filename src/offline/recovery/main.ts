/** Stands inline in every page, as it has to work before any other script, and when none has come. */
import { followErasures } from '../../tab/erasure.ts';
import { migrateKeys } from '../../tab/legacy-keys.ts';
import { watchHands } from './hands.ts';
import { waitForIslands } from './islands.ts';
import { carryPlace } from './place.ts';
import { renewWhenNeeded } from './renew.ts';

for (const name of ['localStorage', 'sessionStorage'] as const) {
  try {
    migrateKeys(window[name]);
  } catch {
    // Storage is forbidden or full: the next page tries again.
  }
}
followErasures();
waitForIslands();
watchHands();
carryPlace();
renewWhenNeeded();
