/** A design of the reader's own, as little as it takes to say it: what is not there is as usual. */
export interface Sheet {
  title: string;
  parts: Record<string, Record<string, unknown>>;
  objective?: Record<string, unknown> | undefined;
  /** What may go wrong, as `design.ts` says. */
  incidents?: readonly unknown[] | undefined;
}

/** The design as letters that an address can hold. */
export function tellSheet(sheet: Sheet): string {
  const bytes = new TextEncoder().encode(JSON.stringify(sheet));
  const encoded = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return encoded.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** The text that `tellSheet` was given, if it is one. */
export function decodeSheetText(encoded: string): string | undefined {
  try {
    const bytes = atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
    return new TextDecoder().decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  } catch {
    return undefined;
  }
}
