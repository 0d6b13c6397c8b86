import { it } from 'vitest';
import { story } from 'lockstep/kit';
import { commit, compact, expectAllOrNothing, join, retain, send } from './everywhere';

it(
  'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact',
  story(
    'To replace a file, one has to write the new one first. In between there is a moment with two, or with none.',
    (s) =>
      expectAllOrNothing(s, { partitions: 2, tombstoneMs: 30 }, [
        send(1, 'a', 'one'),
        send(2, 'b', 'two'),
        send(3, 'a', 'three'),
        join('m'),
        commit('m', 0),
        compact,
        send(4, 'b', null),
        compact,
        send(5, 'a', 'five'),
        retain(1_000_030),
        commit('m', 1),
        compact,
        send(6, 'c', 'six'),
        compact,
      ]),
  ),
);
