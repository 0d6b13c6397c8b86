/** Four bytes of checksum, four of length, then the entry as JSON. */
const HEADER = 8;

/** Encodes an entry with a length and a checksum, so that a torn write can be detected. */
export const frame = (entry: unknown): Uint8Array => {
  const text = new TextEncoder().encode(JSON.stringify(entry));
  const bytes = new Uint8Array(HEADER + text.length);
  const view = new DataView(bytes.buffer);
  bytes.set(text, HEADER);
  view.setUint32(4, text.length);
  view.setUint32(0, crc32(bytes.subarray(4))); // The checksum covers the length, so zeros are not a valid frame.
  return bytes;
};

/** The entries before the first torn frame. */
export const readFrames = (bytes: Uint8Array): unknown[] => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const entries: unknown[] = [];
  let at = 0;
  while (at + HEADER <= bytes.length) {
    const end = at + HEADER + view.getUint32(at + 4);
    if (end > bytes.length || view.getUint32(at) !== crc32(bytes.subarray(at + 4, end))) break;
    entries.push(JSON.parse(new TextDecoder().decode(bytes.subarray(at + HEADER, end))));
    at = end;
  }
  return entries;
};

/** The CRC of each byte value. 0xedb88320 is the CRC-32 polynomial, with its bits reversed. */
const table = Uint32Array.from({ length: 256 }, (_, byte) => {
  for (let bit = 0; bit < 8; bit++) byte = (byte >>> 1) ^ (byte & 1 ? 0xedb88320 : 0);
  return byte;
});

/** CRC-32, as in ZIP and PNG files. It detects any single changed byte and almost all other damage. */
const crc32 = (bytes: Uint8Array): number => {
  let crc = -1;
  for (const byte of bytes) crc = (crc >>> 8) ^ (table[(crc ^ byte) & 0xff] as number);
  return ~crc >>> 0;
};
