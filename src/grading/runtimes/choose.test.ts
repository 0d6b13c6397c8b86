import { expect, it } from 'vitest';
import { chooseRuntime } from './choose.ts';
import type { Runtime } from '../core/runtime.ts';
import type { BootStatus } from './webcontainer/boot-status.ts';

const runtime = (name: Runtime['name']): Runtime => ({
  name,
  run: () => Promise.resolve({ how: 'finished' }),
});
const worker = runtime('worker');
const container = (status: BootStatus, hasShell = false) => ({
  hasShell: () => hasShell,
  status: () => status,
  runtime: () => (status.state === 'ready' ? runtime('webcontainer') : undefined),
});
const failed = { state: 'failed', reason: 'no network', canRetry: true } as const;

it.each([
  ['auto', { state: 'ready' }, 'webcontainer', undefined],
  ['auto', { state: 'booting' }, 'worker', /still starting/],
  ['auto', { state: 'off' }, 'worker', /only if you select it/],
  ['webcontainer', { state: 'ready', gradingProblem: 'no timers' }, 'worker', /wrong results. no timers/],
  ['auto', failed, 'worker', /no network/],
  ['worker', { state: 'ready' }, 'worker', undefined],
  ['webcontainer', { state: 'booting' }, 'worker', /still starting/],
  ['webcontainer', failed, 'worker', /no network/],
] as const)(
  'with preference %s and container status %o, chooses the %s',
  (preference, status, name, note) => {
    const choice = chooseRuntime({ preference, hasDisagreed: false }, container(status), worker);
    expect(choice.runtime.name).toBe(name);
    if (note) expect(choice.note).toMatch(note);
    else expect(choice.note).toBeUndefined();
  },
);

it.each([
  { hasShell: true, hasDisagreed: false, note: 'terminal' },
  { hasShell: false, hasDisagreed: true, note: 'disagreed' },
])('uses the WebContainer only if the learner has chosen it: $note', ({ hasShell, hasDisagreed, note }) => {
  const ready = container({ state: 'ready' }, hasShell);
  const automatic = chooseRuntime({ preference: 'auto', hasDisagreed }, ready, worker);
  const chosen = chooseRuntime({ preference: 'webcontainer', hasDisagreed }, ready, worker);
  expect(automatic).toEqual({ runtime: worker, note: expect.stringContaining(note) });
  expect(chosen.runtime.name).toBe('webcontainer');
});
