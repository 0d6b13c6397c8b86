import { expect, test } from 'vitest';
import { deferred, settle } from '../../kit/promises.ts';
import type { SceneResult } from '../../grading/core/scene.ts';
import { createAsker } from './asker.ts';

function open() {
  const asked: number[] = [];
  const answers: string[] = [];
  let pending = deferred<SceneResult<string>>();
  const asker = createAsker<number, string>(
    (input) => {
      asked.push(input);
      pending = deferred();
      return pending.promise;
    },
    (answer, isLast) =>
      answers.push(`${'trace' in answer ? answer.trace : 'failure'}${isLast ? '' : ' (more to come)'}`),
  );
  return { asker, asked, answers, answer: (trace: string) => (pending.resolve({ trace }), settle()) };
}

test('sends only the latest of the inputs that arrive during a request', async () => {
  const { asker, asked, answers, answer } = open();
  asker.ask(1);
  asker.ask(2);
  asker.ask(3);
  await answer('one');
  await answer('three');
  expect(asked).toEqual([1, 3]);
  expect(answers).toEqual(['one (more to come)', 'three']);
});

test('delivers no response after it is stopped', async () => {
  const { asker, asked, answers, answer } = open();
  asker.ask(1);
  asker.ask(2);
  asker.stop();
  await answer('one');
  expect(asked).toEqual([1]);
  expect(answers).toEqual([]);
});
