/** Loads Node's modules and a kata's packages from a job's scripts, so that learner code cannot change the suite's. */
import { print } from 'lockstep/kit';
import type { JobScripts } from '../../core/runtime.ts';
import { nodeModuleOf, type NodeModuleName } from '../../node-modules/names.ts';
import { freezeLibrary } from '../harden.ts';
import type { EngineHost } from '../host.ts';
import { libraryRecord, type ModuleRecord } from '../module-record.ts';
import { globalKeys, privateGlobal } from './private-global.ts';

/** The libraries as either the suite or the learner's code sees them. */
export interface LibrarySet {
  /** Loads a library on first use. Returns `undefined` if there is none of that name. */
  load(specifier: string): ModuleRecord | undefined;
  packageNames(): string[];
}

export interface Libraries {
  forSuite: LibrarySet;
  forCode: LibrarySet;
  /** The class `Buffer`, if there is a script with Node's modules. */
  loadBuffer(): unknown;
}

/** What a script exports: for each specifier, a function that loads it. */
type Loaders = Readonly<Record<string, () => unknown>>;
type Compile = EngineHost['compile'];

/** What `assert` compares and prints with. Learner code can replace the global `Date`, so it is captured here. */
const assertScope = { Date, __print: print };

let webCrypto: object | undefined;

/** A copy of an object's methods, on which later changes to the object have no effect. */
function boundMethods(source: object | undefined): object {
  const copy: Record<string, unknown> = {};
  for (const name in source) {
    const value: unknown = Reflect.get(source, name);
    if (typeof value === 'function') copy[name] = value.bind(source);
  }
  return copy;
}

/** Learner code could patch the global `crypto`, and so choose a suite's random inputs. Node loads it on first use. */
function captureWebCrypto(): object {
  const { crypto } = globalThis as { crypto?: Crypto };
  return { ...boundMethods(crypto), subtle: boundMethods(crypto?.subtle) };
}

/** Creates the libraries of one stage. Call it before any of that stage's learner code runs. */
export function createLibraries(
  scripts: JobScripts | undefined,
  compile: Compile,
  requireFromNode?: (name: NodeModuleName) => unknown,
): Libraries {
  const { node, packages } = scripts ?? {};
  if (node !== undefined) webCrypto ??= captureWebCrypto();
  const nodeScope = { ...assertScope, __webCrypto: webCrypto };
  const keys = (node ?? packages) === undefined ? new Set<PropertyKey>() : globalKeys();

  const evaluate = (script: string, name: string, scope: Record<string, unknown>): Loaders => {
    const module = { exports: {} };
    const globals = { module, exports: module.exports, ...scope };
    // The inner function lets a script declare these names again.
    const code = `'use strict';((globalThis,global=globalThis,self=globalThis)=>(()=>{${script}\n})())(__hide(globalThis))`;
    const body = compile(code, `node_modules/${name}.js`, [...Object.keys(globals), '__hide']);
    body(...Object.values(globals), (visible: object) => privateGlobal(visible, keys));
    return module.exports;
  };

  let shared: Loaders | undefined;
  const loadNodeModule = (name: NodeModuleName): unknown => {
    if (requireFromNode) return requireFromNode(name);
    if (node === undefined)
      throw new Error(`To import \`node:${name}\`, write its name as a string literal.`);
    // Ordinary code assigns to an emitter's methods, which a frozen prototype would forbid. So each side gets a copy.
    if (name === 'events') return evaluate(node, 'node', nodeScope)[name]?.();
    shared ??= evaluate(node, 'node', nodeScope);
    // Hashes return buffers, which lead to their class.
    if (name === 'crypto') loadNodeModule('buffer');
    return freezeLibrary(shared[name]?.());
  };

  const createSet = (): LibrarySet => {
    const records = new Map<string, ModuleRecord>();
    let loaders: Loaders | undefined;
    const require = (specifier: string): unknown => {
      if (nodeModuleOf(specifier)) return load(specifier)?.commonJs?.exports;
      throw new Error(`A package imports \`${specifier}\`, which is not available here.`);
    };
    const packageLoaders = (): Loaders =>
      (loaders ??= packages === undefined ? {} : evaluate(packages, 'packages', { require }));
    const load = (specifier: string): ModuleRecord | undefined => {
      const nodeName = nodeModuleOf(specifier);
      if (!nodeName && !Object.hasOwn(packageLoaders(), specifier)) return undefined;
      const name = nodeName ? `node:${nodeName}` : specifier;
      if (!records.has(name)) {
        const exports = nodeName ? loadNodeModule(nodeName) : packageLoaders()[name]?.();
        records.set(name, libraryRecord(name, exports));
      }
      return records.get(name);
    };
    return { load, packageNames: () => Object.keys(packageLoaders()) };
  };

  const loadBuffer = (): unknown => node && (loadNodeModule('buffer') as { Buffer: unknown }).Buffer;
  return { forSuite: createSet(), forCode: createSet(), loadBuffer };
}
