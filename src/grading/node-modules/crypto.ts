/** `node:crypto`: hashes, HMACs and random values. */
import { buffer } from './buffer.ts';
import { refuseMembers, withCode } from './errors.ts';
import { createHash, createHmac, getHashes, Hash, hash, viewOf } from './hashes.ts';

/** The engine's copy of the global `crypto`. */
declare const __webCrypto: Crypto;

const { Buffer } = buffer;
type Callback<T> = (error: null, result: T) => void;

/** `getRandomValues` fills at most this many bytes in one call. */
const maxChunk = 65_536;
/** As in Node, `randomInt` draws 48 bits. */
const drawRange = 2 ** 48;

const outOfRange = (message: string): Error => withCode('ERR_OUT_OF_RANGE', new RangeError(message));

function randomFillSync<T extends object>(target: T, offset = 0, size?: number): T {
  const all = viewOf(target);
  const { BYTES_PER_ELEMENT: unit = 1 } = target as Partial<Uint8Array>;
  const start = offset * unit;
  const end = size === undefined ? all.length : start + size * unit;
  if (!(start >= 0 && start <= end && end <= all.length))
    throw outOfRange('The offset and the size must be within the buffer.');
  for (let at = start; at < end; at += maxChunk) {
    const chunk = all.subarray(at, Math.min(at + maxChunk, end));
    __webCrypto.getRandomValues(chunk as Uint8Array<ArrayBuffer>);
  }
  return target;
}

/** Returns the result, or passes it to the callback later if there is one. */
function deliver<T>(result: T, callback: Callback<T> | undefined): T | undefined {
  if (!callback) return result;
  void Promise.resolve().then(() => callback(null, result));
  return undefined;
}

const randomBytes = (size: number, callback?: Callback<Uint8Array>): Uint8Array | undefined =>
  deliver(randomFillSync(Buffer.alloc(size)), callback);

function randomInt(...args: (number | Callback<number>)[]): number | undefined {
  const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback<number>) : undefined;
  const [min, max] = (args[1] === undefined ? [0, args[0]] : args) as [number, number];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max))
    throw withCode('ERR_INVALID_ARG_TYPE', new TypeError('`min` and `max` must be safe integers.'));
  const range = max - min;
  if (range <= 0 || range >= drawRange) throw outOfRange('`max - min` must be above 0 and below 2 ** 48.');
  // Draws from this limit on would make small results more likely.
  const limit = drawRange - (drawRange % range);
  let draw = limit;
  while (draw >= limit) draw = randomFillSync(Buffer.alloc(6)).readUIntBE(0, 6);
  return deliver(min + (draw % range), callback);
}

/** A version 4 UUID. A browser has its own function only in a secure context. */
function randomUUID(): string {
  const bytes = randomFillSync(Buffer.alloc(16));
  bytes[6] = (bytes.readUInt8(6) & 0x0f) | 0x40;
  bytes[8] = (bytes.readUInt8(8) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function timingSafeEqual(one: unknown, other: unknown): boolean {
  const left = viewOf(one);
  const right = viewOf(other);
  if (left.length !== right.length) {
    const error = new RangeError('Input buffers must have the same byte length');
    throw withCode('ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH', error);
  }
  return left.reduce((difference, byte, index) => difference | (byte ^ (right[index] ?? 0)), 0) === 0;
}

export const crypto = {
  Hash,
  Hmac: Hash,
  createHash,
  createHmac,
  getHashes,
  hash,
  randomBytes,
  randomFillSync,
  randomInt,
  randomUUID,
  timingSafeEqual,
  getRandomValues: __webCrypto.getRandomValues,
  webcrypto: __webCrypto,
  subtle: __webCrypto.subtle,
};

refuseMembers(crypto, 'crypto', 'randomFill randomUUIDv7', 'use `randomBytes` or `randomUUID`');
refuseMembers(
  crypto,
  'crypto',
  `argon2 argon2Sync checkPrime checkPrimeSync constants createCipheriv createDecipheriv createDiffieHellman
   createDiffieHellmanGroup createECDH createPrivateKey createPublicKey createSecretKey createSign createVerify
   decapsulate diffieHellman encapsulate generateKey generateKeyPair generateKeyPairSync generateKeySync generatePrime
   generatePrimeSync getCipherInfo getCiphers getCurves getDiffieHellman getFips hkdf hkdfSync pbkdf2 pbkdf2Sync
   privateDecrypt privateEncrypt publicDecrypt publicEncrypt scrypt scryptSync secureHeapUsed setEngine setFips sign
   verify Certificate Cipheriv Decipheriv DiffieHellman DiffieHellmanGroup ECDH KeyObject Sign Verify X509Certificate
   createMac getMacs parsePKCS12`,
  'the module has hashes, HMACs and random values. For keys, ciphers and signatures, use `crypto.subtle`',
);
