import type { Channel } from '../programs/connection.ts';
import type { ProtocolFields, HostLine } from '../programs/protocol.ts';

/** The most output that one turn of a node keeps, in characters. */
const maxTurnLog = 6_000;

interface Turn {
  respond: ((query: ProtocolFields) => HostLine) | undefined;
  log: string;
}

interface NodeChannel extends Channel {
  /** Answers a node's query. Both are JSON. */
  answer(query: string): string;
  /** Prints a line. During a node's turn, it belongs in the trace. */
  print(line: string): void;
}

/** The transport to a cluster's nodes. `receive` is that of `lockstep/connection.py`. */
export function createNodeChannel(receive: (lines: string) => string): NodeChannel {
  let turn: Turn | undefined;
  let reply: string | undefined;
  let log = '';
  return {
    write(lines, respond) {
      const outer = turn;
      turn = { respond, log: '' };
      try {
        reply = receive(lines);
      } finally {
        log = turn.log;
        turn = outer;
      }
    },
    readLine: () => reply,
    takeLog() {
      const taken = log;
      log = '';
      return taken;
    },
    answer: (query) => JSON.stringify(turn?.respond?.(JSON.parse(query) as ProtocolFields)),
    print(line) {
      if (!turn) console.log(line);
      else if (turn.log.length < maxTurnLog) turn.log += `${line.slice(0, maxTurnLog)}\n`;
    },
  };
}
