import { createHash } from 'node:crypto';

/** StackBlitz's hosts: a WebContainer lives in a frame of theirs. */
const webContainers = [
  'https://stackblitz.com',
  'https://*.stackblitz.com',
  'https://*.webcontainer.io',
  'https://*.webcontainer-api.io',
];

/** What a page may do, beside running its own scripts. Monaco and the figures write styles as they go. */
const directives = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self' data:",
  `connect-src 'self' data: blob: ${webContainers.join(' ')}`,
  `frame-src 'self' ${webContainers.join(' ')}`,
  "worker-src 'self' blob:",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'self'",
];

const inlineScripts =
  /<script(?![^>]*\s(?:src=|type="application\/(?:ld\+)?json"))[^>]*>([\s\S]*?)<\/script>/g;

/**
 * Puts a Content-Security-Policy at the head of a page: scripts are those of the site, and the inline ones that it was
 * built with, by their hashes.
 */
export function withPolicy(html: string): string {
  const hashes = new Set([...html.matchAll(inlineScripts)].map(([, script = '']) => hashOf(script)));
  const policy = [...directives, ["script-src 'self'", ...hashes].join(' ')].join('; ');
  return html.replace(
    /<head[^>]*>\s*(?:<meta charset[^>]*>)?/,
    (head) => `${head}<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  );
}

const hashOf = (script: string): string => `'sha256-${createHash('sha256').update(script).digest('base64')}'`;
