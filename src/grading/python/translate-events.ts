import type { Failure } from '../../domain/report.ts';
import type { EngineEvent } from '../core/events.ts';
import type { PythonJob } from '../core/runtime.ts';
import { workspaceDir } from './interpreter.ts';
import { createNotation, type Notation } from './notation.ts';

/** Returns the function that puts the engine's events in Python's terms. */
export function createTranslator({ files, declared }: PythonJob): (event: EngineEvent) => EngineEvent {
  const notation = createNotation(files, declared);
  return (event) => translateEvent(event, notation, files);
}

function translateEvent(event: EngineEvent, notation: Notation, files: PythonJob['files']): EngineEvent {
  if (event.type === 'stage-started')
    return { ...event, tests: event.tests.map((test) => ({ ...test, path: test.path.map(notation.prose) })) };
  if (!('failures' in event)) return event;
  return { ...event, failures: event.failures.map((failure) => translate(failure, notation, files)) };
}

function translate(failure: Failure, { code, prose }: Notation, files: PythonJob['files']): Failure {
  const { message, why, story, fullStory, expected, received } = failure;
  const steps = story?.map(prose);
  const file = failure.location?.file.replace(`${workspaceDir}/`, '') ?? '';
  const location = failure.location && Object.hasOwn(files, file) ? { ...failure.location, file } : undefined;
  // A failure in the learner's own tests is in Python already.
  if (!story && location && failure.kind === 'assertion') return failure;
  return {
    ...failure,
    message: prose(message),
    why: why && prose(why),
    story: steps,
    fullStory: fullStory?.map(prose),
    expected: expected && code(expected),
    received: received && code(received),
    location: location ?? lastCalled(steps ?? [], files),
  };
}

/** Where the method that the story called last is defined. */
function lastCalled(story: readonly string[], files: PythonJob['files']): Failure['location'] {
  const method = story.map((step) => /^\s*(?:\w+\.)?(\w+)\(/.exec(step)?.[1]).findLast(Boolean);
  for (const [file, text] of Object.entries(files)) {
    const line = text
      .split('\n')
      .findIndex((each) => each.includes(`def ${method}(`) && !each.endsWith('...'));
    if (line >= 0) return { file, line: line + 1, column: 1, method };
  }
  return undefined;
}
