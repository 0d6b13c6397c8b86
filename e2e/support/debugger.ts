/** Stands in for DevTools. Playwright has no session for a Worker, so the commands go through that of its frame. */
import { EventEmitter, on, once } from 'node:events';
import { expect, type Page } from '@playwright/test';

export interface Pause {
  line: number;
  sourceMap: unknown;
  evaluate(expression: string): Promise<unknown>;
  /** Resumes, and skips this Worker's other pauses. */
  finish(): Promise<void>;
}

interface CallFrame {
  callFrameId: string;
  location: { scriptId: string; lineNumber: number };
}

/** The fields of the DevTools protocol's replies and events that are used here. */
interface Message {
  id?: number;
  method?: string;
  params: { scriptId: string; sourceMapURL: string; callFrames: [CallFrame] };
  result?: { result?: { value: unknown } };
}

/** Attaches a debugger to every present and future Worker of the page's sandbox. */
export async function attachDebugger(page: Page): Promise<{ nextPause(): Promise<Pause> }> {
  const sandbox = () => page.frame({ url: /sandbox/ });
  await expect.poll(() => sandbox() !== null).toBe(true);
  // A frame that shares the page's process has no session of its own.
  const session = await page
    .context()
    .newCDPSession(sandbox() ?? page)
    .catch(() => page.context().newCDPSession(page));
  const events = new EventEmitter();
  const pauses = on(events, 'pause');
  const sourceMaps = new Map<string, string>();
  const attachments: Promise<void>[] = [];
  let lastId = 0;

  const send = async (sessionId: string, method: string, params: object = {}): Promise<Message> => {
    lastId += 1;
    const reply = once(events, `reply ${lastId}`);
    const message = JSON.stringify({ id: lastId, method, params });
    await session.send('Target.sendMessageToTarget', { sessionId, message });
    return (await reply)[0] as Message;
  };
  const attach = async (sessionId: string): Promise<void> => {
    await send(sessionId, 'Debugger.enable');
    await send(sessionId, 'Runtime.runIfWaitingForDebugger');
  };

  session.on('Target.receivedMessageFromTarget', ({ sessionId, message }) => {
    const parsed = JSON.parse(message) as Message;
    const { id, method, params } = parsed;
    if (id !== undefined) events.emit(`reply ${id}`, parsed);
    if (method === 'Debugger.scriptParsed') sourceMaps.set(sessionId + params.scriptId, params.sourceMapURL);
    if (method === 'Debugger.paused') events.emit('pause', sessionId, params.callFrames[0]);
  });
  // A Worker may end before it is attached.
  session.on('Target.attachedToTarget', ({ sessionId }) =>
    attachments.push(attach(sessionId).catch(() => undefined)),
  );
  await session.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: true,
    flatten: false,
  });
  await Promise.all(attachments);

  return {
    async nextPause() {
      const [sessionId, { callFrameId, location }] = (await pauses.next()).value as [string, CallFrame];
      const [, encoded = ''] = sourceMaps.get(sessionId + location.scriptId)?.split(',') ?? [];
      return {
        line: location.lineNumber + 1,
        sourceMap: JSON.parse(Buffer.from(encoded, 'base64').toString()) as unknown,
        async evaluate(expression) {
          const reply = await send(sessionId, 'Debugger.evaluateOnCallFrame', { callFrameId, expression });
          return reply.result?.result?.value;
        },
        async finish() {
          await send(sessionId, 'Debugger.setSkipAllPauses', { skip: true });
          await send(sessionId, 'Debugger.resume');
        },
      };
    },
  };
}
