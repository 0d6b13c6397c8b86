import { K, recentPosts, TOPICS, type Trace } from './trace.ts';

/** Posts per minute for each of `TOPICS`, and then of typos. A goal fades, an earthquake follows, and posting stops. */
const RATES = [
  [8, 30, 0, 3, 40],
  [8, 14, 0, 4, 40],
  [8, 4, 0, 3, 40],
  [8, 1, 6, 4, 40],
  [8, 0, 35, 3, 40],
  [8, 0, 20, 4, 40],
  [0, 0, 0, 0, 0],
  [0, 0, 0, 0, 0],
];

/** The terms posted in each minute. Every typo is a different term. */
export const MINUTES = RATES.map((rates, minute) =>
  rates.flatMap((length, topic) => Array.from({ length }, (_, n) => TOPICS[topic] ?? `typo-${minute}-${n}`)),
);

/** Each topic's true count beside the code's results. */
export function compare({ input, counts, estimates, top }: Trace) {
  const posts = recentPosts(input);
  const rows = TOPICS.map((term, index) => {
    const actual = posts.filter((post) => post === term).length;
    const count = counts.value?.[index];
    const estimate = estimates.value?.[index];
    const isCountWrong = count !== undefined && count !== actual;
    const isTooLow = estimate !== undefined && !(estimate >= actual);
    return { term, actual, count, estimate, isCountWrong, isTooLow };
  });
  // A topic may be left out only for a term whose estimate is at least its true count. A typo's is not known.
  const listed = top.value?.map((term) => estimates.value?.[TOPICS.indexOf(term)] ?? Infinity);
  const lowest = listed?.length === K ? Math.min(...listed) : 0;
  const mistakes = rows.flatMap(({ term, actual, count, isCountWrong, isTooLow }) => [
    isCountWrong && `The window counts ${count} for “${term}” instead of ${actual}.`,
    isTooLow && `The sketch underestimates “${term}”.`,
    top.value && !top.value.includes(term) && actual > lowest && `“${term}” is missing from the top ${K}.`,
  ]);
  if (listed && listed.length > K) return { rows, mistakes: [`The top ${K} has ${listed.length} terms.`] };
  return { rows, mistakes: mistakes.filter((mistake) => typeof mistake === 'string') };
}
