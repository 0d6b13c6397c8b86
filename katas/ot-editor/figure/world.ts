import { Agenda } from './agenda.ts';
import type { ClientLike, Code, ServerLike } from './code.ts';
import type { Action, Input } from './input.ts';
import { Line, Mail, type Draft, type Letter } from './mail.ts';
import { fieldOf, messageOf, numberOf, plainCopy, tellOperation, textOf } from './plain.ts';
import type { Desk, Moment, Trace } from './trace.ts';

/** A client, and the state that the simulation tracks for it. */
interface Person {
  readonly who: number;
  readonly id: string;
  readonly name: string;
  readonly client: ClientLike;
  readonly line: Line;
  /** The last submission, until it is acknowledged. `waiting` counts the edits made since. */
  submitted: { number: unknown; label: string } | undefined;
  waiting: number;
}

type Edit = Extract<Action, { does: 'edit' }>;

const tellCount = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`;

/** Runs a script against the code, message by message, until no event is left or the code throws. */
export class World {
  readonly #server: ServerLike;
  readonly #people: readonly Person[];
  readonly #mail = new Mail();
  readonly #agenda = new Agenda();
  readonly #moments: Moment[] = [];
  #now = 0;
  #wrong: string | undefined;
  #edited: Moment['edit'];
  readonly #text: string;
  /** Describes the current call into the code, for the error message if it throws. */
  #doing = '';

  constructor({ text, people, actions }: Input, code: Code) {
    this.#text = text;
    this.#server = code.server(text, (change) => this.#broadcast(change));
    this.#people = people.map((name, who): Person => {
      const id = name.toLowerCase();
      const client = code.client(id, text, (submission) => this.#submit(who, submission));
      return { who, id, name, client, line: new Line(), submitted: undefined, waiting: 0 };
    });
    for (const action of actions)
      this.#agenda.add({ at: action.at, rank: 'action', act: () => this.#perform(action) });
  }

  run(): Trace {
    try {
      this.#begin();
      for (let due = this.#agenda.next(); due; due = this.#agenda.next()) {
        this.#now = due.at;
        this.#note(due.act());
      }
      return { moments: this.#moments, flights: this.#mail.flights };
    } catch (error) {
      const broken = `At ${this.#now} ms, when ${this.#doing}, the code threw ${messageOf(error)}`;
      return { moments: this.#moments, flights: this.#mail.flights, broken, brokenAt: this.#now };
    }
  }

  #person(who: number): Person {
    const person = this.#people[who];
    if (!person) throw new RangeError(`there is no person ${who}`);
    return person;
  }

  #begin(): void {
    const texts = [this.#server, ...this.#people.map(({ client }) => client)].map(({ text }) => text);
    this.#wrong = texts.every((text) => text === this.#text)
      ? undefined
      : 'The server and the clients do not all show the text that they were given.';
    this.#note('Everyone has the same text.');
  }

  // User actions

  #perform(action: Action): string {
    const person = this.#person(action.who);
    if (action.does === 'edit') return this.#edit(person, action);
    if (action.does === 'connect') return this.#connect(person, action.isOnline);
    person.line.delay = action.ms;
    return `Messages from and to ${person.name} take ${action.ms} ms from now on.`;
  }

  #edit(person: Person, { place, erase, write }: Edit): string {
    const { client, name, line } = person;
    const text = [...textOf(client.text)];
    const from = Math.min(place, text.length);
    const gone = Math.min(erase, text.length - from);
    const steps = [from, write, { delete: gone }, text.length - from - gone];
    const operation = steps.filter((step) => step !== 0 && step !== '' && fieldOf(step, 'delete') !== 0);
    const sent = this.#mail.count;
    this.#edited = { wrote: write, erased: text.slice(from, from + gone).join('') };
    person.waiting++;
    this.#doing = `${name} edited`;
    client.edit(operation as never);
    if (client.text !== text.toSpliced(from, gone, ...write).join(''))
      this.#wrong = `The client does not show what ${name} has just done.`;
    const told = `${name} edits: ${tellOperation(operation)}.`;
    if (this.#mail.count > sent) return `${told} It is sent at once.`;
    if (!line.isOnline) return `${told} It cannot be sent.`;
    return `${told} ${person.submitted ? 'It waits, for one is in flight already.' : 'Nothing is sent.'}`;
  }

  #connect({ who, name, line, client }: Person, isOnline: boolean): string {
    if (line.isOnline === isOnline) return `${name} is ${isOnline ? 'online' : 'offline'} as before.`;
    line.isOnline = isOnline;
    if (!isOnline) {
      const lost = this.#mail.lose(who, this.#now);
      const told = lost > 0 ? ` What was on the way is lost: ${tellCount(lost, 'message')}.` : '';
      return `${name} is offline.${told}`;
    }
    this.#doing = `${name} came back`;
    const since = numberOf(client.revision);
    this.#post({ who, isUp: true, label: `since ${since}?`, content: { since } });
    client.resend();
    return `${name} is back, and asks for what came after revision ${since}.`;
  }

  // Sending

  #post(draft: Draft): void {
    const { line } = this.#person(draft.who);
    if (!line.isOnline) return;
    const letter = this.#mail.post(draft, this.#now, line.arrivalOf(draft.isUp, this.#now));
    this.#agenda.add({ at: letter.arrivesAt, rank: 'arrival', act: () => this.#arrive(letter) });
  }

  #submit(who: number, submission: unknown): void {
    const content = plainCopy(submission);
    const [number, label] = [fieldOf(content, 'number'), tellOperation(fieldOf(content, 'operation'))];
    const person = this.#person(who);
    if (person.submitted?.number !== number) person.waiting = 0;
    person.submitted = { number, label };
    this.#post({ who, isUp: true, author: who, label, content });
  }

  #broadcast(change: unknown): void {
    const content = plainCopy(change);
    const label = `${String(fieldOf(content, 'revision'))}: ${tellOperation(fieldOf(content, 'operation'))}`;
    const author = this.#people.find(({ id }) => id === fieldOf(content, 'client'))?.who;
    for (const { who } of this.#people) this.#post({ who, isUp: false, author, label, content: [content] });
  }

  // Delivery

  #arrive(letter: Letter): string {
    if (!this.#mail.arrives(letter)) return '';
    const person = this.#person(letter.who);
    if (letter.isUp) return this.#serve(person, letter);
    const changes = letter.content as unknown[];
    return changes.map((change) => this.#hear(person, change)).join(' ');
  }

  #serve(person: Person, { content, label }: Letter): string {
    const since = fieldOf(content, 'since');
    if (typeof since === 'number') return this.#catchUp(person, since);
    this.#doing = `the server was given ${person.name}’s operation`;
    const before = numberOf(this.#server.revision);
    this.#server.receive(content as never);
    const revision = numberOf(this.#server.revision);
    if (revision === before)
      return `${person.name}’s operation reaches the server, which takes it for a copy.`;
    return `${person.name}’s operation, ${label}, reaches the server and becomes revision ${revision}.`;
  }

  #catchUp({ who, name }: Person, since: number): string {
    this.#doing = `the server was asked for the changes since revision ${since}`;
    const missed = plainCopy(this.#server.changesSince(since));
    const count = Array.isArray(missed) ? missed.length : 0;
    if (count > 0) this.#post({ who, isUp: false, label: `${count} missed`, content: missed });
    return `The server is asked what ${name} has missed: ${tellCount(count, 'change')}.`;
  }

  #hear(person: Person, change: unknown): string {
    const { name, client, id } = person;
    const [revision, author] = [String(fieldOf(change, 'revision')), fieldOf(change, 'client')];
    if (author === id && fieldOf(change, 'number') === person.submitted?.number) person.submitted = undefined;
    this.#doing = `${name} was given revision ${revision}`;
    const before = numberOf(client.revision);
    const done = client.receive(change as never);
    const told = `${name} gets revision ${revision}`;
    if (numberOf(client.revision) === before) return `${told}, and does nothing about it.`;
    if (author === id) return `${told}: the acknowledgement of what ${name} sent.`;
    const from = this.#people.find((other) => other.id === author)?.name ?? 'someone';
    return `${told} by ${from}, and makes of it: ${done === undefined ? 'nothing' : tellOperation(plainCopy(done))}.`;
  }

  // Snapshots

  #note(words: string): void {
    if (words === '') return;
    const server = { text: textOf(this.#server.text), revision: numberOf(this.#server.revision) };
    const desks = this.#people.map((person) => this.#look(person));
    const isResting = this.#mail.isAllDone && desks.every(({ isOnline }) => isOnline);
    const isDiverged = isResting && desks.some(({ text }) => text !== server.text);
    const [wrong, edit] = [this.#wrong, this.#edited];
    this.#wrong = this.#edited = undefined;
    this.#moments.push({
      at: this.#now,
      words,
      server,
      desks,
      isDiverged,
      ...(wrong !== undefined && { wrong }),
      ...(edit && { edit }),
    });
  }

  #look({ client, line, submitted, waiting }: Person): Desk {
    return {
      text: textOf(client.text),
      revision: numberOf(client.revision),
      isOnline: line.isOnline,
      delay: line.delay,
      waiting,
      ...(submitted && { inFlight: submitted.label }),
    };
  }
}
