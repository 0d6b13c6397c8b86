import { evaluateModule, type ModuleEnvironment } from '../modules.ts';
import { currentRecording, recorded } from './current-recording.ts';
import { imported, type TestRecording } from './recording.ts';

/** The code that creates the workspace's fake for an option: `memoryStore()` or `new MemoryStore()` for `store`. */
function fakeCode(environment: ModuleEnvironment, option: string): string | undefined {
  const wanted = `memory${option}`.toLowerCase();
  for (const [path, source] of Object.entries(environment.modules)) {
    if (!source.toLowerCase().includes(wanted)) continue;
    const exports = evaluateModule({ ...environment, forSuite: environment.forCode }, path, source);
    const name = Object.keys(exports).find((key) => key.toLowerCase() === wanted);
    if (name !== undefined)
      return `${name.startsWith('M') ? 'new ' : ''}${imported(name, `./${path.replace(/\.[jt]s$/, '')}`)}()`;
  }
  return undefined;
}

/**
 * The placeholder for the fake that replaces a suite's own object in this option, if the workspace has one.
 * A table of the object's results would not do, because the solution makes other calls than the learner's code.
 * A test has one fake per option, as servers share one store.
 */
export function fakeFor(option: string): string | undefined {
  const recording = currentRecording();
  if (!recording.fakes.has(option)) {
    const code = recorded.environment && fakeCode(recorded.environment, option);
    recording.fakes.set(option, code && recording.addStep(option, code).ref);
  }
  return recording.fakes.get(option);
}

/** Whether the test has a fake and made a call reject. The fake would not, so the steps would be different. */
export const hasInjectedFault = ({ fakes, callbacks }: TestRecording): boolean =>
  [...fakes.values()].some((ref) => ref !== undefined) &&
  callbacks.some(({ calls }) => calls.some(({ result }) => result?.startsWith('Promise.reject(')));
