# yaml-language-server: $schema=../impostors.schema.json
a-failure-waits-until-it-is-late:
  stage: shards
  kind: core
  test: omits a shard whose search fails, and does not wait for it
  belief: A failed shard may recover before the timeout.
  edits:
    search-all.ts:
      - find: responses.set(shard, await request(shard));
        put: responses.set(shard, await request(shard).catch(() => new Promise<never>(() => {})));

a-hyphen-makes-two-terms:
  stage: find
  kind: edge
  test: treats an unquoted term with several words as a phrase
  belief: A term of two words is two terms.
  edits:
    query.ts:
      - find: "terms.push({ words, isExcluded: minus !== '' });"
        put: |-
          if (quoted !== undefined) terms.push({ words, isExcluded: minus !== '' });
          else terms.push(...words.map((word) => ({ words: [word], isExcluded: minus !== '' })));

a-merge-that-works-on-a-copy:
  stage: change
  kind: core
  test: keeps every change that is made during a merge
  belief: Nothing changes during a merge.
  edits:
    index-of-texts.ts:
      - find: for (const word of [...this.#postings.keys()]) {
        put: |-
          const before = new Map(this.#docs);
          for (const word of [...this.#postings.keys()]) {
      - find: await Promise.resolve();
        put: |-
          await Promise.resolve();
          this.#docs.clear();
          for (const [id, doc] of before) this.#docs.set(id, doc);

a-minus-in-quotes-excludes:
  stage: find
  kind: edge
  test: finds a phrase with a minus inside its quotes
  belief: The quotes can be stripped first.
  edits:
    query.ts:
      - find: minus !== ''
        put: minus !== '' || token.startsWith('"-')

a-phrase-is-its-pairs:
  stage: find
  kind: core
  test: matches phrases with repeated words
  belief: If each adjacent pair occurs somewhere, the phrase occurs.
  edits:
    index-of-texts.ts:
      - find: return starts.some((start) => positionsByWord.every((positions, i) => positions.includes(start + i)));
        put: return starts.length > 0 && positionsByWord.slice(1).every((positions, i) => positions.some((position) => positionsByWord[i]?.includes(position - 1)));

a-phrase-is-its-words:
  stage: find
  kind: core
  test: finds a phrase only if its words are adjacent and in order
  belief: A document with all the words contains the phrase.
  edits:
    index-of-texts.ts:
      - find: positions.includes(start + i)
        put: positions.length > 0

a-text-for-each-mention:
  stage: words
  kind: core
  test: finds each document that contains a word once, and no others
  belief: Each occurrence of a word is a hit.
  edits:
    index-of-texts.ts:
      - find: const matches = new Set(alternatives.flatMap((terms) => this.#match(terms)));
        put: const matches = alternatives.flatMap((terms) => this.#match(terms)).flatMap((doc) => words.flatMap((word) => this.#positionsOf(word, doc)).map(() => doc));

a-word-has-one-place:
  stage: find
  kind: core
  test: matches phrases with repeated words
  belief: Only a word’s first position matters.
  edits:
    index-of-texts.ts:
      - find: positions.includes(start + i)
        put: positions[0] === start + i

adds-up-in-a-plain-object:
  stage: shards
  kind: edge
  test: sums the counts of any word, including constructor
  belief: A new object has no properties.
  edits:
    search-all.ts:
      - find: 'counts: Object.fromEntries(words.map((word) => [word, total(({ counts }) => counts[word] ?? 0)])),'
        put: |-
          counts: all.reduce<Record<string, number>>((accumulated, { counts }) => {
            for (const word of words) accumulated[word] = (accumulated[word] ?? 0) + (counts[word] ?? 0);
            return accumulated;
          }, {}),

all-texts-are-as-long:
  stage: rank
  kind: core
  test: scores a document with BM25
  belief: A document’s length does not affect its score.
  edits:
    bm25.ts:
      - find: const B = 0.75;
        put: const B = 0;

an-alternative-without-wishes-ends-the-query:
  stage: find
  kind: core
  test: finds the other alternatives if one has only excluded terms
  belief: An alternative with only excluded terms ends the query.
  edits:
    index-of-texts.ts:
      - find: const matches = new Set(alternatives.flatMap((terms) => this.#match(terms)));
        put: |-
          const end = alternatives.findIndex((terms) => terms.length > 0 && terms.every(({ isExcluded }) => isExcluded));
          const matches = new Set(alternatives.slice(0, end < 0 ? undefined : end).flatMap((terms) => this.#match(terms)));

asks-again-who-was-late:
  stage: shards
  kind: core
  test: continues without a shard that times out in the statistics round
  belief: A shard that missed the first round can join the second.
  edits:
    search-all.ts:
      - find: await gather(responsive, (shard)
        put: await gather(shards, (shard)

begins-with-the-first-word:
  stage: rank
  kind: edge
  test: searches ‘rare common’ about as fast in a large index as in a small one
  belief: The order in which posting lists are intersected does not matter.
  edits:
    index-of-texts.ts:
      - find: 'list.length < best.length ? list : best'
        put: 'list.length < best.length && list.length < 0 ? list : best'
      - find: const [first, ...others] = lists;
        put: const [first, ...others] = lists.reverse();

counts-a-word-as-often-as-it-is-asked-for:
  stage: rank
  kind: core
  test: scores each query word once, across all alternatives, and no excluded word
  belief: A word that is typed twice counts twice.
  edits:
    query.ts:
      - find: return [...new Set(included.flatMap(({ words }) => words))];
        put: return included.flatMap(({ words }) => words);

counts-mentions:
  stage: rank
  kind: core
  test: scores a document with BM25
  belief: The score grows linearly with the term frequency.
  edits:
    bm25.ts:
      - find: return (idf * termFrequency * (K1 + 1)) / (termFrequency + K1 * lengthNorm);
        put: return idf * termFrequency;

counts-who-answers-after-all:
  stage: shards
  kind: core
  test: continues without a shard that times out in the statistics round
  belief: No response can arrive after its round has ended.
  edits:
    search-all.ts:
      - find: '  const hitsByShard ='
        put: |2-
            const asked = statsByShard.size;
            const hitsByShard =
      - find: hitsByShard.size < shards.length
        put: statsByShard.size < shards.length || hitsByShard.size < asked

crossed-out-for-ever:
  stage: change
  kind: core
  test: accepts a removed ID again
  belief: A removed ID is never reused.
  edits:
    index-of-texts.ts:
      - find: return this.#docs.get(doc.id) === doc;
        put: return this.#docs.get(doc.id) === doc && !this.#gone.has(doc.id);
      - find: '  #totalLength = 0;'
        put: |-
          readonly #gone = new Set<string>();
          #totalLength = 0;
      - find: '    if (!doc) return false;'
        put: |-
          if (!doc) return false;
          this.#gone.add(id);

cuts-at-blanks:
  stage: words
  kind: core
  test: tokenizes at spaces and punctuation
  belief: Words are separated only by whitespace.
  edits:
    words.ts:
      - find: '    .match(WORD) ?? [];'
        put: '    .split(/\s+/).filter((word) => word !== '''');'

drops-all-marks:
  stage: words
  kind: edge
  test: tokenizes letters of any alphabet, with their combining marks
  belief: All combining marks are accents.
  edits:
    words.ts:
      - find: /[\u0300-\u036f]/g
        put: /\p{M}/gu

excluded-for-all:
  stage: find
  kind: core
  test: finds an excluded word through another alternative
  belief: An exclusion applies to the whole query.
  edits:
    index-of-texts.ts:
      - find: const matches = new Set(alternatives.flatMap((terms) => this.#match(terms)));
        put: |-
          const banned = alternatives.flat().filter(({ isExcluded }) => isExcluded);
          const matches = new Set(alternatives.flatMap((terms) => this.#match(terms)).filter((doc) => !banned.some(({ words }) => this.#hasPhrase(doc, words))));

excluded-words-are-wanted:
  stage: rank
  kind: core
  test: scores each query word once, across all alternatives, and no excluded word
  belief: Every word in the query contributes to the score.
  edits:
    query.ts:
      - find: const included = query.flat().filter(({ isExcluded }) => !isExcluded);
        put: const included = query.flat();

excludes-each-word-of-a-phrase:
  stage: find
  kind: core
  test: finds no document with an excluded phrase
  belief: Excluding a phrase excludes each of its words.
  edits:
    query.ts:
      - find: "terms.push({ words, isExcluded: minus !== '' });"
        put: |-
          if (minus) terms.push(...words.map((word) => ({ words: [word], isExcluded: true })));
          else terms.push({ words, isExcluded: false });

first-come-first:
  stage: rank
  kind: core
  test: breaks ties by ID
  belief: A stable sort is enough to break ties.
  edits:
    index-of-texts.ts:
      - find: 'b.score - a.score || (a.id < b.id ? -1 : 1);'
        put: b.score - a.score;

half-an-answer-passes-for-a-whole:
  stage: shards
  kind: core
  test: omits a shard that times out in the search round, and sets partial
  belief: The caller need not know that a shard is missing.
  edits:
    search-all.ts:
      - find: 'partial: hitsByShard.size < shards.length'
        put: 'partial: hitsByShard.size < statsByShard.size && hitsByShard.size === 0'

ids-as-a-dictionary-has-them:
  stage: rank
  kind: edge
  test: breaks ties by ID, comparing with <
  belief: All ways of sorting strings agree.
  edits:
    index-of-texts.ts:
      - find: 'b.score - a.score || (a.id < b.id ? -1 : 1);'
        put: "b.score - a.score || a.id.localeCompare(b.id, 'en', { numeric: true });"

joins-shards-as-a-dictionary-would:
  stage: shards
  kind: edge
  test: breaks ties between shards by comparing IDs with <
  belief: Every way to sort ids is the same.
  edits:
    search-all.ts:
      - find: .sort(byRank)
        put: '.sort((a, b) => (a.score === b.score ? a.id.localeCompare(b.id) : byRank(a, b)))'

k-hits-in-all-k-from-each:
  stage: shards
  kind: core
  test: returns the same hits as one index with all the documents
  belief: The top k hits are spread evenly over the shards.
  edits:
    search-all.ts:
      - find: shard.search(query, k, stats)
        put: shard.search(query, Math.ceil(k / shards.length), stats)

keeps-accents:
  stage: words
  kind: edge
  test: tokenizes without accents, in any Unicode form
  belief: Users always type the right accents.
  edits:
    words.ts:
      - find: '    .replace(/[\u0300-\u036f]/g, '''')'
        put: ''

keeps-counts-in-a-plain-object:
  stage: words
  kind: edge
  test: accepts words and IDs such as constructor and __proto__
  belief: An object is a map from words to numbers.
  edits:
    index-of-texts.ts:
      - find: |-
          const postings = this.#postings.get(word) ?? [];
          this.#postings.set(word, postings);
        put: |-
          const postings = this.#postings.get(word) ?? ({} as Record<string, Posting[]>)[word] ?? [];
          this.#postings.set(word, postings);

keeps-the-numbers-that-it-was-given:
  stage: rank
  kind: core
  test: uses the statistics that it is given, for that search only
  belief: Global statistics can be reused for the next search.
  edits:
    index-of-texts.ts:
      - find: '#nextDocNumber = 0;'
        put: |-
          #nextDocNumber = 0;
            #given: Stats | undefined;
      - find: stats ?? this
        put: (this.#given ??= stats) ?? this

knows-better-than-who-asks:
  stage: rank
  kind: core
  test: uses the statistics that it is given, for that search only
  belief: Local statistics are always right.
  edits:
    index-of-texts.ts:
      - find: const corpusStats = stats ?? this.stats(words);
        put: 'const corpusStats = stats === undefined ? this.stats(words) : this.stats(words);'

knows-only-english:
  stage: words
  kind: edge
  test: tokenizes letters of any alphabet, with their combining marks
  belief: Letters go from a to z.
  edits:
    words.ts:
      - find: '[\p{L}\p{M}\p{Nd}]'
        put: '[a-z0-9]'

leaves-words-in-pieces:
  stage: words
  kind: edge
  test: tokenizes letters of any alphabet, with their combining marks
  belief: Decomposed characters need not be recomposed.
  edits:
    words.ts:
      - find: "    .normalize('NFC')"
        put: ''

local-frequencies:
  stage: shards
  kind: core
  test: returns the same hits as one index with all the documents
  belief: Each shard can score with its own statistics.
  edits:
    search-all.ts:
      - find: (shard) => shard.search(query, k, stats)
        put: async (shard) => shard.search(query, k, (await shard.stats(words)) ?? stats)

looks-at-all-to-remove-one:
  stage: change
  kind: core
  test: removes a document about as fast in a large index as in a small one
  belief: Scanning all documents to remove one is fast enough.
  edits:
    index-of-texts.ts:
      - find: const doc = this.#docs.get(id);
        put: 'const doc = this.#docs.has(id) ? [...this.#docs.values()].find((one) => one.id === id) : undefined;'

looks-for-the-query-as-it-was-typed:
  stage: words
  kind: core
  test: tokenizes the query like the documents
  belief: Only documents need to be normalised.
  edits:
    query.ts:
      - find: const words = wordsOf(quoted ?? plain);
        put: const words = (quoted ?? plain).match(/[\p{L}\p{M}\p{Nd}]+/gu) ?? [];

never-tidies-up:
  stage: change
  kind: core
  test: keeps the postings of removed documents until merge purges them
  belief: Searches skip dead postings, so `merge` can be empty.
  edits:
    index-of-texts.ts:
      - find: |-
          for (const word of [...this.#postings.keys()]) {
            const live = this.#postings.get(word)?.filter(({ doc }) => this.#isLive(doc)) ?? [];
            if (live.length > 0) this.#postings.set(word, live);
            else this.#postings.delete(word);
            await Promise.resolve();
          }
        put: ''

one-after-the-other:
  stage: shards
  kind: core
  test: queries all shards concurrently, in two rounds
  belief: Ten sequential requests are fast enough.
  edits:
    search-all.ts:
      - find: |-
          const requests = shards.map(async (shard) => {
            responses.set(shard, await request(shard));
          });
        put: |-
          let before: Promise<unknown> = Promise.resolve();
          const requests = shards.map((shard) => {
            before = before.then(async () => void responses.set(shard, await request(shard)));
            return before;
          });

one-failure-is-a-failure:
  stage: shards
  kind: core
  test: omits a shard whose search fails, and does not wait for it
  belief: A partial result is useless.
  edits:
    search-all.ts:
      - find: Promise.allSettled(requests)
        put: Promise.all(requests)

only-the-second-round-counts:
  stage: shards
  kind: core
  test: continues without a shard that times out in the statistics round
  belief: Only a shard that misses the second round makes the result partial.
  edits:
    search-all.ts:
      - find: 'partial: hitsByShard.size < shards.length'
        put: 'partial: hitsByShard.size < statsByShard.size'

or-binds-more-than-and:
  stage: find
  kind: core
  test: finds alternatives of several words
  belief: ‘a b OR c’ means a AND (b OR c).
  edits:
    query.ts:
      - find: if (token === 'OR') alternatives.push((terms = []));
        put: if (token === 'OR') alternatives.push((terms = terms.slice(0, -1)));

or-in-quotes:
  stage: find
  kind: edge
  test: treats OR in quotes as a word
  belief: OR is an operator even in quotes.
  edits:
    query.ts:
      - find: if (token === 'OR')
        put: if (token === 'OR' || token === '"OR"')

or-in-small-letters:
  stage: find
  kind: edge
  test: finds lower-case ‘or’ as a word
  belief: Lower-case ‘or’ is an operator too.
  edits:
    query.ts:
      - find: if (token === 'OR')
        put: if (token.toLowerCase() === 'or')

pauses-between-reading-and-writing:
  stage: change
  kind: core
  test: keeps every change that is made during a merge
  belief: It makes no difference where a merge pauses.
  edits:
    index-of-texts.ts:
      - find: if (live.length > 0)
        put: |-
          await Promise.resolve();
                if (live.length > 0)

punctuation-belongs-to-the-script:
  stage: words
  kind: edge
  test: tokenizes around CJK punctuation
  belief: Script_Extensions is the more complete Script.
  edits:
    words.ts:
      - find: Script=Han
        put: Script_Extensions=Han

replaces-nothing:
  stage: change
  kind: core
  test: replaces the document when an ID is added again
  belief: Replacing a document needs no change to the statistics.
  edits:
    index-of-texts.ts:
      - find: '    this.remove(id);'
        put: '    if (this.#docs.has(id)) this.#docs.delete(id);'

signs-match-nothing:
  stage: find
  kind: edge
  test: finds the same with terms that contain no word
  belief: A term without words matches no document.
  edits:
    query.ts:
      - find: else if (words.length > 0) terms
        put: else terms
      - find: const words = wordsOf(quoted ?? plain);
        put: |-
          const words = wordsOf(quoted ?? plain);
          if (words.length === 0) words.push('');

takes-a-sentence-for-a-word:
  stage: words
  kind: edge
  test: tokenizes each Han and kana character separately
  belief: All languages put spaces between words.
  edits:
    words.ts:
      - find: '`${CJK}|(?:(?!${CJK})[\p{L}\p{M}\p{Nd}])+`'
        put: '`[\p{L}\p{M}\p{Nd}]+`'

takes-k-and-then-sorts:
  stage: rank
  kind: core
  test: returns at most k hits, best first
  belief: Any k matches can be taken before sorting.
  edits:
    index-of-texts.ts:
      - find: '    return [...matches]'
        put: |-
          return [...matches]
            .slice(0, k)

the-deleted-count-until-the-merge:
  stage: change
  kind: core
  test: excludes removed documents from the statistics immediately
  belief: A few deleted documents do not affect the ranking.
  edits:
    index-of-texts.ts:
      - find: for (const word of doc.words) this.#adjustDocFrequency(word, -1);
        put: if (doc.words.size < 0) this.#adjustDocFrequency('', -1);

the-length-of-the-deleted-stays:
  stage: change
  kind: core
  test: excludes removed documents from the statistics immediately
  belief: The mean length hardly changes.
  edits:
    index-of-texts.ts:
      - find: this.#totalLength -= doc.length;
        put: this.#totalLength -= 0;

tidies-up-only-what-was-removed:
  stage: change
  kind: core
  test: searches after a merge as fast as if removed documents had never existed
  belief: Only `remove` leaves dead postings.
  edits:
    index-of-texts.ts:
      - find: '#nextDocNumber = 0;'
        put: |-
          #nextDocNumber = 0;
            readonly #untidy = new Set<string>();
      - find: this.remove(id);
        put: this.remove(id, true);
      - find: 'remove(id: string)'
        put: 'remove(id: string, isReplaced = false)'
      - find: return true;
        put: |-
          if (!isReplaced) for (const word of doc.words) this.#untidy.add(word);
              return true;
      - find: '[...this.#postings.keys()]'
        put: '[...this.#untidy]'

waits-for-all:
  stage: shards
  kind: core
  test: omits a shard that times out in the search round, and sets partial
  belief: Every shard responds eventually.
  edits:
    search-all.ts:
      - find: await Promise.race([Promise.allSettled(requests), timeout]);
        put: await Promise.race([Promise.allSettled(requests), timeout.then(() => new Promise(() => {}))]);

shard-ids-ignore-case:
  stage: shards
  test: 'keeps every hit when IDs share a prefix or differ in case'
  belief: Case does not matter in an id.
  edits:
    search-all.ts:
      - find: '[...hitsByShard.values()].flat()'
        put: '[...new Map([...hitsByShard.values()].flat().map((hit) => [hit.id.toLowerCase(), hit])).values()]'

ids-are-trimmed:
  stage: words
  kind: edge
  test: distinguishes IDs that differ only in case, spaces, leading zeros or Unicode form
  belief: Spaces around an id are a typing mistake.
  edits:
    index-of-texts.ts:
      - find: '#docs.set(id,'
        put: '#docs.set(id.trim(),'
      - find: '#docs.get(id)'
        put: '#docs.get(id.trim())'
      - find: '#docs.delete(id)'
        put: '#docs.delete(id.trim())'
      - find: get(doc.id)
        put: get(doc.id.trim())

shard-ids-are-trimmed:
  stage: shards
  kind: edge
  test: keeps hits from different shards with similar IDs
  belief: Spaces around an id are a typing mistake.
  edits:
    search-all.ts:
      - find: '[...hitsByShard.values()].flat()'
        put: '[...new Map([...hitsByShard.values()].flat().map((hit) => [hit.id.trim(), hit])).values()]'

ids-are-normalized:
  stage: words
  kind: edge
  test: distinguishes IDs that differ only in case, spaces, leading zeros or Unicode form
  belief: Two ids that look the same are the same.
  edits:
    index-of-texts.ts:
      - find: '#docs.set(id,'
        put: '#docs.set(id.normalize(),'
      - find: '#docs.get(id)'
        put: '#docs.get(id.normalize())'
      - find: '#docs.delete(id)'
        put: '#docs.delete(id.normalize())'
      - find: get(doc.id)
        put: get(doc.id.normalize())

shard-ids-are-normalized:
  stage: shards
  kind: edge
  test: keeps hits from different shards with similar IDs
  belief: Two ids that look the same are the same.
  edits:
    search-all.ts:
      - find: '[...hitsByShard.values()].flat()'
        put: '[...new Map([...hitsByShard.values()].flat().map((hit) => [hit.id.normalize(), hit])).values()]'

same-words-are-no-change:
  stage: change
  kind: core
  test: replaces a document with one that has the same words in another order or frequency
  belief: A document with the same words needs no new postings.
  edits:
    index-of-texts.ts:
      - find: |2-
              this.remove(id);
              const words = wordsOf(text);
        put: |2-
              const words = wordsOf(text);
              const old = this.#docs.get(id);
              if (old?.length === words.length && old.words.size === new Set(words).size)
                if (words.every((word) => old.words.has(word))) return;
              this.remove(id);

merge-only-once:
  stage: change
  kind: core
  test: purges the old versions of replaced documents in a second merge
  belief: Nothing resets the flag that says that a merge is running.
  edits:
    index-of-texts.ts:
      - find: 'async merge(): Promise<void> {'
        put: |-
          #isMerging = false;
          async merge(): Promise<void> {
            if (this.#isMerging) return;
            this.#isMerging = true;

merge-by-id:
  stage: change
  kind: core
  test: purges the old versions of replaced documents in a second merge
  belief: A posting is live as long as its id is in the index.
  edits:
    index-of-texts.ts:
      - find: .filter(({ doc }) => this.#isLive(doc))
        put: .filter(({ doc }) => this.#docs.has(doc.id))

phrase-joined:
  stage: find
  kind: edge
  test: distinguishes a phrase from the word with the same letters
  belief: Terms with the same letters are the same term.
  edits:
    query.ts:
      - find: else if (words.length > 0) terms
        put: |-
          else if (words.length > 0 && !terms.some((term) => term.words.join('') === words.join('') && term.isExcluded === (minus !== '')))
           terms

numeric-ids-are-numbers:
  stage: words
  kind: edge
  test: distinguishes IDs that differ only in case, spaces, leading zeros or Unicode form
  belief: An id of digits can be stored as a number.
  edits:
    index-of-texts.ts:
      - find: '.map((doc) => ({ id: doc.id,'
        put: '.map((doc) => ({ id: /^\d+$/.test(doc.id) ? String(Number(doc.id)) : doc.id,'

ranks-by-rounded-scores:
  stage: rank
  kind: edge
  test: ranks by scores that differ only in the eighth decimal
  belief: Scores that agree to three decimals are a tie.
  edits:
    index-of-texts.ts:
      - find: b.score - a.score ||
        put: Math.round(b.score * 1_000) - Math.round(a.score * 1_000) ||

failed-shard-is-never-asked-again:
  stage: shards
  kind: core
  test: queries a shard again after it failed in an earlier search
  belief: A shard that has failed once is down.
  edits:
    search-all.ts:
      - find: '    responses.set(shard, await request(shard));'
        put: |2-
              if (down.has(shard)) return;
              try {
                responses.set(shard, await request(shard));
              } catch {
                down.add(shard);
              }
      - find: /** Collects the responses
        put: |-
          const down = new WeakSet<Shard>();

          /** Collects the responses

caches-stats-by-query:
  stage: shards
  kind: core
  test: uses current statistics when a query is repeated
  belief: The statistics of a query can be reused when it is repeated.
  edits:
    search-all.ts:
      - find: (shard) => shard.stats(words)
        put: (shard) => statsOf(shard, words)
      - find: /** Collects the responses
        put: |-
          const cached = new WeakMap<Shard, { key: string; stats: Promise<Stats> }>();
          const statsOf = (shard: Shard, words: string[]): Promise<Stats> => {
            const key = words.join(' ');
            const known = cached.get(shard);
            const stats = known?.key === key ? known.stats : shard.stats(words);
            cached.set(shard, { key, stats });
            return stats;
          };

          /** Collects the responses

merges-by-rounded-scores:
  stage: shards
  kind: edge
  test: merges the hits of shards by their exact scores
  belief: Scores that agree to six decimals are a tie.
  edits:
    # Scores that differ only by floating-point error keep their order, or a core test would catch it too.
    search-all.ts:
      - find: .sort(byRank)
        put: '.sort((a, b) => Math.abs(a.score - b.score) < 1e-12 ? byRank(a, b) : byRank({ ...a, score: +a.score.toFixed(6) }, { ...b, score: +b.score.toFixed(6) }))'

deletes-in-place-with-empty-merge:
  stage: change
  kind: core
  test: keeps the postings of removed documents until merge purges them
  belief: If `remove` deletes the postings in place, `merge` can be empty.
  edits:
    index-of-texts.ts:
      - find: |-
          for (const word of [...this.#postings.keys()]) {
            const live = this.#postings.get(word)?.filter(({ doc }) => this.#isLive(doc)) ?? [];
            if (live.length > 0) this.#postings.set(word, live);
            else this.#postings.delete(word);
            await Promise.resolve();
          }
        put: ''
      - find: for (const word of doc.words) this.#adjustDocFrequency(word, -1);
        put: |-
          for (const word of doc.words) {
            this.#adjustDocFrequency(word, -1);
            const postings = this.#postings.get(word) ?? [];
            postings.splice(postings.findIndex((posting) => posting.doc === doc), 1);
          }

hangul-stays-decomposed:
  stage: words
  kind: edge
  test: tokenizes decomposed Hangul as whole syllables
  belief: Korean has no accents, so it needs no normalisation.
  edits:
    words.ts:
      - find: ".normalize('NFD')"
        put: '.replace(/\P{Script=Hangul}+/gu, (run) => run.normalize(''NFD''))'
      - find: ".normalize('NFC')"
        put: '.replace(/\P{Script=Hangul}+/gu, (run) => run.normalize(''NFC''))'

drops-voicing-marks:
  stage: words
  kind: edge
  test: tokenizes decomposed kana as whole characters
  belief: A separate voicing mark is an accent.
  edits:
    words.ts:
      - find: '.toLowerCase()'
        put: '.toLowerCase().replace(/[\u3099\u309a]/g, '''')'

folds-compatible-letters:
  stage: words
  kind: edge
  test: tokenizes ligatures and full-width letters as they are
  belief: For letters, NFKC is the same as NFC.
  edits:
    words.ts:
      - find: ".normalize('NFC')"
        put: '.normalize(''NFC'').replace(/\p{L}/gu, (letter) => letter.normalize(''NFKC''))'

only-latin-accents:
  stage: words
  kind: edge
  test: tokenizes Greek and Cyrillic without accents
  belief: Only Latin letters have accents.
  edits:
    words.ts:
      - find: '/[\u0300-\u036f]/g'
        put: '/(?<=[a-z])[\u0300-\u036f]+/g'

scores-1000-matches:
  stage: rank
  test: ranks all of 1,200 matches
  belief: The best hits are among the first 1,000 matches.
  edits:
    index-of-texts.ts:
      - find: return [...matches]
        put: return [...matches].slice(0, 1_000)
