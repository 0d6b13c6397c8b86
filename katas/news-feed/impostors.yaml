# yaml-language-server: $schema=../impostors.schema.json
one-post-a-millisecond:
  stage: merge
  test: 'keeps all posts of one millisecond, the greatest id first'
  belief: 'Two posts never have the same time.'
  edits:
    layout.ts:
      - find: 'descending(time) + descending(id)'
        put: 'descending(time)'

sorted-by-id:
  stage: merge
  test: 'sorts by time before id, also when the clock goes back'
  belief: 'Ids rise with time, so the id is enough.'
  edits:
    layout.ts:
      - find: 'descending(time) + descending(id)'
        put: 'descending(id)'

ann-is-anna:
  stage: merge
  test: 'keeps apart names that begin alike'
  belief: 'The keys that begin with a name are that user’s.'
  edits:
    layout.ts:
      - find: '`inbox/${user}/`'
        put: '`inbox/${user}`'

only-new-posts:
  stage: merge
  test: 'has the posts that were written before the follow'
  belief: 'Following begins now.'
  edits:
    news-feed.ts:
      - find: "= [{ kind: 'reconcile', user, author }]"
        put: "= follows ? [] : [{ kind: 'reconcile', user, author }]"

counts-ids-in-memory:
  stage: merge
  test: 'gives the same feed and rising ids on every server'
  belief: 'A counter is a variable.'
  edits:
    news-feed.ts:
      - find: '(await readNumber(store, keys.lastId)) + 1'
        put: '++lastId'
      - find: 'const isFamous ='
        put: |-
          let lastId = 0;
          const isFamous =

fetches-everything:
  stage: push
  test: 'reads a page cheaply for a user who follows 70 authors'
  belief: 'The merge is right, so it can stay.'
  edits:
    news-feed.ts:
      - find: 'famous = Infinity'
        put: 'famous = 0'

one-job-in-one-go:
  stage: push
  test: 'copies a post to 210 followers, a part in each call of work'
  belief: 'In the background, a job may take as long as it likes.'
  edits:
    jobs.ts:
      - find: 'BATCH = 80'
        put: 'BATCH = 1_000_000'

only-the-first-batch:
  stage: push
  test: 'copies 210 older posts to a new follower, a part in each call of work'
  belief: 'Nobody scrolls back that far.'
  edits:
    jobs.ts:
      - find: 'return progressOf(posts);'
        put: 'return undefined;'

skips-longer-names:
  stage: push
  test: 'copies a post to 210 followers, a part in each call of work'
  belief: 'The next key after a name is the end of its prefix.'
  edits:
    layout.ts:
      - find: '`${list}${after}\0`'
        put: 'after ? endOf(list + after) : list'

takes-the-job-first:
  stage: push
  test: 'finishes the work, whichever call of the store fails'
  belief: 'A worker takes a job out of the queue, and then does it.'
  edits:
    queue.ts:
      - find: 'const after = await run(job);'
        put: |-
          await store.delete([lists.jobs + number]);
          const after = await run(job);

