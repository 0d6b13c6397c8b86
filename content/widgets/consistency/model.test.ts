import { expect, test } from 'vitest';
import { allowing, forbidden, knobs, type State } from './model.ts';

// Checks each history against the formal definitions, by searching for an order of operations that explains
// the reads.
const seen = ['there', 'missing'] as const;
const histories: State[] = seen.flatMap((own) =>
  seen.flatMap((answer) =>
    seen.flatMap((question) => seen.map((later) => ({ own, answer, question, later }))),
  ),
);

const operations = (state: State) => [
  { id: 0, by: 'Ana', post: 'q', from: 0, to: 20, write: true, saw: true },
  { id: 1, by: 'Ana', post: 'q', from: 30, to: 31, write: false, saw: state.own === 'there' },
  { id: 2, by: 'Ben', post: 'q', from: 40, to: 41, write: false, saw: true },
  { id: 3, by: 'Ben', post: 'a', from: 60, to: 80, write: true, saw: true },
  { id: 4, by: 'Cem', post: 'a', from: 100, to: 101, write: false, saw: state.answer === 'there' },
  { id: 5, by: 'Cem', post: 'q', from: 130, to: 131, write: false, saw: state.question === 'there' },
  { id: 6, by: 'Cem', post: 'q', from: 9e7, to: 9e7 + 1, write: false, saw: state.later === 'there' },
];
type Operation = ReturnType<typeof operations>[number];

/** Whether some total order respects `before` and lets each read see exactly the writes that precede it. */
function explained(
  left: readonly Operation[],
  before: (a: Operation, b: Operation) => boolean,
  written = '',
): boolean {
  return (
    left.length === 0 ||
    left.some((next) => {
      if (left.some((other) => other !== next && before(other, next))) return false;
      if (!next.write && written.includes(next.post) !== next.saw) return false;
      const rest = left.filter((one) => one !== next);
      return explained(rest, before, next.write ? written + next.post : written);
    })
  );
}

const isLinearizable = (state: State) => explained(operations(state), (a, b) => a.to < b.from);

function isCausal(state: State) {
  const all = operations(state);
  const direct = (a: Operation, b: Operation): boolean =>
    (a.by === b.by && a.id < b.id) || (a.write && !b.write && b.saw && a.post === b.post);
  const causes = (a: Operation, b: Operation): boolean =>
    direct(a, b) || all.some((middle) => direct(a, middle) && causes(middle, b));
  return ['Ana', 'Ben', 'Cem'].every((reader) =>
    explained(
      all.filter(({ by, write }) => write || by === reader),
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
    expect(allowing(state), JSON.stringify(state)).toEqual(allowed);
  }
});

test('the widget starts with an answer visible before its question, which violates causal consistency', () => {
  const start: State = { own: 'there', answer: 'there', question: 'missing', later: 'there' };
  expect(Object.entries(knobs).map(([name, knob]) => [name, knob.start])).toEqual(Object.entries(start));
  expect(allowing(start)).toEqual(['read-your-writes', 'eventual', 'weak']);
  expect(forbidden('causal', start)).toContain('Ben had read the question');
});
