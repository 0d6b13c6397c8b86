import type { Files } from '../../../domain/files.ts';

/** Numbers of so many bytes each, the lowest byte first, as the format has them. */
function bytes(...fields: readonly (readonly [value: number, size: number])[]): Uint8Array {
  return Uint8Array.from(
    fields.flatMap(([value, size]) =>
      Array.from({ length: size }, (_, index) => (value / 2 ** (8 * index)) & 0xff),
    ),
  );
}

const table = Uint32Array.from({ length: 256 }, (_, index) => {
  let value = index;
  for (let bit = 0; bit < 8; bit += 1) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
  return value;
});

/** The checksum CRC-32 that zip files carry. */
const crc32 = (data: Uint8Array): number =>
  ~data.reduce((crc, byte) => (table[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8), -1) >>> 0;

/** Date and time as MS-DOS had them: two seconds are the smallest step. */
const dosTime = (at: Date): [time: number, date: number] => [
  (at.getHours() << 11) | (at.getMinutes() << 5) | (at.getSeconds() >> 1),
  ((at.getFullYear() - 1980) << 9) | ((at.getMonth() + 1) << 5) | at.getDate(),
];

/** The files below a folder. */
export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

const namesAreUtf8 = 0x0800;

/** A zip of text files, uncompressed: https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT */
export function zip(files: Files, now: Date): Blob {
  const encoder = new TextEncoder();
  const [time, date] = dosTime(now);
  const content: Uint8Array[] = [];
  const list: Uint8Array[] = [];
  const lengthOf = (parts: readonly Uint8Array[]): number =>
    parts.reduce((sum, { length }) => sum + length, 0);
  for (const [path, text] of Object.entries(files)) {
    const [name, data] = [encoder.encode(path), encoder.encode(text)];
    const start = lengthOf(content);
    const about = bytes(
      [20, 2], // the version that is needed to read it
      [namesAreUtf8, 2],
      [0, 2], // stored as it is
      [time, 2],
      [date, 2],
      [crc32(data), 4],
      [data.length, 4],
      [data.length, 4],
      [name.length, 2],
      [0, 2],
    );
    content.push(bytes([0x04034b50, 4]), about, name, data);
    // No comment, the first disk, no attributes.
    list.push(
      bytes([0x02014b50, 4], [20, 2]),
      about,
      bytes([0, 2], [0, 2], [0, 2], [0, 4], [start, 4]),
      name,
    );
  }
  const count = Object.keys(files).length;
  const end = bytes(
    [0x06054b50, 4],
    [0, 4],
    [count, 2],
    [count, 2],
    [lengthOf(list), 4],
    [lengthOf(content), 4],
    [0, 2],
  );
  return new Blob([...content, ...list, end] as BlobPart[], { type: 'application/zip' });
}
