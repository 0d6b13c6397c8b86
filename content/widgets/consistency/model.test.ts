import { expect, test } from 'vitest';
import { modelsAllowing, findViolation, knobs, type State } from './model.ts';

// Checks each history against the formal definitions, by searching for an order of operations that explains
// the reads.
const readResults = ['there', 'missing'] as const;
const histories: State[] = readResults.flatMap((own) =>
  readResults.flatMap((answer) =>
    readResults.flatMap((question) => readResults.map((later) => ({ own, answer, question, later }))),
  ),
);

const operations = (state: State) => [
  { id: 0, client: 'Ana', post: 'q', from: 0, to: 20, write: true, found: true },
  { id: 1, client: 'Ana', post: 'q', from: 30, to: 31, write: false, found: state.own === 'there' },
  { id: 2, client: 'Ben', post: 'q', from: 40, to: 41, write: false, found: true },
  { id: 3, client: 'Ben', post: 'a', from: 60, to: 80, write: true, found: true },
  { id: 4, client: 'Cem', post: 'a', from: 100, to: 101, write: false, found: state.answer === 'there' },
  { id: 5, client: 'Cem', post: 'q', from: 130, to: 131, write: false, found: state.question === 'there' },
  { id: 6, client: 'Cem', post: 'q', from: 9e7, to: 9e7 + 1, write: false, found: state.later === 'there' },
];
type Operation = ReturnType<typeof operations>[number];

/** Whether some total order respects `before` and lets each read see exactly the writes that precede it. */
function hasValidOrder(
  remaining: readonly Operation[],
  before: (a: Operation, b: Operation) => boolean,
  written = '',
): boolean {
  return (
    remaining.length === 0 ||
    remaining.some((next) => {
      if (remaining.some((other) => other !== next && before(other, next))) return false;
      if (!next.write && written.includes(next.post) !== next.found) return false;
      const rest = remaining.filter((one) => one !== next);
      return hasValidOrder(rest, before, next.write ? written + next.post : written);
    })
  );
}

const isLinearizable = (state: State) => hasValidOrder(operations(state), (a, b) => a.to < b.from);

function isCausal(state: State) {
  const all = operations(state);
  const direct = (a: Operation, b: Operation): boolean =>
    (a.client === b.client && a.id < b.id) || (a.write && !b.write && b.found && a.post === b.post);
  const causes = (a: Operation, b: Operation): boolean =>
    direct(a, b) || all.some((middle) => direct(a, middle) && causes(middle, b));
  return ['Ana', 'Ben', 'Cem'].every((reader) =>
    hasValidOrder(
      all.filter(({ client, write }) => write || client === reader),
      causes,
    ),
  );
}

test('each model allows what its definition allows, in all 16 histories', () => {
  for (const state of histories) {
    const converges = state.later === 'there';
    const allowed = [
      isLinearizable(state) && 'linearizable',
      isCausal(state) && converges && 'causal',
      state.own === 'there' && converges && 'read-your-writes',
      converges && 'eventual',
      'weak',
    ].filter((model) => model !== false);
    expect(modelsAllowing(state), JSON.stringify(state)).toEqual(allowed);
  }
});

test('the widget starts with an answer visible before its question, which violates causal consistency', () => {
  const initial: State = { own: 'there', answer: 'there', question: 'missing', later: 'there' };
  expect(Object.entries(knobs).map(([name, knob]) => [name, knob.start])).toEqual(Object.entries(initial));
  expect(modelsAllowing(initial)).toEqual(['read-your-writes', 'eventual', 'weak']);
  expect(findViolation('causal', initial)).toContain('Ben had read the question');
});
