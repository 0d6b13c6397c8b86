// Makes descriptors 1 and 2 unusable, and the two streams asynchronous: what is queued when the process exits, or
// enters an endless loop, never arrives.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import process from 'node:process';
import { Writable } from 'node:stream';
import { setTimeout } from 'node:timers';

const { writeSync } = fs;
/** @type {(descriptor: number, ...rest: unknown[]) => number} */
fs.writeSync = (descriptor, ...rest) => {
  if (descriptor > 2) return Reflect.apply(writeSync, fs, [descriptor, ...rest]);
  throw Object.assign(new Error('EBADF: bad file descriptor, write'), { code: 'EBADF' });
};
syncBuiltinESMExports();

for (const name of /** @type {const} */ (['stdout', 'stderr'])) {
  const real = process[name];
  /** @type {Writable['_write']} */
  const write = (chunk, _encoding, done) => void setTimeout(() => real.write(chunk, done), 1);
  Object.defineProperty(process, name, { value: new Writable({ write }) });
}
