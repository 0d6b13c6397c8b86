import { awakeTimeout } from '../../core/suspend-aware-timer.ts';
import type { Container } from './runtime.ts';

/** How long the container may take to assign a URL to a listening port. */
const addressTimeoutMs = 10_000;

/** Tracks a container's open ports. Returns a function that resolves to the URL of a port. */
export function watchPorts(container: Pick<Container, 'on'>): (port: number | undefined) => Promise<string> {
  const open = new Map<number, string>();
  const waiting = new Set<() => void>();
  container.on('server-ready', (port, url) => {
    open.set(port, url);
    for (const check of [...waiting]) check();
  });
  container.on('port', (port, type) => {
    if (type === 'close') open.delete(port);
  });
  return (port = 0) =>
    new Promise((resolve, reject) => {
      const settle = (act: () => void): void => {
        stopTimer();
        waiting.delete(check);
        act();
      };
      const check = (): void => {
        const url = open.get(port);
        if (url !== undefined) settle(() => resolve(url));
      };
      const timeoutError = new Error(`The WebContainer gave port ${String(port)} no address.`);
      const stopTimer = awakeTimeout(() => settle(() => reject(timeoutError)), addressTimeoutMs);
      waiting.add(check);
      check();
    });
}
