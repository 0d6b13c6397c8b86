import type { Buy, Outcome, ToService, ToShop } from './messages';

/** The state of an order: the message that the shop is retrying, and the services that have not responded. */
export interface Order {
  readonly message: ToService;
  readonly awaited: readonly string[];
}

type Services = readonly string[];

export const opened = ({ id, by }: Buy, services: Services): Order =>
  by === 'commit' ? { message: { type: 'prepare', id }, awaited: services } : saga('step', id, services[0]);

export const decided = (id: string, commit: boolean, services: Services): Order => ({
  message: { type: 'decision', id, commit },
  awaited: services,
});

/** A saga that waits for one service. Past either end of the list, `service` is undefined and the saga is over. */
const saga = (type: 'step' | 'undo', id: string, service: string | undefined): Order => ({
  message: { type, id },
  awaited: service === undefined ? [] : [service],
});

const ANSWERS = { prepare: 'vote', decision: 'ack', step: 'result', undo: 'ack' } as const;

/** Whether the order is waiting for this response. Any other is stale or a duplicate. */
export const awaits = ({ message, awaited }: Order, from: string, answer: ToShop): boolean =>
  answer.type === ANSWERS[message.type] && awaited.includes(from);

/** The order after a response that it was waiting for. */
export function answered(order: Order, from: string, answer: ToShop, services: Services): Order {
  const { message } = order;
  const { id } = message;
  const position = services.indexOf(from);
  if (answer.type === 'result')
    return answer.ok ? saga('step', id, services[position + 1]) : saga('undo', id, services[position - 1]);
  if (message.type === 'undo') return saga('undo', id, services[position - 1]);
  const awaited = order.awaited.filter((service) => service !== from);
  if (answer.type === 'vote' && (!answer.yes || awaited.length === 0))
    return decided(id, answer.yes, services);
  return { message, awaited };
}

/** The order after its deadline. Decisions and undos have no deadline. */
export function timedOut({ message, awaited }: Order, services: Services): Order | undefined {
  if (message.type === 'prepare') return decided(message.id, false, services);
  // The step may have happened, or may still happen, so it is undone too.
  if (message.type === 'step') return saga('undo', message.id, awaited[0]);
  return undefined;
}

/** The response for clients, once there is one. */
export function outcomeOf({ message, awaited }: Order): Outcome | undefined {
  if (message.type === 'decision') return message.commit ? 'done' : 'refused';
  if (awaited.length > 0) return undefined;
  return message.type === 'step' ? 'done' : 'refused';
}
