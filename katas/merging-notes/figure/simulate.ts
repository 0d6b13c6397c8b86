import type { Action, Edit, Input } from './input.ts';
import { createNotes, type CrdtClasses, type Notes } from './notes.ts';
import type { Snapshot, DisplayedValues } from './trace.ts';

/** An edit, with what its phone displayed before it and the edits that the phone had seen. */
export interface EditRecord {
  readonly who: number;
  readonly edit: Edit;
  readonly before: DisplayedValues;
  readonly seen: ReadonlySet<EditRecord>;
}

/** A snapshot with the edits that each phone has seen. */
export interface CausalSnapshot extends Snapshot {
  readonly seen: readonly ReadonlySet<EditRecord>[];
}

interface SimulatedPhone {
  readonly name: string;
  readonly notes: Notes;
  readonly seen: Set<EditRecord>;
  isConnected: boolean;
}

interface History {
  readonly moments: readonly CausalSnapshot[];
  readonly broken?: string;
}

const describeError = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : String(error);

const cloneAsJson = (state: unknown): never => {
  const json = JSON.stringify(state) as string | undefined;
  if (json === undefined) throw new TypeError('a state must be plain data');
  return JSON.parse(json) as never;
};

/** Runs the actions. After each one, the connected phones merge each other's states. */
export const simulate = ({ kind, people, actions }: Input, classes: CrdtClasses): History => {
  const moments: CausalSnapshot[] = [];
  let errorContext = 'while creating the replicas';
  try {
    const phones = people.map((name): SimulatedPhone => ({
      name,
      notes: createNotes(kind, classes, name.toLowerCase()),
      seen: new Set(),
      isConnected: true,
    }));
    const takeSnapshot = (words: string) =>
      moments.push({
        words,
        phones: phones.map(({ notes, isConnected }) => ({ shown: notes.display(), isConnected })),
        seen: phones.map(({ seen }) => new Set(seen)),
      });
    takeSnapshot('The notes are empty.');
    for (const action of actions) {
      const phone = phones[action.who];
      if (!phone) throw new RangeError(`there is no person ${action.who}`);
      const words = describeAction(phone, action);
      errorContext = `after this: ${words}`;
      applyAction(phone, action);
      mergeAll(phones.filter(({ isConnected }) => isConnected));
      takeSnapshot(words);
    }
    return { moments };
  } catch (error) {
    return { moments, broken: `The code threw ${errorContext} ${describeError(error)}` };
  }
};

const applyAction = (phone: SimulatedPhone, action: Action): void => {
  if (action.does === 'connect') {
    phone.isConnected = action.isConnected;
    return;
  }
  const before = phone.notes.display();
  phone.notes.edit(action.edit);
  phone.seen.add({ who: action.who, edit: action.edit, before, seen: new Set(phone.seen) });
};

/** One round is enough: the first phone merges all the others, which then merge the first. */
const mergeAll = (phones: readonly SimulatedPhone[]): void => {
  for (const to of phones) {
    for (const from of phones) {
      if (to === from) continue;
      to.notes.replica.merge(cloneAsJson(from.notes.replica.state()));
      for (const record of from.seen) to.seen.add(record);
    }
  }
};

const quote = (text: string): string => `‘${text}’`;

const describeEdit = (edit: Edit): string => {
  switch (edit.does) {
    case 'count':
      return edit.n < 0 ? `takes ${-edit.n}` : `adds ${edit.n}`;
    case 'add':
      return `adds ${quote(edit.value)}`;
    case 'remove':
      return `removes ${quote(edit.value)}`;
    case 'set':
      return `writes ${quote(edit.text)}`;
    case 'delete':
      return 'deletes the driver';
    case 'write': {
      const written = `writes ${quote(edit.text)}`;
      const direction = edit.isBackwards ? ', typing backwards' : '';
      if (edit.erase === 0) return written + direction;
      const erased = `deletes ${edit.erase} character${edit.erase === 1 ? '' : 's'}`;
      return edit.text === '' ? erased : `${erased} and ${written}${direction}`;
    }
  }
};

const describeAction = ({ name }: SimulatedPhone, action: Action): string => {
  if (action.does === 'edit') return `${name} ${describeEdit(action.edit)}.`;
  return action.isConnected
    ? `${name}’s phone reconnects and merges with the others.`
    : `${name}’s phone goes offline.`;
};
