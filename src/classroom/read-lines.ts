import type { FileHandle } from 'node:fs/promises';

/** A line of a file, and where it lies with its end, in bytes. */
interface Line {
  text: string;
  at: number;
  length: number;
}

const newline = 10;

/** Reads the lines of a file that are whole, one by one; a last one without its end was cut off. */
export async function* readLines(file: FileHandle): AsyncGenerator<Line> {
  let rest: Buffer = Buffer.alloc(0);
  let at = 0;
  for await (const chunk of file.createReadStream({ start: 0, autoClose: false })) {
    rest = Buffer.concat([rest, chunk as Buffer]);
    let from = 0;
    for (let to = rest.indexOf(newline); to >= 0; to = rest.indexOf(newline, from)) {
      yield { text: rest.toString('utf8', from, to), at: at + from, length: to + 1 - from };
      from = to + 1;
    }
    at += from;
    rest = rest.subarray(from);
  }
}
