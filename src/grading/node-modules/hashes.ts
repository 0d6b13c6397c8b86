/** The hashes and HMACs of `node:crypto`, computed by `@noble/hashes`. */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, ripemd160, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { sha3_256, sha3_512 } from '@noble/hashes/sha3.js';
import { buffer } from './buffer.ts';
import { withCode } from './errors.ts';

const { Buffer } = buffer;
const algorithms = {
  md5,
  ripemd160,
  sha1,
  sha224,
  sha256,
  sha384,
  sha512,
  'sha3-256': sha3_256,
  'sha3-512': sha3_512,
};
type AlgorithmName = keyof typeof algorithms;

export const getHashes = (): string[] => Object.keys(algorithms);

function algorithmOf(name: string): (typeof algorithms)[AlgorithmName] {
  const key = name.toLowerCase().replace(/^sha-/, 'sha');
  if (Object.hasOwn(algorithms, key)) return algorithms[key as AlgorithmName];
  throw new Error(`The hash \`${name}\` is not supported here: use one of ${getHashes().join(', ')}.`);
}

/** The bytes of a buffer or of a view of one, without copying them. */
export function viewOf(data: unknown): Uint8Array {
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  const message = `Expected a Buffer or a typed array, but received a value of type ${typeof data}.`;
  throw withCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}

function bytesOf(data: unknown, encoding?: string): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (data instanceof Uint8Array) return data;
  if (ArrayBuffer.isView(data)) return viewOf(data);
  const message = `Expected a string, a Buffer or a typed array, but received a value of type ${typeof data}.`;
  throw withCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}

interface HashState {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): HashState;
}

/** A hash or an HMAC that is being computed. */
export class Hash {
  #state: HashState | undefined;

  constructor(state: HashState) {
    this.#state = state;
  }

  #unfinished(): HashState {
    if (!this.#state) throw withCode('ERR_CRYPTO_HASH_FINALIZED', new Error('Digest already called'));
    return this.#state;
  }

  update(data: unknown, encoding?: string): this {
    this.#unfinished().update(bytesOf(data, encoding));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#unfinished().clone());
  }

  digest(encoding = 'buffer'): Uint8Array | string {
    const bytes = this.#unfinished().digest();
    this.#state = undefined;
    // Copying with `Buffer.from` would take longer than hashing a short key.
    const digest = Object.setPrototypeOf(bytes, Buffer.prototype) as InstanceType<typeof Buffer>;
    return Buffer.isEncoding(encoding) ? digest.toString(encoding) : digest;
  }
}

export const createHash = (name: string): Hash => new Hash(algorithmOf(name).create());

export function createHmac(name: string, key: unknown): Hash {
  const bytes = key instanceof ArrayBuffer ? viewOf(key) : bytesOf(key);
  return new Hash(hmac.create(algorithmOf(name), bytes));
}

export const hash = (name: string, data: unknown, encoding = 'hex'): Uint8Array | string =>
  createHash(name).update(data).digest(encoding);
