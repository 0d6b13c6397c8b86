import type { HandlerStory, StoryStep } from '../../../model/handler-findings.ts';

const byClient = (request: string): StoryStep => ({ atMs: 0, request });

function call(request: string, handler: string, component = 'db'): StoryStep {
  return { atMs: 0, request, handler, component };
}

/** The client sends it, the handler reads and updates the seat, and the client receives the response. */
function hold(request: string): StoryStep[] {
  return [byClient(request), call(request, 'hold'), call(request, 'hold'), byClient(request)];
}

/** Who takes each step when a recovery job releases a seat a second time, after another order has taken it. */
export const releasedTwice: HandlerStory = {
  title: 'Order o3 holds seat 4, which order o2 has held for only 1.2 s.',
  requests: [
    { label: 'A', name: 'hold', isJob: false },
    { label: 'B', name: 'checkout', isJob: false },
    { label: 'C', name: 'hold', isJob: false },
    { label: 'D', name: 'queue', isJob: true },
    { label: 'E', name: 'hold', isJob: false },
  ],
  steps: [
    ...hold('A'),
    byClient('B'),
    call('B', 'checkout'),
    call('B', 'checkout', 'payments'),
    call('B', 'checkout'),
    { ...call('B', 'checkout', 'api'), note: 'crashes, and no retry arrives', isFault: true },
    byClient('B'),
    ...hold('C'),
    { atMs: 0, request: '', component: 'cache', note: 'restarts without its entries', isFault: true },
    call('D', 'queue'),
    { ...call('D', 'queue'), line: 12 },
    call('D', 'queue'),
    ...hold('E'),
  ],
  decisive: 16,
};
