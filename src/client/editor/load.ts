import { once } from '../../domain/once.ts';
import type { Monaco } from './set-up.ts';

/**
 * Monaco with the site's themes, compiler options and type declarations; loaded once a page, at the first
 * call. Rejects if any of it cannot be fetched; the next call tries again.
 */
export const loadMonaco = once(async (): Promise<Monaco> => {
  const { setUp } = await import('./set-up.ts');
  return setUp();
});
