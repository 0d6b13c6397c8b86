/** Variants of a passing design: the cheap tricks, which should fail, and its neighbours, which should not. */
import { withoutComponent } from './moves.ts';
import { callsOf } from './rules.ts';
import type { NamedDesign, Parts } from './schema.ts';

type Call = Record<string, unknown>;

interface Trick extends NamedDesign {
  changes: 'components' | 'key' | 'order';
}

const withCalls = (parts: Parts, id: string, calls: Call[]): Parts => ({
  ...parts,
  [id]: { ...parts[id], calls },
});

/**
 * Disconnects and bypasses each component, drops each idempotency key, and repeats and reorders each call that may
 * write. A component that loses its callers is removed, unless `isKept`. A variant may break the rules.
 */
export function tricksOf(parts: Parts, isKept: (id: string) => boolean = () => true): Trick[] {
  const called = new Set(Object.values(parts).flatMap((part) => callsOf(part).map(({ to }) => to)));
  const tricks: Trick[] = [];
  for (const [id, part] of Object.entries(parts)) {
    const calls = callsOf(part);
    const left = isKept(id) ? { [id]: part } : {};
    for (const verb of called.has(id) ? ['disconnect', 'bypass'].slice(0, calls.length + 1) : [])
      tricks.push({
        name: `${verb} ${id}`,
        changes: 'components',
        parts: { ...withoutComponent(parts, id, verb === 'bypass'), ...left },
      });
    const add = (changes: Trick['changes'], name: string, changed: Call[]): number =>
      tricks.push({ name, changes, parts: withCalls(parts, id, changed) });
    /** The end of a call and of those that depend on its outcome. */
    const endOf = (at: number): number =>
      ['miss', 'fallback'].includes(String(calls[at + 1]?.when)) ? endOf(at + 1) : at + 1;
    const writes = calls.flatMap(({ when }, at) =>
      ['read', 'miss', 'fallback'].includes(String(when)) ? [] : at,
    );
    calls.forEach((call, at) => {
      const name = `${id} → ${String(call.to)}`;
      if (call.idempotent === true)
        add('key', `drop the key of ${name}`, calls.with(at, { ...call, idempotent: false }));
      if (!writes.includes(at)) return;
      add('order', `repeat ${name}`, calls.toSpliced(endOf(at), 0, { ...call, when: 'write' }));
      const moved = calls.slice(at, endOf(at));
      const others = calls.toSpliced(at, endOf(at) - at);
      for (const earlier of writes.filter((other) => other < at))
        add(
          'order',
          `move ${name} before ${String(calls[earlier]?.to)}`,
          others.toSpliced(earlier, 0, ...moved),
        );
    });
  }
  return tricks;
}

/** One machine fewer is meant to fail, and one more to cost. */
const sizes = new Set(['instances', 'nodes', 'workers', 'replicas', 'shards', 'cores', 'zones']);

/** Makes each other number of a design a fifth lower and a quarter higher. `near` are the components that it concerns. */
export function neighboursOf(parts: Parts): (NamedDesign & { near: string[] })[] {
  const vary = (path: string, settings: Call, near: string[], apply: (changed: Call) => Parts) =>
    Object.entries(settings).flatMap(([setting, value]) => {
      if (typeof value !== 'number' || sizes.has(setting)) return [];
      return [value * 0.8, value * 1.25]
        .map((next) => (Number.isInteger(value) ? Math.round(next) : Number(next.toPrecision(3))))
        .filter((next) => next !== value)
        .map((next) => ({
          name: `${path}: ${setting} ${next}`,
          near,
          parts: apply({ ...settings, [setting]: next }),
        }));
    });
  return Object.entries(parts).flatMap(([id, part]) => [
    ...vary(id, part, [id], (changed) => ({ ...parts, [id]: changed })),
    ...callsOf(part).flatMap((call, at, calls) =>
      vary(`${id} → ${String(call.to)}`, call, [id, String(call.to)], (changed) =>
        withCalls(parts, id, calls.with(at, changed)),
      ),
    ),
  ]);
}
