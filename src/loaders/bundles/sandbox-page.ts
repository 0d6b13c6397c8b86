import { createHash } from 'node:crypto';
import { classicScript } from './classic-script.ts';

/**
 * The page in which learner code runs. Its policy is the wall: the sandbox attribute of the frame takes away
 * the origin, but only the policy takes away the network.
 */
export async function sandboxPage(): Promise<string> {
  const script = await classicScript('src/grading/runtimes/worker/sandbox.ts');
  const hash = createHash('sha256').update(script).digest('base64');
  const policy = `default-src 'none'; script-src 'sha256-${hash}' 'unsafe-eval'; worker-src data:`;
  return `<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}"><title>Sandbox</title><script>${script}</script>\n`;
}
