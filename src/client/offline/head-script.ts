/** Inlined in the head of every page: it must run before any other script, and even when no other script loads. */
import { installReloadBanner } from '../loading/reload-banner.ts';
import { prepareStorage } from '../storage/prepare.ts';

prepareStorage();
installReloadBanner();
