const named: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** What a piece of rendered HTML says: its text, without tags and entities. */
export const htmlText = (html: string): string =>
  html.replace(/<[^>]*>/g, '').replace(/&(#x?)?(\w+);/g, (whole, kind: string | undefined, name: string) => {
    if (kind === undefined) return named[name] ?? whole;
    return String.fromCodePoint(parseInt(name, kind === '#x' ? 16 : 10));
  });
