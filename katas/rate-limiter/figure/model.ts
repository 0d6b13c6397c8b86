import { computed, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { streams } from './streams.ts';
import type { Input } from './trace.ts';

/** The initial state: the algorithm, and the start of the one-second frame in ms. */
export interface Start {
  kind?: Input['kind'];
  from?: number;
}

export interface Choices {
  kind: Signal<Input['kind']>;
  stream: Signal<string>;
  limit: Signal<number>;
  burst: Signal<number>;
  from: Signal<number>;
  input: ReadonlySignal<Input>;
}

export function openChoices({ kind: firstKind = 'bucket', from = 500 }: Start): Choices {
  const [kind, stream, limit, burst] = [signal(firstKind), signal('turn'), signal(5), signal(2)];
  const timesOf = (id: string) => streams.find((one) => one.id === id)?.times ?? [];
  const input = computed(() => ({
    kind: kind.value,
    limit: limit.value,
    burst: burst.value,
    times: timesOf(stream.value),
  }));
  return { kind, stream, limit, burst, from: signal(from), input };
}
