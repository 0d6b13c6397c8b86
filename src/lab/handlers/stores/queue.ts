/** A queue as a handler sees it. `handler-api.ts` documents what it can call. */
import type { ComponentState, Contents } from '../../engine/core/state.ts';
import type { Queue } from '../handler-api.ts';
import type { Invocation, RunState } from '../invocation.ts';
import type { HandlerTask, StoreTask } from '../task.ts';
import { codeName, measure } from '../values.ts';
import { messageTask } from './object-store.ts';
import { checkOptions, sealClient, types, type OptionsOf } from './options.ts';

const messageLimit = { what: 'A message', maxKb: 256 };
const publishOptions = { group: types.member, delayMs: types.duration } satisfies OptionsOf<Queue['publish']>;

export const mergeMessages: Contents['merged'] = (message, other) => {
  const first = message.body as HandlerTask;
  const second = other.body as HandlerTask;
  const input = [first.input, second.input].flat();
  const causes = [...new Set([...first.causes, ...second.causes])];
  message.body = { ...first, input, causes } satisfies HandlerTask;
};

/** The messages that are not due yet. They are durable, so they outlast the parts of a run and their networks. */
export class DelayedMessages {
  readonly #run: RunState;
  readonly waiting = new Set<{ task: HandlerTask; dueAt: number }>();

  constructor(run: RunState) {
    this.#run = run;
  }

  add(task: HandlerTask, delayMs: number): void {
    const message = { task, dueAt: this.#run.now() + delayMs };
    this.waiting.add(message);
    this.#setTimer(message);
  }

  /** Sets the timers again, after the network has been replaced or has dropped its timers. */
  resume(): void {
    for (const message of this.waiting) this.#setTimer(message);
  }

  #setTimer(message: { task: HandlerTask; dueAt: number }): void {
    const { network } = this.#run;
    network.setTimer(Math.max(0, message.dueAt - this.#run.now()), () => {
      if (this.waiting.delete(message)) network.deliver(message.task);
    });
  }
}

export class QueueClient implements Queue {
  readonly #queue: ComponentState;
  readonly #delayed: DelayedMessages;
  readonly #invocation: Invocation;

  static {
    sealClient(this, 'A queue', (client) => client.#invocation);
  }

  constructor(queue: ComponentState, delayed: DelayedMessages, invocation: Invocation) {
    this.#queue = queue;
    this.#delayed = delayed;
    this.#invocation = invocation;
  }

  publish(given: unknown, options: unknown): Promise<void> {
    const to = this.#queue;
    const message = measure(given, messageLimit);
    const settings = checkOptions('publish', options, publishOptions);
    const { group = '', delayMs = 0 } = settings ?? {};
    const task = messageTask(to, message, this.#invocation.causes, String(group));
    const name = `${codeName(to.id)}.publish`;
    return this.#invocation.call(to, name, [message.value, settings], async (call) => {
      await call.send(delayMs > 0 ? this.#delay(task, delayMs) : task);
    });
  }

  #delay(task: HandlerTask, delayMs: number): StoreTask {
    const run: StoreTask['run'] = () => {
      this.#delayed.add(task, delayMs);
      return {};
    };
    return { kind: 'store', to: task.to, kb: task.kb, isWrite: true, size: 1, run };
  }
}
