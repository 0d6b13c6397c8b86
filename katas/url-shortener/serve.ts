import { createApp } from './solution/app.ts';
import { memoryStore, type App } from './solution/env.ts';

/** A fresh app with an empty store, the real clock and randomness, a small cache and a low rate limit. */
export const serve = (baseUrl: string): App =>
  createApp({
    store: memoryStore(),
    now: Date.now,
    random: Math.random,
    baseUrl,
    cache: { entries: 100, ttlMs: 5_000 },
    limit: { requests: 20, windowMs: 60_000 },
  });
