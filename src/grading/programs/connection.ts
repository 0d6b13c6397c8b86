import {
  protocolVersion,
  type CallEvent,
  type ProtocolFields,
  type Hello,
  type HostLine,
  type ProtocolEvent,
  type Query,
} from './protocol.ts';
import { excerpt, parseLine, ProtocolError, typeOf } from './replies.ts';

/** A blocking transport to a program. The simulator is synchronous, so it cannot await a reply. */
export interface Channel {
  /** A program in this process has finished its turn when this returns, and passes its queries to `respond`. */
  write(text: string, respond?: (query: ProtocolFields) => HostLine): void;
  /** The next line; undefined at the end of the output. Throws if the line is too long. */
  readLine(): string | undefined;
  /** What the program has written to its standard error since the previous call. */
  takeLog(): string;
}

export interface ConnectionHooks {
  /** Receives each line that the program has logged during a turn. */
  onLog(line: string): void;
  /** Called once if the conversation cannot continue. The error is then thrown, in every later turn too. */
  onLost?(error: Error): void;
}

/** Answers a query. Throws a `ProtocolError` for one that it does not know. */
export type Answerer = (query: Query) => unknown;

type Asked = Hello | ProtocolEvent | CallEvent;

/** How the error for a program that stopped replying begins. Only its parent process knows the cause. */
export const stoppedReplying = 'The program stopped replying';

export class NoReplyError extends Error {
  /** A program that does not start fails every test. */
  readonly rootCause: boolean;

  constructor(event: Asked, log: string) {
    super(`${stoppedReplying} while it was handling ${describeEvent(event)}.\n${log}`.trimEnd());
    this.rootCause = event.event === 'hello' || event.event === 'start';
  }
}

export const helloLine = (kata: string): Hello => ({ event: 'hello', protocol: protocolVersion, kata });

export const strayOutput = (line: string, event: string): string =>
  `The program wrote ${excerpt(line)} to standard output, which is not a reply to ${event}. ` +
  'Write exactly one line of JSON for each event except `end`, and print everything else to standard error.';

/** An event in a few words. */
export function describeEvent(event: Asked): string {
  if (event.event === 'receive') return `the message ${excerpt(event.message, 120)} from ${event.from}`;
  if (event.event === 'request') return `the request ${excerpt(event.request, 120)}`;
  if (event.event === 'timer') return `the timer ${excerpt(event.name)}`;
  if (event.event === 'call') return `the call of \`${event.name}\``;
  return `the event \`${event.event}\``;
}

/** A line without the field that every reply to this event has is stray output, even if it is JSON. */
const isReplyTo = ({ event }: Asked, line: ProtocolFields): boolean => {
  if (event === 'hello') return 'protocol' in line;
  return 'error' in line || (event === 'new' || event === 'call' ? 'result' in line : 'effects' in line);
};

const noQueries: Answerer = ({ query }) => {
  throw new ProtocolError(`the query ${excerpt(query)} is not available in this turn`);
};

/** The host's side of the conversation with one program. */
export class ProgramConnection {
  /** Replaceable, so that recorded lines can be played back. */
  channel: Channel;
  readonly #kata: string;
  readonly #hooks: ConnectionHooks;
  #instances = 0;
  /** `end` events need no reply, so they wait for the next write. */
  #unsent = '';
  #hasGreeted = false;
  #lost: Error | undefined;

  constructor(channel: Channel, kata: string, hooks: ConnectionHooks) {
    this.channel = channel;
    this.#kata = kata;
    this.#hooks = hooks;
  }

  newInstance(): number {
    return ++this.#instances;
  }

  end(instance: number): void {
    this.#unsent += `${JSON.stringify({ event: 'end', instance } satisfies HostLine)}\n`;
  }

  /** Exchanges greetings. This also proves that the program has written no line too many. */
  greet(): void {
    this.#hasGreeted = true;
    this.exchange(helloLine(this.#kata));
  }

  /** Sends an event, answers the program's queries, and returns its reply. */
  exchange(event: Asked, answer: Answerer = noQueries): ProtocolFields {
    if (!this.#hasGreeted) this.greet();
    let failed: { error: unknown } | undefined;
    const respond = ({ query, arguments: given }: ProtocolFields): HostLine => {
      try {
        const named = typeOf(given) === 'object' ? (given as ProtocolFields) : {};
        return { event: 'answer', result: answer({ query: String(query), arguments: named }) ?? null };
      } catch (error) {
        failed ??= { error };
        return { event: 'answer', error: String(error) };
      }
    };
    let line = this.#roundTrip(event, event, respond);
    while (typeof line['query'] === 'string') line = this.#roundTrip(respond(line), event);
    // The test's own error says more than the program's reaction to it.
    if (failed) throw failed.error;
    return line;
  }

  #roundTrip(sent: HostLine, event: Asked, respond?: (query: ProtocolFields) => HostLine): ProtocolFields {
    const lines = `${this.#unsent}${JSON.stringify(sent)}\n`;
    this.#unsent = '';
    this.channel.write(lines, respond);
    const text = this.#readLine();
    const log = this.channel.takeLog();
    if (text === undefined) return this.#lose(new NoReplyError(event, log));
    if (log !== '') for (const logged of log.trimEnd().split(/\r?\n/)) this.#hooks.onLog(logged);
    const line = parseLine(text);
    if (line && (typeof line['query'] === 'string' || isReplyTo(event, line))) return line;
    return this.#lose(new Error(strayOutput(text, describeEvent(event))));
  }

  #readLine(): string | undefined {
    if (this.#lost) throw this.#lost;
    try {
      return this.channel.readLine();
    } catch (error) {
      return this.#lose(new Error((error as Error).message));
    }
  }

  #lose(error: Error): never {
    try {
      this.#hooks.onLost?.(error);
    } finally {
      this.#lost = error;
    }
    throw error;
  }
}
