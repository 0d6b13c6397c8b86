import type * as Vitest from 'vitest';
import type { ModuleEnvironment } from '../modules.ts';
import { recordExpect } from './assertions.ts';
import { recorded } from './current-recording.ts';
import { recordingRequest } from './http.ts';
import { recordModule } from './membrane.ts';
import { vitestSyntax } from './vitest-syntax.ts';

const recordedGlobals = 'lockstep/recorded-globals';

/** Shadows the globals that must be recorded. They cannot be replaced: a Worker freezes them before its job arrives. */
export const withRecordedGlobals = (suite: string): string =>
  `const { Request } = require('${recordedGlobals}'); { ${suite}\n}`;

/** An environment in which a suite's calls and assertions are recorded. */
export function recordingEnvironment(
  environment: ModuleEnvironment,
  syntax = vitestSyntax,
): ModuleEnvironment {
  const vitest = environment.forSuite['vitest'] as typeof Vitest;
  const kit = environment.forSuite['lockstep/kit'] ?? {};
  recorded.environment = environment;
  recorded.syntax = syntax;
  return {
    ...environment,
    forSuite: {
      ...environment.forSuite,
      [recordedGlobals]: { Request: recordingRequest() },
      vitest: { ...vitest, expect: recordExpect(vitest.expect) },
      'lockstep/kit': recordModule('lockstep/kit', kit, (name) => syntax.devices.has(name)),
    },
    wrapImports: (specifier, { bindings, namespace, commonJs }) => {
      const record = (exports: object) =>
        recordModule(specifier, exports, () => true) as Record<string, unknown>;
      const recordedNamespace = record(namespace);
      return {
        bindings: record(bindings),
        commonJs: commonJs && { exports: record({ default: commonJs.exports })['default'] },
        // Only reads are recorded, so that a suite can still list the exports.
        namespace: new Proxy(namespace, { get: (_, name): unknown => Reflect.get(recordedNamespace, name) }),
      };
    },
  };
}
