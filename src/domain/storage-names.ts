/**
 * The names under which a course stores things in a browser. Storage belongs to an origin, which several courses may
 * share (GitHub Pages), so every name includes the course's base path.
 */
import { siteBase } from './address.ts';

/** The IndexedDB database with the learner's work, and the prefix of the course's broadcast channels. */
export const databaseName = `lockstep@${siteBase}`;

/** The prefix of the course's keys in `localStorage` and `sessionStorage`. */
export const keyPrefix = `${databaseName}:`;

/** The cache of visited pages. It must differ from every database name: Workbox deletes a database that has its cache's name. */
export const cacheName = `lockstep-pages@${siteBase}`;

/** In storage format 1, the name of both the database and the cache, for all courses of an origin. */
export const legacyName = 'lockstep';

/** The prefix of keys in format 1. Code and exports still use it; `src/client/storage/course-storage.ts` translates. */
export const portablePrefix = 'lockstep:';
