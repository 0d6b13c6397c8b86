/**
 * Returns a function that waits for the event loop's next task, without a timer. All its waits share one
 * channel, because opening a channel costs more than most tests. It keeps working if `MessagePort` is patched
 * later.
 */
export function createTaskWaiter(): () => Promise<void> {
  const { port1, port2 } = new MessageChannel();
  const post = port2.postMessage.bind(port2);
  const waiting: (() => void)[] = [];
  port1.onmessage = () => waiting.shift()?.();
  return () =>
    new Promise((done) => {
      waiting.push(done);
      post(null);
    });
}
