/** What is known about a chat from outside. */
import type { Exchange } from 'lockstep/lab';
import type { Message } from '../api.ts';

/** A message that a member has written, and what is known about it from outside. */
export interface Draft extends Omit<Message, 'seq'> {
  requests: Exchange[];
  seq?: number;
  /** When a response or a page first showed that it was stored. */
  storedAt: number;
}

export interface Chat {
  id: number;
  members: number[];
  /** By sender and client ID. */
  drafts: Map<string, Draft>;
  bySeq: Map<number, Draft>;
  receipts: { user: number; upTo: number; answer?: Exchange }[];
  pushes: { seq: number; at: number }[];
}

export const chatCount = 200;
export const pageSize = 50;
export const texts = ['ok', 'On my way', 'Where are you?', 'See you at eight'];

export const identify = ({ sender, clientId }: Omit<Message, 'seq'>): string => `${sender} ${clientId}`;
export const draftsOf = (chat: Chat): Draft[] => [...chat.drafts.values()];
export const requestsOf = (drafts: readonly Draft[]): Exchange[] =>
  drafts.flatMap(({ requests }) => requests);

/** The highest number that was certainly stored by then. */
export function lastStored(drafts: readonly Draft[], time: number): number {
  const stored = drafts.filter(({ storedAt }) => storedAt <= time);
  return Math.max(0, ...stored.map(({ seq = 0 }) => seq));
}

export function newChat(id: number, members = [id, id + 1, id + 2, id + 3]): Chat {
  return {
    id,
    members,
    drafts: new Map(),
    bySeq: new Map(),
    receipts: [],
    pushes: [],
  };
}

/** Each phone counts its messages to a chat, so different members use the same client IDs. */
function nextClientId(chat: Chat, sender: number): string {
  const earlier = draftsOf(chat).filter((draft) => draft.sender === sender);
  return `c${earlier.length + 1}`;
}

export function write(
  chat: Chat,
  sender: number,
  text: string,
  clientId = nextClientId(chat, sender),
): Draft {
  const draft = { sender, clientId, text, requests: [], storedAt: Infinity };
  chat.drafts.set(identify(draft), draft);
  return draft;
}

/** Members of chat 1, in which most stories take place. */
export const ann = 1;
export const ben = 2;
export const cleo = 3;
