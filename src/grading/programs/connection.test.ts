import { expect, it } from 'vitest';
import { ProgramConnection, describeEvent, NoReplyError } from './connection.ts';

const call = { event: 'call', name: 'get', arguments: {} } as const;

/** A program that greets, and then writes these lines. */
function program(...replies: string[]): { connection: ProgramConnection; sent: unknown[]; logged: string[] } {
  const lines = ['{"protocol":1}', ...replies];
  const logs = ['one\r\ntwo\n'];
  const sent: unknown[] = [];
  const logged: string[] = [];
  const channel = {
    write: (text: string) => sent.push(JSON.parse(text)),
    readLine: () => lines.shift(),
    takeLog: () => logs.shift() ?? '',
  };
  return {
    connection: new ProgramConnection(channel, 'cache', { onLog: (line) => logged.push(line) }),
    sent,
    logged,
  };
}

it('greets, answers queries and passes on the log', () => {
  const { connection, sent, logged } = program('{"query":"echo","arguments":{"n":2}}', '{"result":3}');
  expect(connection.exchange(call, (query) => query.arguments['n'])).toEqual({ result: 3 });
  expect(sent).toEqual([
    { event: 'hello', protocol: 1, kata: 'cache' },
    call,
    { event: 'answer', result: 2 },
  ]);
  expect(logged).toEqual(['one', 'two']);
});

it('fails only the turn that has an unknown query', () => {
  const { connection } = program('{"query":"now"}', '{"error":{}}', '{"result":1}');
  expect(() => connection.exchange(call)).toThrow('not available');
  expect(connection.exchange(call)).toEqual({ result: 1 });
});

it.each(['debug', '7', '{"effects":[]}'])('cannot continue after the stray line %s', (line) => {
  const { connection } = program(line, '{"result":1}');
  expect(() => connection.exchange(call)).toThrow('not a reply to the call of `get`');
  expect(() => connection.exchange(call)).toThrow('not a reply');
});

it('treats silence as a root cause only at the start', () => {
  expect(() => program().connection.exchange(call)).toThrow(NoReplyError);
  expect(new NoReplyError(call, '').rootCause).toBe(false);
  expect(new NoReplyError({ event: 'hello', protocol: 1, kata: 'cache' }, '').rootCause).toBe(true);
});

it('describes a message with its sender', () => {
  expect(describeEvent({ event: 'receive', from: 'n2', message: 5, instance: 1, now: 0 })).toBe(
    'the message 5 from n2',
  );
});
