import { PAGE_SIZE, type FeedRow } from './trace.ts';

/** A post of the scene. No two have the same text. */
export interface KnownPost {
  readonly author: string;
  readonly text: string;
  /** Whether Ann's feed has it now: it `may` while the post is on its way. */
  inFeed: 'must' | 'may' | 'not';
}

const indexOfPost = (posts: readonly KnownPost[], row?: FeedRow): number =>
  posts.findIndex(({ text }) => text === row?.text);

/** The posts that come after all that Ann has read. `all` has the newest first. */
const unreadPosts = (posts: readonly KnownPost[], read: readonly FeedRow[]): KnownPost[] =>
  posts.slice(Math.max(-1, ...read.map((row) => indexOfPost(posts, row))) + 1);

/** A page with what is wrong marked, and with the posts that it has skipped. */
export function annotatePage(
  posts: readonly KnownPost[],
  before: readonly FeedRow[],
  page: readonly FeedRow[],
): FeedRow[] {
  const rows: FeedRow[] = [];
  const addMissing = (until: number): void => {
    for (const { author, text, inFeed } of unreadPosts(posts, [...before, ...rows])) {
      const isSkipped =
        indexOfPost(posts, { author, text }) < until && !page.some((row) => row.text === text);
      if (isSkipped && inFeed === 'must') rows.push({ author, text, flaw: 'missing' });
    }
  };
  for (const row of page) {
    addMissing(indexOfPost(posts, row));
    const flaw = checkRow(posts, [...before, ...rows], row);
    rows.push(flaw ? { ...row, flaw } : row);
  }
  const length = rows.length + Math.max(0, PAGE_SIZE - page.length);
  addMissing(Infinity);
  return rows.slice(0, length);
}

function checkRow(posts: readonly KnownPost[], read: readonly FeedRow[], row: FeedRow): FeedRow['flaw'] {
  const post = posts[indexOfPost(posts, row)];
  if (!post || post.inFeed === 'not') return 'not in her feed';
  if (read.some(({ text, flaw }) => text === row.text && flaw !== 'missing')) return 'shown twice';
  return unreadPosts(posts, read).includes(post) ? undefined : 'out of order';
}

/** In words, the first thing that is wrong with what Ann has read, or with its cursor. */
export function findViolation(
  posts: readonly KnownPost[],
  read: readonly FeedRow[],
  hasCursor: boolean,
): string | undefined {
  const wrong = read.find(({ flaw }) => flaw);
  if (wrong) return `“${wrong.text}” is ${wrong.flaw}.`;
  const rest = unreadPosts(posts, read).map(({ inFeed }) => inFeed);
  if (!hasCursor && rest.includes('must'))
    return 'There are more posts, but the page has no cursor (stage 4).';
  if (hasCursor && rest.every((inFeed) => inFeed === 'not')) return 'The last page has a cursor.';
  return undefined;
}
