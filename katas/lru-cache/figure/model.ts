import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import { streams } from './streams.ts';

/** Where the figure starts: a stream of `streams.ts`, how many of its requests are done, how many slots there are. */
export interface Start {
  stream?: string;
  at?: number;
  capacity?: number;
}

/** What the reader has chosen. Any change plays all requests again. */
export interface FigureModel {
  stream: ReadonlySignal<string>;
  keys: ReadonlySignal<readonly string[]>;
  /** How many of `keys` have been asked for. */
  position: ReadonlySignal<number>;
  capacity: ReadonlySignal<number>;
  /** Those requests. */
  requested: ReadonlySignal<readonly string[]>;
  /** Asks for the next key; false when there is none. */
  step(): boolean;
  /** Asks for `key` now, ahead of what the stream brings next. */
  request(key: string): void;
  restart(): void;
  /** Shows the cache as it is after so many requests. */
  goTo(position: number): void;
  selectStream(stream: string): void;
  resize(capacity: number): void;
}

const streamKeys = (id: string): readonly string[] => streams.find((stream) => stream.id === id)?.keys ?? [];

export function createModel({
  stream: id = 'sets',
  at = 0,
  capacity: initialCapacity = 5,
}: Start): FigureModel {
  const stream = signal(id);
  const keys = signal(streamKeys(id));
  const position = signal(Math.min(at, keys.value.length));
  const capacity = signal(initialCapacity);
  const restart = () => batch(() => ((keys.value = streamKeys(stream.value)), (position.value = 0)));
  return {
    stream,
    keys,
    position,
    capacity,
    requested: computed(() => keys.value.slice(0, position.value)),
    step() {
      if (position.value < keys.value.length) position.value += 1;
      return position.value < keys.value.length;
    },
    request: (key) =>
      batch(() => {
        keys.value = keys.value.toSpliced(position.value, 0, key);
        position.value += 1;
      }),
    restart,
    goTo: (next) => void (position.value = next),
    selectStream: (next) => batch(() => ((stream.value = next), restart())),
    resize: (next) => void (capacity.value = next),
  };
}
