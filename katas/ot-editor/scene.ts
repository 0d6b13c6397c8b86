import type { Code } from './figure/code.ts';
import type { Input } from './figure/input.ts';
import { judged } from './figure/judge.ts';
import type { Trace } from './figure/trace.ts';
import { messageOf } from './figure/plain.ts';
import { Client, Server, type Change, type Submission } from './solution/ot-editor.ts';

const code: Code = {
  server: (text, broadcast: (change: Change) => void) => new Server({ text, broadcast }),
  client: (id, text, send: (submission: Submission) => void) => new Client({ id, text, revision: 0, send }),
};

/** Simulates the clients, the server and the messages between them. */
export const play = (input: Input): Trace => {
  try {
    return judged(input, code);
  } catch (error) {
    return { moments: [], flights: [], broken: messageOf(error) };
  }
};
