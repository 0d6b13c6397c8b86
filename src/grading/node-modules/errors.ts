/**
 * Makes each of `names`, which Node has and this version of the module lacks, throw when it is read. The error says
 * what to use instead.
 */
export function refuseMembers(exports: object, module: string, names: string, advice: string): void {
  for (const name of names.split(/\s+/)) {
    const get = (): never => {
      throw new Error(`\`${name}\` of \`node:${module}\` is not supported here: ${advice}.`);
    };
    Object.defineProperty(exports, name, { get, enumerable: false });
  }
}

/** Gives an error the `code` that it has in Node. */
export const withCode = (code: string, error: Error): Error => Object.assign(error, { code });

/** The error with which Node rejects an operation whose signal was aborted. */
export function abortError(signal: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: signal.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}
