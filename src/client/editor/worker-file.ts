import { once } from '../../domain/once.ts';
import { fetchFile } from '../loading/fetch-file.ts';

/**
 * Returns a function that fetches a Worker's script, once, and gives the address of a copy in this page's memory. Workers are
 * started again and again, also in a tunnel, or when a deployment has taken the file away.
 */
export const workerFile = (url: string): (() => Promise<string>) =>
  once(async () => {
    const script = await fetchFile(url);
    // While one develops, it imports other files by their paths.
    return import.meta.env.DEV ? url : URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  });
