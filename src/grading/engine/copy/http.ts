import type { Observation } from './assertions.ts';
import { currentRecording } from './current-recording.ts';
import type { RecordedResponse } from './recording.ts';

/** Tests also check that these headers are present, so their absence is recorded too. */
const usualHeaders = ['location', 'cache-control', 'retry-after', 'allow'];

/** A `Request` class whose instances remember the code that creates them. */
export function recordingRequest(): typeof Request {
  return new Proxy(Request, {
    construct(target, args: unknown[], subclass) {
      const request = Reflect.construct(target, args, subclass) as Request;
      const recording = currentRecording();
      const list = recording.argumentsOf(args);
      if (list !== undefined) recording.refs.set(request, `new Request(${list})`);
      return request;
    },
  });
}

/** A response as data. Its body is added once it has been read from a clone, and only if it is JSON. */
export function recordResponse(response: Response): RecordedResponse {
  const names = new Set([...usualHeaders, ...response.headers.keys()]);
  const headers = [...names].map((name) => [name, response.headers.get(name)] as const);
  const recorded: RecordedResponse = { status: response.status, headers };
  const readBody = async (): Promise<void> => {
    recorded.body = await response.clone().json();
  };
  readBody().catch(() => undefined);
  return recorded;
}

/** The status, body and headers of the response that `expression` yields. */
export function httpObservations(
  { status, headers, body }: RecordedResponse,
  expression: string,
  script: Observation['script'],
): Observation[] {
  const observe = (code: string, value: unknown): Observation => ({
    code,
    value,
    script: (ending) => script(`const response = ${expression};\n${ending}`),
  });
  return [
    observe('response.status', status),
    ...(body === undefined ? [] : [observe('await response.json()', body)]),
    ...headers.map(([name, value]) => observe(`response.headers.get('${name}')`, value)),
  ];
}
