import { expect, test } from 'vitest';
import { fragmentOf, invalidParamsIn, stateIn, statesIn } from './fragment.ts';
import { choiceKnob, decades, evenly, nearest, numberKnob, wholeKnob } from './knobs.ts';

const knobs = {
  rate: numberKnob(50, evenly(1, 120, 1)),
  workers: wholeKnob(1, 1, 64),
  varies: choiceKnob('both', ['both', 'nothing']),
};
const start = { rate: 50, workers: 1, varies: 'both' } as const;

test('a state round-trips through a link that also has other widgets’ states', () => {
  const state = { rate: 99.5, workers: 4, varies: 'nothing' } as const;
  const fragment = fragmentOf('queue', knobs, state);
  expect(fragment).toBe('#w-queue=rate=99.5,workers=4,varies=nothing');
  expect(stateIn(`${fragment}&w-other=rate=7`, 'queue', knobs, start)).toEqual(state);
});

test('missing and invalid parameters keep their initial values', () => {
  const read = (text: string) => stateIn(`#w-queue=${text}`, 'queue', knobs, start);
  expect(read('rate=95')).toEqual({ ...start, rate: 95 });
  for (const wrong of [
    'rate=121',
    'rate=-1',
    'rate=',
    'rate=1e2',
    'workers=1.5',
    'varies=toString',
    '',
    '=',
    'x',
  ])
    expect(read(wrong), wrong).toEqual(start);
  expect(read('rate%3D95')).toEqual({ ...start, rate: 95 });
});

test('invalid parameters are reported, and missing ones are not', () => {
  const invalid = (text: string) => invalidParamsIn(`#w-queue=${text}&w-other=x=1`, 'queue', knobs);
  expect(invalid('rate=95')).toEqual([]);
  expect(invalid('rate=121,workers=2,toString=1,varies')).toEqual(['rate=121', 'toString=1', 'varies']);
});

test('an unrelated fragment yields no state', () => {
  for (const other of ['', '#', '#what-it-costs', '#w-queue', '#w-queues=rate=2', '#w-%=rate=2'])
    expect(stateIn(other, 'queue', knobs, start), other).toBe(undefined);
  expect([...statesIn('#w-a=x=1&w-b=y=2')]).toEqual([
    ['a', 'x=1'],
    ['b', 'y=2'],
  ]);
});

test('steps have no floating-point error, and a slider snaps to the nearest', () => {
  expect(evenly(0, 0.5, 0.1)).toEqual([0, 0.1, 0.2, 0.3, 0.4, 0.5]);
  expect(decades(0.5, 200)).toEqual([0.5, 1, 2, 5, 10, 20, 50, 100, 200]);
  expect(nearest([1, 2, 5, 10], 7)).toBe(2);
});
