import type { SearchSummary } from '../handler-findings.ts';

function count(number: number, one: string, many: string): string {
  return `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
}

/** What a search has tried, as sentences. */
export function describeSearch({ stories, histories, skipped, failedIn }: SearchSummary): string {
  const tried = count(histories, 'history', 'histories');
  if (failedIn !== undefined) return `The shortest failure in ${tried} is in the story “${failedIn}”.`;
  const passed = `No invariant was broken in ${tried} of ${count(stories, 'story', 'stories')}.`;
  if (skipped === 0) return passed;
  return `${passed} The design makes so many calls that the search stopped at its limit, and left out ${skipped.toLocaleString('en')} more.`;
}
