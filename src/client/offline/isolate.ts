const isolation = {
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Embedder-Policy': 'require-corp',
};

/** A page with the headers that WebContainers need, for hosts that cannot send them. */
export function isolate(response: Response): Response {
  if (response.headers.has('Cross-Origin-Embedder-Policy') || response.type === 'opaqueredirect')
    return response;
  return withHeaders(response, isolation);
}

/** The page in which learners' code runs, as if its frame had the attribute `sandbox="allow-scripts"`. */
export const withoutOrigin = (page: Response): Response =>
  withHeaders(page, {
    ...isolation,
    'Cross-Origin-Resource-Policy': 'cross-origin',
    'Content-Security-Policy': 'sandbox allow-scripts',
  });

function withHeaders(response: Response, added: Readonly<Record<string, string>>): Response {
  const headers = new Headers(response.headers);
  for (const [name, value] of Object.entries(added)) headers.set(name, value);
  const { status, statusText } = response;
  return new Response(response.body, { status, statusText, headers });
}
