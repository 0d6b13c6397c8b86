/** `node:buffer`: the `buffer` package, to which `patches.ts` adds base64url. */
import * as original from 'buffer/index.js';
import { refuseMembers } from './errors.ts';

const { Buffer, kMaxLength } = original as typeof original & { kMaxLength: number };
const { prototype } = Buffer;

// The bundler renames it.
Object.defineProperty(Buffer, 'name', { value: 'Buffer' });

// Node also has these names with `Uint`.
Object.assign(prototype, {
  readBigUint64BE: prototype.readBigUInt64BE,
  readBigUint64LE: prototype.readBigUInt64LE,
  writeBigUint64BE: prototype.writeBigUInt64BE,
  writeBigUint64LE: prototype.writeBigUInt64LE,
});

// The package does this first, and could then not assign `toString` or `from`, which are frozen on typed arrays.
Object.setPrototypeOf(prototype, Uint8Array.prototype);
Object.setPrototypeOf(Buffer, Uint8Array);

export const buffer = { Buffer, kMaxLength };

refuseMembers(buffer, 'buffer', 'Blob File atob btoa', 'use the global of that name');
refuseMembers(buffer, 'buffer', 'isAscii isLatin1 isUtf8 transcode', 'use `TextDecoder`');
refuseMembers(
  buffer,
  'buffer',
  'SlowBuffer constants kStringMaxLength INSPECT_MAX_BYTES resolveObjectURL',
  'use only `Buffer` and `kMaxLength`',
);
refuseMembers(Buffer, 'buffer', 'copyBytesFrom', 'use `Buffer.from`');