stores-then-queues:
  stage: push
  test: 'shows a post that rejected to all followers or to none'
  belief: 'Two writes in a row are as good as one.'
  edits:
    queue.ts:
      - find: 'await store.put([...entries, ...queued,'
        put: |-
          await store.put(entries);
          await store.put([...queued,

copies-for-the-famous-too:
  stage: famous
  test: 'copies nothing for an author with just enough followers to be famous, or more'
  belief: 'The merge drops what is there twice, so copies do no harm.'
  edits:
    news-feed.ts:
      - find: 'if (isFamous(await readNumber(store, keys.count(author))))'
        put: 'if (false)'

famous-above-the-line:
  stage: famous
  test: 'copies nothing for an author with just enough followers to be famous, or more'
  belief: 'Famous means more followers than the line.'
  edits:
    news-feed.ts:
      - find: 'followers >= famous'
        put: 'followers > famous'
    jobs.ts:
      - find: '>= famous'
        put: '> famous'

the-famous-twice:
  stage: famous
  test: 'shows a post once that was copied before its author became famous'
  belief: 'A post is either copied or fetched.'
  edits:
    page.ts:
      - find: '[...new Map(heads.flat())]'
        put: 'heads.flat()'

forgets-early-followers:
  stage: famous
  test: 'shows the new posts of a famous author to those who followed before the fame'
  belief: 'Whether to fetch is decided when somebody follows.'
  edits:
    news-feed.ts:
      - find: 'isFamous(before) !== isFamous(count)'
        put: 'isFamous(before) && !isFamous(count)'

counts-calls-of-follow:
  stage: famous
  test: 'still copies for authors who lack one follower, however often the others follow'
  belief: 'Writing the same key again changes nothing.'
  edits:
    news-feed.ts:
      - find: 'followed === follows'
        put: '!followed && !follows'

offset-paging:
  stage: pages
  test: 'does not shift when new posts arrive between two pages'
  belief: 'A cursor is the number of posts that were shown.'
  edits:
    page.ts:
      - find: 'await findPosts(store, user, limit + 1, cursor)'
        put: '(await findPosts(store, user, Number(cursor ?? 0) + limit + 1)).slice(Number(cursor ?? 0))'
      - find: 'placeOf(posts.at(-1) as Post)'
        put: 'String(Number(cursor ?? 0) + limit)'

a-cursor-of-time-alone:
  stage: pages
  test: 'goes on in the middle of a millisecond'
  belief: 'The next page has what is older.'
  edits:
    page.ts:
      - find: 'placeOf(posts.at(-1) as Post)'
        put: 'placeOf({ ...(posts.at(-1) as Post), id: 0 })'

the-last-post-again:
  stage: pages
  test: 'goes through a feed page by page, with each post once'
  belief: 'A range begins after its first key.'
  edits:
    layout.ts:
      - find: '${after}\0`'
        put: '${after}`'

a-full-page-has-more:
  stage: pages
  test: 'gives the last page no cursor, also when it is full'
  belief: 'If a page is full, there is another.'
  edits:
    page.ts:
      - find: 'found.length > limit'
        put: 'found.length >= limit'

filters-after-the-limit:
  stage: undo
  test: 'fills a page behind a long run of hidden posts, and knows when only those are left'
  belief: 'A page that comes out short is the last.'
  edits:
    page.ts:
      - find: 'after !== undefined && found.length < count'
        put: 'false'

leaves-unfollow-to-the-job:
  stage: undo
  test: 'takes an author’s posts out at once after an unfollow, on every server'
  belief: 'The clean-up comes soon enough.'
  edits:
    page.ts:
      - find: 'follows[i] && !mutes[i]'
        put: '!mutes[i]'

never-cleans-up:
  stage: undo
  test: 'clears away the copies after an unfollow, also those from before an author’s fame'
  belief: 'What is filtered out does no harm.'
  edits:
    jobs.ts:
      - find: 'else await store.delete(posts.map(([place]) => lists.inbox(user) + place));'
        put: ''

caches-posts:
  stage: undo
  test: 'takes a removed post out of all feeds at once, and its text out of the store'
  belief: 'A post never changes, so a server can keep it.'
  edits:
    page.ts:
      - find: 'const posts = stored.filter((post) => post !== undefined) as Post[];'
        put: |-
          const cache = caches.get(store) ?? new Map<number, unknown>();
          caches.set(store, cache);
          items.forEach(([, id], i) => cache.set(id, cache.get(id) ?? stored[i]));
          const posts = items.map(([, id]) => cache.get(id)).filter(Boolean) as Post[];
      - find: 'type Item ='
        put: |-
          const caches = new WeakMap<Store, Map<number, unknown>>();

          type Item =

stops-fetching-too-soon:
  stage: undo
  test: 'keeps the posts from a time of fame when it ends, at every moment'
  belief: 'The copies will be there in a moment.'
  edits:
    jobs.ts:
      - find: 'if (posts.length < BATCH) await'
        put: 'await'

unfollow-drops-own-posts:
  stage: undo
  test: leaves all other posts in all feeds after an unfollow, including the user’s own
  belief: A user’s own posts are never in their inbox, so deleting them there is harmless.
  edits:
    jobs.ts:
      - find: else await store.delete(posts.map(([place]) => lists.inbox(user) + place));
        put: |-
          else await store.delete(posts.map(([place]) => lists.inbox(user) + place));
          if (!follows) {
            const own = await readList(store, lists.outbox(user), 10);
            await store.delete(own.map(([place]) => lists.inbox(user) + place));
          }

mute-key-without-separator:
  stage: undo
  test: keeps apart pairs of names that are equal when they are joined
  belief: Two names in a row identify a pair of users.
  edits:
    layout.ts:
      - find: '`mutes/${user}/${author}`'
        put: '`mutes/${user}${author}`'

unmute-drops-longer-names:
  stage: undo
  test: keeps all other mutes after an unmute
  belief: The keys that begin with the key of a mute belong to that mute.
  edits:
    news-feed.ts:
      - find: 'unmute: (user, author) => store.delete([keys.mutes(user, author)]),'
        put: |-
          unmute: async (user, author) => {
            const prefix = keys.mutes(user, author);
            await store.delete((await store.range(prefix, `${prefix}~`, 10)).map(([key]) => key));
          },

normalizes-texts:
  stage: merge
  test: returns a text in the Unicode form in which it was written
  belief: Unicode normalization does not change a text.
  edits:
    news-feed.ts:
      - find: '{ id, author, text, time'
        put: '{ id, author, text: text.normalize(), time'

drops-job-after-10-tries:
  stage: push
  test: finishes a job that has failed 30 times in a row
  belief: A job that keeps failing is a poison message.
  edits:
    queue.ts:
      - find: const after = await run(job);
        put: |-
          const after = await run(job).catch(async (error: unknown) => {
            const { tries = 1 } = job as { tries?: number };
            if (tries >= 10) await store.delete([lists.jobs + number]);
            else await store.put([[lists.jobs + number, { ...job, tries: tries + 1 }]]);
            throw error;
          });

fame-job-one-batch:
  stage: famous
  test: shows a new post to all 210 followers who were there before the author became famous
  belief: One batch covers all followers of an author.
  edits:
    jobs.ts:
      - find: return progressOf(followers);
        put: return undefined;

server-remembers-failed-follow:
  stage: push
  test: completes a follow that is retried on the server where it failed
  belief: A server can skip a follow that it has just seen.
  edits:
    news-feed.ts:
      - find: '  async function setFollows(user: string, author: string, follows: boolean): Promise<void> {'
        put: |-
          let pending = '';
          async function setFollows(user: string, author: string, follows: boolean): Promise<void> {
            if (pending === `${user}/${author}`) return;
            pending = `${user}/${author}`;
            await change(user, author, follows);
            pending = '';
          }

          async function change(user: string, author: string, follows: boolean): Promise<void> {

server-remembers-failed-mute:
  stage: undo
  test: completes an unfollow, remove, mute or unmute that is retried on the server where it failed
  belief: A server can skip a mute that it is already writing.
  edits:
    news-feed.ts:
      - find: 'mute: (user, author) => store.put([[keys.mutes(user, author), true]]),'
        put: |-
          mute: async (user, author) => {
            const key = keys.mutes(user, author);
            if (pending.has(key)) return;
            pending.add(key);
            await store.put([[key, true]]);
            pending.delete(key);
          },
      - find: |2
            return {
        put: |2
            const pending = new Set<string>();
            return {

numeric-names-are-numbers:
  stage: merge
  test: keeps apart names that are equal as numbers
  belief: A name of digits can be stored as a number.
  edits:
    layout.ts:
      - find: '`inbox/${user}/`'
        put: '`inbox/${Number(user) || user}/`'
      - find: '`follows/${user}/${author}`'
        put: '`follows/${Number(user) || user}/${Number(author) || author}`'

backfill-drops-same-ms:
  stage: push
  test: copies 110 older posts of one millisecond to a new follower
  belief: The time of the last post is enough to resume a job.
  edits:
    jobs.ts:
      - find: lists.outbox(author), BATCH, after);
        put: lists.outbox(author), BATCH, after && after.slice(0,16)+'~');
