import { expect } from 'vitest';
import { alone, cut } from './faults';
import { remove, type Lab } from './lab';

interface History {
  /** Starts from 'pen', which n1 wrote and all owners have. */
  readonly write: (lab: Lab) => void;
  /** What is left afterwards. */
  readonly values: readonly string[];
}

/** Writes after which a replica needs more than the values: it must also learn what they replaced. */
export const histories: readonly History[] = [
  { write: (lab) => lab.put('n2', 'book', lab.get('n2')), values: ['book'] },
  { write: (lab) => lab.put('n1', 'pen', lab.get('n1')), values: ['pen'] },
  { write: (lab) => lab.put('n2', 'pen', lab.get('n2')), values: ['pen'] },
  {
    write: (lab) => {
      lab.put('n2', 'book', lab.get('n2'));
      lab.delete('n2', lab.get('n2'));
      lab.put('n1', 'lamp');
    },
    values: ['lamp'],
  },
  {
    write: (lab) => {
      const pen = lab.get('n2');
      lab.put('n2', 'book');
      lab.delete('n2', pen);
    },
    values: ['book'],
  },
];

/**
 * n3 misses the writes of `history`, and `catchUp` lets it recover them. It must then know as much as the other
 * owners, on its disk: cut off and restarted, it keeps the values that replaced the first put.
 */
export function expectCatchUp(lab: Lab, { write, values }: History, catchUp: () => void): void {
  const others = lab.nodes.filter((node) => node !== 'n3');
  lab.put('n1', 'pen');
  const first = lab.get('n1');
  lab.during(cut(others, ['n3']), () => write(lab), 250);
  catchUp();
  lab.expectEverywhere(values);
  lab.begin(alone('n3'));
  lab.restart('n3');
  expect(lab.stored('n3'), 'the values of n3 after a restart').toEqual(values);
  lab.ask('n3', remove(first));
  lab.wait(10);
  expect(lab.stored('n3'), 'the values of n3 after a late delete of the first put').toEqual(values);
}
