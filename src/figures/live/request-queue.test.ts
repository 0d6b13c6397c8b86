import { expect, test } from 'vitest';
import { deferred, settle } from '../../kit/promises.ts';
import type { SceneResult } from '../../grading/core/scene.ts';
import { createRequestQueue } from './request-queue.ts';

function setUp() {
  const requests: number[] = [];
  const responses: string[] = [];
  let pending = deferred<SceneResult<string>>();
  const queue = createRequestQueue<number, string>(
    (input) => {
      requests.push(input);
      pending = deferred();
      return pending.promise;
    },
    (response, isLast) =>
      responses.push(`${'trace' in response ? response.trace : 'failure'}${isLast ? '' : ' (more to come)'}`),
  );
  return {
    asker: queue,
    asked: requests,
    answers: responses,
    answer: (trace: string) => {
      pending.resolve({ trace });
      return settle();
    },
  };
}

test('sends only the latest of the inputs that arrive during a request', async () => {
  const { asker: queue, asked: requests, answers: responses, answer: response } = setUp();
  queue.ask(1);
  queue.ask(2);
  queue.ask(3);
  await response('one');
  await response('three');
  expect(requests).toEqual([1, 3]);
  expect(responses).toEqual(['one (more to come)', 'three']);
});

test('delivers no response after it is stopped', async () => {
  const { asker: queue, asked: requests, answers: responses, answer: response } = setUp();
  queue.ask(1);
  queue.ask(2);
  queue.stop();
  await response('one');
  expect(requests).toEqual([1]);
  expect(responses).toEqual([]);
});
