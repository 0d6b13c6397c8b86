import { fieldOf } from './setting.ts';

type Share = 'held' | 'taken' | 'none';

/** The state that one service must be in, given the messages delivered to it. */
export class Books {
  readonly shares = new Map<string, Share>();
  readonly #total: number;

  constructor(total: number) {
    this.#total = total;
  }

  get units(): { free: number; held: number; taken: number } {
    const count = (share: Share): number => [...this.shares.values()].filter((one) => one === share).length;
    return { free: this.#total - count('held') - count('taken'), held: count('held'), taken: count('taken') };
  }

  hasUnit(id: string): boolean {
    return (this.shares.get(id) ?? 'none') !== 'none';
  }

  hear(message: unknown): void {
    const [type, id] = [fieldOf(message, 'type'), orderOf(message)];
    if (type === 'decision' || type === 'undo')
      this.shares.set(id, fieldOf(message, 'commit') === true ? 'taken' : 'none');
    else if (this.shares.has(id)) return;
    else if (this.units.free <= 0) this.shares.set(id, 'none');
    else this.shares.set(id, type === 'step' ? 'taken' : 'held');
  }
}

/** The ID of the order that a message or request refers to. */
export const orderOf = (message: unknown): string => {
  const id = fieldOf(message, 'id');
  return typeof id === 'string' ? id : 'an order without an id';
};
