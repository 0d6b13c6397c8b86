/** An external service as a handler sees it. The workload supplies its methods. */
import type { ComponentState } from '../../engine/core/state.ts';
import type { Invocation } from '../invocation.ts';
import type { Reply } from '../task.ts';
import type { TrailStep } from '../trail.ts';
import { codeName, measure } from '../values.ts';
import type { ThirdPartyMethod } from '../workload.ts';
import { objectLimit } from './object-store.ts';

export type Method = ThirdPartyMethod<(input: unknown) => unknown>;

export function thirdPartyClient(
  to: ComponentState,
  methods: Record<string, Method>,
  invocation: Invocation,
): object {
  const client: Record<string, unknown> = {};
  for (const [name, method] of Object.entries(methods)) {
    client[name] = (given: unknown) => {
      const { value: input, kb } = measure(given, { ...objectLimit, what: 'The argument' });
      const requests = invocation.causes.filter(({ isJob }) => !isJob);
      const size = method.size?.(input) ?? 1;
      const serve = (step: TrailStep): Reply => {
        const served = { step, at: invocation.run.now(), isIgnored: false };
        invocation.run.journal.thirdPartyCalls.push(served);
        const output = method.run(input, requests as never, () => {
          served.isIgnored = true;
        });
        const reply = measure(output, objectLimit);
        return served.isIgnored
          ? { ...reply, note: 'is ignored, because its idempotency key is not new' }
          : reply;
      };
      return invocation.call(to, `${codeName(to.id)}.${name}`, [input], async ({ send, step }) => {
        const reply = await send({ kind: 'store', to, kb, isWrite: true, size, run: () => serve(step) });
        return reply.value;
      });
    };
  }
  return client;
}
