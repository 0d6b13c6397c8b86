import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { withContentSecurityPolicy } from './content-security-policy.ts';

const hash = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
const scriptsOf = (html: string) => /script-src ([^;"]*)/.exec(withContentSecurityPolicy(html))?.[1];

it('allows same-origin scripts, and the page’s inline scripts by hash', () => {
  const html = `<html><head><title>x</title></head><script>a < 1</script><script type="module">\nb</script>
    <script src="/x.js"></script><script type="application/json">{}</script><script type="module" src="/y.js"></script>`;
  expect(scriptsOf(html)).toBe(`'self' ${hash('a < 1')} ${hash('\nb')}`);
  expect(withContentSecurityPolicy(html)).toContain('<head><meta http-equiv="Content-Security-Policy"');
});

it('allows no other site, except for the frames and connections of a WebContainer', () => {
  const [, policy = ''] = /content="([^"]*)"/.exec(withContentSecurityPolicy('<head></head>')) ?? [];
  const directives = policy.split('; ').map((directive) => directive.split(' '));
  const local = new Set(["'self'", "'none'", "'unsafe-inline'", 'data:', 'blob:']);
  const others = directives.flatMap(([name, ...sources]) =>
    sources.filter((source) => !local.has(source)).map((source) => `${name} ${source}`),
  );
  const webContainer =
    /^(?:connect|frame)-src https:\/\/(?:\*\.)?(?:stackblitz\.com|webcontainer(?:-api)?\.io)$/;
  expect(directives).toContainEqual(['default-src', "'self'"]);
  expect(others.filter((other) => !webContainer.test(other))).toEqual([]);
});
