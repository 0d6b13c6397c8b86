/** `node:events`: the `events` package, with a `once` that can be aborted. */
import EventEmitter from 'events/events.js';
import { abortError, refuseMembers } from './errors.ts';

type Listener = (...args: unknown[]) => void;

/** Returns a function that removes the listener. */
function listen(source: EventEmitter | EventTarget, name: string, listener: Listener): () => void {
  if ('on' in source) {
    source.on(name, listener);
    return () => source.removeListener(name, listener);
  }
  source.addEventListener(name, listener);
  return () => source.removeEventListener(name, listener);
}

/** The package's own `once` ignores `signal`. */
function once(
  source: EventEmitter | EventTarget,
  name: string,
  { signal }: { signal?: AbortSignal } = {},
): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const removers: (() => void)[] = [];
    const endOn = (target: typeof source, event: string, settle: Listener): void => {
      const remover = listen(target, event, (...args) => {
        for (const remove of removers) remove();
        settle(...args);
      });
      removers.push(remover);
    };
    endOn(source, name, (...args) => resolve(args));
    if (name !== 'error' && 'on' in source) endOn(source, 'error', reject);
    if (signal) endOn(signal, 'abort', () => reject(abortError(signal)));
  });
}

Object.assign(EventEmitter, { once });

const { listenerCount } = EventEmitter.prototype;
// The package ignores the second argument.
EventEmitter.prototype.listenerCount = function (
  this: EventEmitter,
  name: string,
  listener?: Listener,
): number {
  if (!listener) return listenerCount.call(this, name);
  return this.listeners(name).filter((each) => each === listener).length;
};

/** The suite and the learner have separate copies of the class. This mark makes `instanceof` work across them. */
const mark = Symbol.for('lockstep.EventEmitter');
Object.defineProperty(EventEmitter.prototype, mark, { value: true });
Object.defineProperty(EventEmitter, Symbol.hasInstance, {
  value(this: unknown, value: unknown): boolean {
    if (this === EventEmitter) return mark in Object(value);
    return Function.prototype[Symbol.hasInstance].call(this, value);
  },
});

refuseMembers(
  EventEmitter,
  'events',
  `on addAbortListener getEventListeners getMaxListeners setMaxListeners errorMonitor captureRejections
   captureRejectionSymbol usingDomains EventEmitterAsyncResource`,
  'use `once` or the methods of an emitter',
);

export { EventEmitter };
