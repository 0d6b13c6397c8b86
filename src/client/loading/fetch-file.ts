import { saysGone } from './renewal.ts';

/** The name of the error for a file that has not come: asking again may help. */
export const notFetched = 'NotFetched';

/** The name of the error for a module that has failed as it was imported: this page will never have it. */
export const notImported = 'NotImported';

const unreachable = 'There is no connection to the site.';
const gone = 'The site has been updated.';

/** Whether `fetchFile` has failed because the host has no such file. */
export const isGone = (error: unknown): boolean => error instanceof Error && error.message === gone;

/** Fetches a file to its last byte. Rejects with sentences that can be shown. */
export async function fetchFile(url: string | URL, options?: RequestInit): Promise<Blob> {
  const response = await fetch(url, options).catch(() => fail(unreachable));
  if (saysGone(response)) fail(gone);
  if (!response.ok) fail(`The server answered ${String(response.status)}.`);
  return response.blob().catch(() => fail(unreachable));
}

function fail(reason: string): never {
  throw Object.assign(new Error(reason), { name: notFetched });
}
