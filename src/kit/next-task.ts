/**
 * Returns a function that waits for the event loop’s next task, without a timer. All its waits share one channel: to open one
 * costs more than most tests do. It goes on working if `MessagePort` is changed later.
 */
export function taskWaiter(): () => Promise<void> {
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
