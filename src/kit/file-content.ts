import type { StaleTear, Tear } from './tears.ts';

/** The bytes of a file, in the chunks in which they were appended. The first `synced` bytes are durable. */
export class FileContent {
  #chunks: Uint8Array[] = [];
  length = 0;
  synced = 0;
  /** For each offset, the byte that a truncation last removed from it. */
  stale: Uint8Array = new Uint8Array();

  read(): Uint8Array {
    const all = new Uint8Array(this.length);
    let at = 0;
    for (const chunk of this.#chunks) {
      all.set(chunk, at);
      at += chunk.length;
    }
    return all;
  }

  append(bytes: Uint8Array): void {
    this.#chunks.push(bytes);
    this.length += bytes.length;
  }

  truncate(length: number): void {
    const all = this.read();
    this.stale = this.#staleBytes(0, Math.max(this.stale.length, all.length));
    this.stale.set(all.subarray(length), length);
    this.#chunks = [all.subarray(0, length)];
    this.length = length;
    this.synced = Math.min(this.synced, length);
  }

  afterPowerLoss(tear: Tear | StaleTear): FileImage {
    const all = this.read();
    const unsynced = all.subarray(this.synced);
    const tail =
      typeof tear === 'function'
        ? tear(unsynced)
        : tear.mix(unsynced, this.#staleBytes(this.synced, this.length));
    const bytes = new Uint8Array(this.synced + tail.length);
    bytes.set(all.subarray(0, this.synced));
    bytes.set(tail, this.synced);
    return { bytes, stale: this.stale };
  }

  #staleBytes(from: number, to: number): Uint8Array {
    const bytes = new Uint8Array(to - from);
    bytes.set(this.stale.subarray(from, to));
    return bytes;
  }
}

/** The state of a file after a power loss. */
export interface FileImage {
  readonly bytes: Uint8Array;
  readonly stale: Uint8Array;
}
