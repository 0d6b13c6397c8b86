export interface Message {
  /** The sequence number: 1 for the first message of a chat, 2 for the second, and so on. */
  seq: number;
  sender: number;
  /** Any text that the sender's phone chooses, and repeats in a retry. It is unique only for one sender in one chat. */
  clientId: string;
  /** Any text of up to 1,000 characters. */
  text: string;
}

/** A chat is used only after `createChat` has succeeded, and only by its members. */
export interface Api {
  /** Creates a chat with up to ten members, who never change. A repeated request changes nothing. */
  createChat(input: { chat: number; members: number[] }): Promise<void>;
  /**
   * Stores a message, advances its sender's read position to it, and returns its sequence number. A retry returns the same
   * number, even weeks later.
   */
  send(input: { chat: number; sender: number; clientId: string; text: string }): Promise<number>;
  /** The next 50 messages after the number `after`, oldest first. A shorter page means that there are no more. */
  history(input: { chat: number; after: number }): Promise<Message[]>;
  /** Advances a member's read position to a message. The position starts at 0, and never moves backwards. */
  markRead(input: { chat: number; user: number; upTo: number }): Promise<void>;
  /** The number of messages after a member's read position. */
  unread(input: { chat: number; user: number }): Promise<number>;
}

export interface ThirdParties {
  gateway: {
    /**
     * Shows a message on the devices of all the chat's members. Pushes may be repeated or out of order: a device ignores
     * a number that it already has, and fills a gap from `history`.
     */
    push(input: { chat: number; message: Message }): Promise<void>;
  };
}
