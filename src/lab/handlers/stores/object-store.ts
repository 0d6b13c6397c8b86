/** An object store with real objects. `handler-api.ts` documents what a handler can call. */
import type { ComponentState } from '../../engine/core/state.ts';
import type { ObjectStore } from '../handler-api.ts';
import type { ActiveCall, Invocation, RunState } from '../invocation.ts';
import { destinationsOf } from '../system/routes.ts';
import type { HandlerTask, Reply, StoreTask } from '../task.ts';
import type { TrailStep, Trail } from '../trail.ts';
import { codeName, expectKey, hashText, measure, type Sized } from '../values.ts';
import { checkOptions, sealClient, types, type OptionsOf } from './options.ts';

export const objectLimit = { what: 'An object', maxKb: 10_000, takesFiles: true };

/** How long a CDN keeps an object. */
const maxAgeMs = 86_400_000;

const notifyAgainMs = 500;

interface StoredObject extends Sized {
  expiresAt: number;
  writer: readonly Trail[];
}

const putOptions = { ttlMs: types.duration } satisfies OptionsOf<ObjectStore['put']>;

export class Objects {
  readonly component: ComponentState;
  readonly #run: RunState;
  readonly #objects = new Map<string, StoredObject>();

  constructor(component: ComponentState, run: RunState) {
    this.component = component;
    this.#run = run;
  }

  get storedKb(): number {
    return [...this.#objects.keys()].reduce((sum, key) => sum + (this.#get(key)?.kb ?? 0), 0);
  }

  /** Some may have expired. */
  get entries(): [key: string, object: StoredObject][] {
    return [...this.#objects];
  }

  urlOf(method: 'GET' | 'PUT', key: string): string {
    return `https://${this.component.id}.example/${key}?signature=${hashText(method + key).toString(36)}`;
  }

  /** The key in a URL that this store has signed for the method. */
  keyIn(method: 'GET' | 'PUT', url: string): string | undefined {
    const key = /^https:\/\/[^/]+\/(.*)\?signature=\w+$/s.exec(url)?.[1];
    return key !== undefined && this.urlOf(method, key) === url ? key : undefined;
  }

  getTask(key: string, step: TrailStep): StoreTask {
    const run = (): Reply => {
      const object = this.#read(key, step);
      const remainingMs = (): number => (object ? object.expiresAt - this.#run.now() : 0);
      return {
        value: object?.value,
        kb: object?.kb,
        size: 1,
        // A CDN asks later, when the reply reaches it, and must not keep the object beyond its TTL.
        get maxAgeMs() {
          return Math.min(maxAgeMs, remainingMs());
        },
      };
    };
    return { ...this.#task(false, run), size: undefined, cacheKey: this.urlOf('GET', key) };
  }

  hasTask(key: string, step: TrailStep): StoreTask {
    return this.#task(false, () => ({ value: this.#read(key, step) !== undefined }));
  }

  deleteTask(key: string, step: TrailStep): StoreTask {
    return this.#task(true, () => {
      this.#write(key, undefined, step);
      return {};
    });
  }

  putTask(
    key: string,
    object: Sized & { expiresAt?: number },
    step: TrailStep,
    onWrite?: (replaced: { value: unknown; writer: readonly Trail[] } | undefined) => void,
  ): StoreTask {
    const { causes } = step;
    const run = (): Reply => {
      onWrite?.(this.#get(key));
      this.#write(key, { expiresAt: Infinity, ...object, writer: causes }, step);
      for (const queue of destinationsOf(this.component))
        this.#notify(messageTask(queue, { value: { key }, kb: 0.1 }, causes));
      return {};
    };
    return { ...this.#task(true, run), kb: object.kb };
  }

  /** A queue that is unreachable gets the message later. */
  #notify(task: HandlerTask): void {
    const { network } = this.#run;
    network.send({ component: this.component, operation: 0 }, task, (outcome) => {
      if (typeof outcome === 'number') network.setTimer(notifyAgainMs, () => this.#notify(task));
    });
  }

  #read(key: string, step: TrailStep): StoredObject | undefined {
    const object = this.#get(key);
    this.#run.journal.read(step, () => [{ key, before: object?.value, after: object?.value }]);
    return object;
  }

  #write(key: string, object: StoredObject | undefined, step: TrailStep): void {
    const before = this.#get(key)?.value;
    if (object) this.#objects.set(key, object);
    else this.#objects.delete(key);
    this.#run.journal.write(step, () => ({
      key,
      before,
      after: object?.value,
      expiresAt: object?.expiresAt,
    }));
  }

  #get(key: string): StoredObject | undefined {
    const object = this.#objects.get(key);
    return object && object.expiresAt > this.#run.now() ? object : undefined;
  }

  #task(isWrite: boolean, run: StoreTask['run']): StoreTask {
    return { kind: 'store', to: this.component, kb: 0, isWrite, size: 1, run };
  }
}

/** A message for a queue. Its handler has the queue's name. */
export const messageTask = (
  to: ComponentState,
  { value, kb }: Sized,
  causes: readonly Trail[],
  group = '',
): HandlerTask => ({
  kind: 'handler',
  to,
  kb,
  isWrite: true,
  handler: codeName(to.id),
  input: [value],
  causes,
  group,
});

export class ObjectClient implements ObjectStore {
  readonly #store: Objects;
  readonly #invocation: Invocation;

  static {
    sealClient(this, 'An object store', (client) => client.#invocation);
  }

  constructor(store: Objects, invocation: Invocation) {
    this.#store = store;
    this.#invocation = invocation;
  }

  put(key: unknown, given: unknown, options: unknown): Promise<void> {
    const invocation = this.#invocation;
    const settings = checkOptions('put', options, putOptions);
    const object = {
      ...measure(given, objectLimit),
      expiresAt: invocation.expiryIn(codeName(this.#store.component.id), settings?.ttlMs),
    };
    const id = this.#store.urlOf('GET', expectKey(key));
    return this.#call('put', [key, object.value, settings], async ({ send, step }) => {
      await send(
        this.#store.putTask(key as string, object, step, (old) =>
          invocation.checkRace(id, old?.value, old?.writer, step),
        ),
      );
      invocation.seen.delete(id);
    });
  }

  get(given: unknown): Promise<unknown> {
    const key = expectKey(given);
    return this.#call('get', [key], async ({ send, step }) => {
      const task = this.#store.getTask(key, step);
      const { value } = await send(task);
      this.#invocation.seen.set(task.cacheKey as string, value);
      return value;
    });
  }

  has(given: unknown): Promise<boolean> {
    const key = expectKey(given);
    return this.#call('has', [key], async ({ send, step }) => {
      const { value } = await send(this.#store.hasTask(key, step));
      return value;
    });
  }

  delete(given: unknown): Promise<void> {
    const key = expectKey(given);
    return this.#call('delete', [key], async ({ send, step }) => {
      await send(this.#store.deleteTask(key, step));
    });
  }

  downloadUrl(key: unknown): string {
    return this.#store.urlOf('GET', expectKey(key));
  }

  uploadUrl(key: unknown): string {
    return this.#store.urlOf('PUT', expectKey(key));
  }

  #call(method: string, args: unknown[], work: (call: ActiveCall) => Promise<unknown>): Promise<never> {
    const { component } = this.#store;
    return this.#invocation.call(component, `${codeName(component.id)}.${method}`, args, (call) => {
      const isWrite = method === 'put' || method === 'delete';
      this.#invocation.run.journal.items?.addCall(call.step, isWrite, [{ key: args[0] }]);
      return work(call);
    });
  }
}
