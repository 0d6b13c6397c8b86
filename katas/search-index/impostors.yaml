# yaml-language-server: $schema=../impostors.schema.json
a-failure-waits-until-it-is-late:
  stage: shards
  test: leaves out a shard whose search fails, and does not wait for it
  belief: A machine that is down may come back in time.
  edits:
    search-all.ts:
      - find: answers.set(shard, await ask(shard));
        put: answers.set(shard, await ask(shard).catch(() => new Promise<never>(() => {})));

a-hyphen-makes-two-terms:
  stage: find
  test: takes a term of several words for a phrase, also an excluded one
  belief: A term of two words is two terms.
  edits:
    query.ts:
      - find: "terms.push({ words, isExcluded: minus !== '' });"
        put: |-
          if (quoted !== undefined) terms.push({ words, isExcluded: minus !== '' });
          else terms.push(...words.map((word) => ({ words: [word], isExcluded: minus !== '' })));

a-merge-that-works-on-a-copy:
  stage: change
  test: loses and undoes nothing that is done during a merge
  belief: Nothing happens while an index is merged.
  edits:
    index-of-texts.ts:
      - find: for (const word of [...this.#postings.keys()]) {
        put: |-
          const before = new Map(this.#texts);
          for (const word of [...this.#postings.keys()]) {
      - find: await Promise.resolve();
        put: |-
          await Promise.resolve();
          this.#texts.clear();
          for (const [id, text] of before) this.#texts.set(id, text);

a-minus-in-quotes-excludes:
  stage: find
  test: 'finds a phrase with a minus inside its quotes'
  belief: 'The quotes can be taken off first.'
  edits:
    query.ts:
      - find: "minus !== ''"
        put: 'minus !== '''' || piece.startsWith(''"-'')'

a-phrase-is-its-pairs:
  stage: find
  test: does not stumble over words that come again in a phrase
  belief: If each word follows the one before it somewhere, they stand in a row.
  edits:
    index-of-texts.ts:
      - find: return first.some((place) => all.every((places, i) => places.includes(place + i)));
        put: return first.length > 0 && all.slice(1).every((places, i) => places.some((place) => all[i]?.includes(place - 1)));

a-phrase-is-its-words:
  stage: find
  test: finds words in quotes only side by side, in their order
  belief: Texts that have all the words have the phrase.
  edits:
    index-of-texts.ts:
      - find: places.includes(place + i)
        put: places.length > 0

a-text-for-each-mention:
  stage: words
  test: finds the texts that have a word, each once, and no others
  belief: A list of places is a list of texts.
  edits:
    index-of-texts.ts:
      - find: const found = new Set(alternatives.flatMap((terms) => this.#find(terms)));
        put: const found = alternatives.flatMap((terms) => this.#find(terms)).flatMap((text) => wanted.flatMap((word) => this.#placesOf(word, text)).map(() => text));

a-word-has-one-place:
  stage: find
  test: does not stumble over words that come again in a phrase
  belief: It is enough to know where a word stands first.
  edits:
    index-of-texts.ts:
      - find: places.includes(place + i)
        put: places[0] === place + i

adds-up-in-a-plain-object:
  stage: shards
  test: adds up the counts of any word
  belief: An object is empty before one puts something in.
  edits:
    search-all.ts:
      - find: 'counts: Object.fromEntries(words.map((word) => [word, total(({ counts }) => counts[word] ?? 0)])),'
        put: |-
          counts: all.reduce<Record<string, number>>((so, { counts }) => {
            for (const word of words) so[word] = (so[word] ?? 0) + (counts[word] ?? 0);
            return so;
          }, {}),

all-texts-are-as-long:
  stage: rank
  test: scores a text by BM25
  belief: The length of a text says nothing about it.
  edits:
    index-of-texts.ts:
      - find: const relative = (text.length * docs) / length;
        put: 'const relative = docs > length ? 0 : 1;'

an-alternative-without-wishes-ends-the-query:
  stage: find
  test: finds what the other alternatives want if one wants nothing
  belief: What wants nothing finds nothing.
  edits:
    index-of-texts.ts:
      - find: const found = new Set(alternatives.flatMap((terms) => this.#find(terms)));
        put: |-
          const end = alternatives.findIndex((terms) => terms.length > 0 && terms.every(({ isExcluded }) => isExcluded));
          const found = new Set(alternatives.slice(0, end < 0 ? undefined : end).flatMap((terms) => this.#find(terms)));

asks-again-who-was-late:
  stage: shards
  test: goes on without who has not counted when it is late
  belief: Who was slow once need not be slow again.
  edits:
    search-all.ts:
      - find: await inTime([...counted.keys()], (shard)
        put: await inTime(shards, (shard)

begins-with-the-first-word:
  stage: rank
  test: ‘rare common’ costs what ‘rare’ does, in a large index as in a small one
  belief: Words are looked up in the order in which they are typed.
  edits:
    index-of-texts.ts:
      - find: 'list.length < best.length ? list : best'
        put: 'list.length < best.length && list.length < 0 ? list : best'
      - find: const [first, ...others] = lists;
        put: const [first, ...others] = lists.reverse();

counts-a-word-as-often-as-it-is-asked-for:
  stage: rank
  test: counts a wanted word once, and those of all alternatives, but none that is excluded
  belief: Who types a word twice means it.
  edits:
    query.ts:
      - find: return [...new Set(wanted.flatMap(({ words }) => words))];
        put: return wanted.flatMap(({ words }) => words);

counts-mentions:
  stage: rank
  test: scores a text by BM25
  belief: The more often a word is there, the better the text.
  edits:
    index-of-texts.ts:
      - find: score += (rarity * 2.2 * often) / (often + 0.3 + 0.9 * relative);
        put: score += rarity * often;

counts-who-answers-after-all:
  stage: shards
  test: 'goes on without who has not counted when it is late'
  belief: 'The answers of a round stay as they were when it ended.'
  edits:
    search-all.ts:
      - find: '  const found ='
        put: "  const asked = counted.size;\n  const found ="
      - find: 'found.size < shards.length'
        put: 'counted.size < shards.length || found.size < asked'

crossed-out-for-ever:
  stage: change
  test: takes a text again that was removed
  belief: An id that was removed is not used again.
  edits:
    index-of-texts.ts:
      - find: return this.#texts.get(text.id) === text;
        put: return this.#texts.get(text.id) === text && !this.#gone.has(text.id);
      - find: '  #length = 0;'
        put: |-
          readonly #gone = new Set<string>();
          #length = 0;
      - find: '    if (!text) return false;'
        put: |-
          if (!text) return false;
          this.#gone.add(id);

cuts-at-blanks:
  stage: words
  test: 'takes a text apart: no signs, blanks and emoji'
  belief: Words are what stands between blanks.
  edits:
    words.ts:
      - find: '    .match(WORD) ?? [];'
        put: '    .split(/\s+/).filter((word) => word !== '''');'

drops-all-marks:
  stage: words
  test: 'takes a text apart: letters of all alphabets, with the marks that belong to them'
  belief: Marks are accents.
  edits:
    words.ts:
      - find: /[\u0300-\u036f]/g
        put: /\p{M}/gu

excluded-for-all:
  stage: find
  test: finds an excluded word only in its alternative
  belief: What is not wanted is wanted nowhere.
  edits:
    index-of-texts.ts:
      - find: const found = new Set(alternatives.flatMap((terms) => this.#find(terms)));
        put: |-
          const banned = alternatives.flat().filter(({ isExcluded }) => isExcluded);
          const found = new Set(alternatives.flatMap((terms) => this.#find(terms)).filter((text) => !banned.some(({ words }) => this.#has(text, words))));

excluded-words-are-wanted:
  stage: rank
  test: counts a wanted word once, and those of all alternatives, but none that is excluded
  belief: All words of a query are the query.
  edits:
    query.ts:
      - find: const wanted = query.flat().filter(({ isExcluded }) => !isExcluded);
        put: const wanted = query.flat();

excludes-each-word-of-a-phrase:
  stage: find
  test: finds no text with an excluded phrase
  belief: Who does not want a phrase does not want its words.
  edits:
    query.ts:
      - find: "terms.push({ words, isExcluded: minus !== '' });"
        put: |-
          if (minus) terms.push(...words.map((word) => ({ words: [word], isExcluded: true })));
          else terms.push({ words, isExcluded: false });

first-come-first:
  stage: rank
  test: puts texts that are as good as each other into the order of their ids
  belief: A sort that is stable is an order.
  edits:
    index-of-texts.ts:
      - find: 'b.score - a.score || (a.id < b.id ? -1 : 1);'
        put: b.score - a.score;

half-an-answer-passes-for-a-whole:
  stage: shards
  test: leaves out who has not found anything when it is late, and says so
  belief: The user need not know.
  edits:
    search-all.ts:
      - find: 'partial: found.size < shards.length'
        put: 'partial: found.size < counted.size && found.size === 0'

ids-as-a-dictionary-has-them:
  stage: rank
  test: puts texts that are as good as each other into the order of their ids
  belief: All ways to sort texts are the same.
  edits:
    index-of-texts.ts:
      - find: 'b.score - a.score || (a.id < b.id ? -1 : 1);'
        put: "b.score - a.score || a.id.localeCompare(b.id, 'en', { numeric: true });"

joins-shards-as-a-dictionary-would:
  stage: shards
  test: 'puts texts of different shards that are as good as each other into the order of their ids'
  belief: 'Every way to sort ids is the same.'
  edits:
    search-all.ts:
      - find: '.sort(byRank)'
        put: '.sort((a, b) => (a.score === b.score ? a.id.localeCompare(b.id) : byRank(a, b)))'

k-hits-in-all-k-from-each:
  stage: shards
  test: answers like one index that has all the texts
  belief: Ten machines with one hit each have ten hits.
  edits:
    search-all.ts:
      - find: shard.search(query, k, stats)
        put: shard.search(query, Math.ceil(k / shards.length), stats)

keeps-accents:
  stage: words
  test: 'takes a text apart: no accents, however they are written'
  belief: Who writes an accent means it.
  edits:
    words.ts:
      - find: '    .replace(/[\u0300-\u036f]/g, '''')'
        put: ''

keeps-counts-in-a-plain-object:
  stage: words
  test: finds words that mean something in JavaScript, and texts with any id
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
  test: 'takes the numbers that it is given for its own'
  belief: 'What all shards have counted is good for the next search, too.'
  edits:
    index-of-texts.ts:
      - find: '#next = 0;'
        put: "#next = 0;\n  #given: Stats | undefined;"
      - find: 'stats ?? this'
        put: '(this.#given ??= stats) ?? this'

knows-better-than-who-asks:
  stage: rank
  test: takes the numbers that it is given for its own
  belief: An index knows its texts.
  edits:
    index-of-texts.ts:
      - find: const known = stats ?? this.stats(wanted);
        put: 'const known = stats === undefined ? this.stats(wanted) : this.stats(wanted);'

knows-only-english:
  stage: words
  test: 'takes a text apart: letters of all alphabets, with the marks that belong to them'
  belief: Letters go from a to z.
  edits:
    words.ts:
      - find: '[\p{L}\p{M}\p{Nd}]'
        put: '[a-z0-9]'

leaves-words-in-pieces:
  stage: words
  test: 'takes a text apart: letters of all alphabets, with the marks that belong to them'
  belief: What was taken apart need not be put together again.
  edits:
    words.ts:
      - find: "    .normalize('NFC')"
        put: ''

local-frequencies:
  stage: shards
  test: answers like one index that has all the texts
  belief: Each machine knows best what is rare.
  edits:
    search-all.ts:
      - find: (shard) => shard.search(query, k, stats)
        put: async (shard) => shard.search(query, k, (await shard.stats(words)) ?? stats)

looks-at-all-to-remove-one:
  stage: change
  test: removing a text costs the same in a large index as in a small one
  belief: To find what is to be removed, one looks through all.
  edits:
    index-of-texts.ts:
      - find: const text = this.#texts.get(id);
        put: 'const text = this.#texts.has(id) ? [...this.#texts.values()].find((one) => one.id === id) : undefined;'

looks-for-the-query-as-it-was-typed:
  stage: words
  test: takes the query apart as it does the texts
  belief: Only the texts need to be prepared.
  edits:
    query.ts:
      - find: const words = wordsOf(quoted ?? plain);
        put: const words = (quoted ?? plain).match(/[\p{L}\p{M}\p{Nd}]+/gu) ?? [];

never-tidies-up:
  stage: change
  test: searches after a merge as if what is gone had never been there
  belief: What is not found does no harm.
  edits:
    index-of-texts.ts:
      - find: ?.filter(({ text }) => this.#isThere(text)) ?? [];
        put: ?.filter(({ text }) => text.number >= 0) ?? [];

one-after-the-other:
  stage: shards
  test: asks all at once, in two rounds
  belief: Ten short questions take no time.
  edits:
    search-all.ts:
      - find: |-
          const asked = shards.map(async (shard) => {
            answers.set(shard, await ask(shard));
          });
        put: |-
          let before: Promise<unknown> = Promise.resolve();
          const asked = shards.map((shard) => {
            before = before.then(async () => void answers.set(shard, await ask(shard)));
            return before;
          });

one-failure-is-a-failure:
  stage: shards
  test: leaves out a shard whose search fails, and does not wait for it
  belief: An answer that is not whole is none.
  edits:
    search-all.ts:
      - find: Promise.allSettled(asked)
        put: Promise.all(asked)

only-the-second-round-counts:
  stage: shards
  test: goes on without who has not counted when it is late
  belief: Who answered when asked was there.
  edits:
    search-all.ts:
      - find: 'partial: found.size < shards.length'
        put: 'partial: found.size < counted.size'

or-binds-more-than-and:
  stage: find
  test: finds alternatives of several words
  belief: ‘a b OR c’ is a, and b or c.
  edits:
    query.ts:
      - find: if (piece === 'OR') alternatives.push((terms = []));
        put: if (piece === 'OR') alternatives.push((terms = terms.slice(0, -1)));

or-in-quotes:
  stage: find
  test: takes OR in quotes for a word
  belief: OR is an operator, wherever it stands.
  edits:
    query.ts:
      - find: if (piece === 'OR')
        put: if (piece === 'OR' || piece === '"OR"')

or-in-small-letters:
  stage: find
  test: finds ‘or’ in small letters as a word
  belief: People do not think of capitals.
  edits:
    query.ts:
      - find: if (piece === 'OR')
        put: if (piece.toLowerCase() === 'or')

pauses-between-reading-and-writing:
  stage: change
  test: 'loses and undoes nothing that is done during a merge'
  belief: 'It makes no difference where a merge pauses.'
  edits:
    index-of-texts.ts:
      - find: 'if (left.length > 0)'
        put: "await Promise.resolve();\n      if (left.length > 0)"

punctuation-belongs-to-the-script:
  stage: words
  test: 'takes a text apart: no punctuation of Han and kana texts'
  belief: 'Script_Extensions is the more complete Script.'
  edits:
    words.ts:
      - find: 'Script=Han'
        put: 'Script_Extensions=Han'

replaces-nothing:
  stage: change
  test: replaces the text of an id that is added again
  belief: To add is to add.
  edits:
    index-of-texts.ts:
      - find: '    this.remove(id);'
        put: '    if (this.#texts.has(id)) this.#texts.delete(id);'

signs-match-nothing:
  stage: find
  test: finds the same with terms in which there is no word
  belief: A term that is in no text is in no text.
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
  test: 'takes a text apart: each Han and kana sign alone'
  belief: All texts have blanks between their words.
  edits:
    words.ts:
      - find: '`${SIGN}|(?:(?!${SIGN})[\p{L}\p{M}\p{Nd}])+`'
        put: '`[\p{L}\p{M}\p{Nd}]+`'

takes-k-and-then-sorts:
  stage: rank
  test: returns the k best, or as many as there are, the best first
  belief: Ten hits are ten hits.
  edits:
    index-of-texts.ts:
      - find: '    return [...found]'
        put: |-
          return [...found]
            .slice(0, k)

the-deleted-count-until-the-merge:
  stage: change
  test: counts what is gone nowhere, at once
  belief: A few texts more or less change no order.
  edits:
    index-of-texts.ts:
      - find: for (const word of text.words) this.#count(word, -1);
        put: if (text.words.size < 0) this.#count('', -1);

the-length-of-the-deleted-stays:
  stage: change
  test: counts what is gone nowhere, at once
  belief: The mean length hardly changes.
  edits:
    index-of-texts.ts:
      - find: this.#length -= text.length;
        put: this.#length -= 0;

tidies-up-only-what-was-removed:
  stage: change
  test: 'searches after a merge as if what is gone had never been there'
  belief: 'Only remove leaves something to tidy up.'
  edits:
    index-of-texts.ts:
      - find: '#next = 0;'
        put: "#next = 0;\n  readonly #untidy = new Set<string>();"
      - find: 'this.remove(id);'
        put: 'this.remove(id, true);'
      - find: 'remove(id: string)'
        put: 'remove(id: string, isReplaced = false)'
      - find: 'return true;'
        put: "if (!isReplaced) for (const word of text.words) this.#untidy.add(word);\n    return true;"
      - find: '[...this.#postings.keys()]'
        put: '[...this.#untidy]'

waits-for-all:
  stage: shards
  test: leaves out who has not found anything when it is late, and says so
  belief: All will answer in the end.
  edits:
    search-all.ts:
      - find: await Promise.race([Promise.allSettled(asked), late]);
        put: await Promise.race([Promise.allSettled(asked), late.then(() => new Promise(() => {}))]);

shard-ids-ignore-case:
  stage: shards
  test: keeps the hits of different shards whose ids are almost the same
  belief: Case does not matter in an id.
  edits:
    search-all.ts:
      - find: '[...found.values()].flat()'
        put: '[...new Map([...found.values()].flat().map((hit) => [hit.id.toLowerCase(), hit])).values()]'

ids-are-trimmed:
  stage: words
  test: keeps apart ids that differ only in case, spaces, leading zeros or Unicode form
  belief: Spaces around an id are a typing mistake.
  edits:
    index-of-texts.ts:
      - find: '#texts.set(id,'
        put: '#texts.set(id.trim(),'
      - find: '#texts.get(id)'
        put: '#texts.get(id.trim())'
      - find: '#texts.delete(id)'
        put: '#texts.delete(id.trim())'
      - find: get(text.id)
        put: get(text.id.trim())

shard-ids-are-trimmed:
  stage: shards
  test: keeps the hits of different shards whose ids are almost the same
  belief: Spaces around an id are a typing mistake.
  edits:
    search-all.ts:
      - find: '[...found.values()].flat()'
        put: '[...new Map([...found.values()].flat().map((hit) => [hit.id.trim(), hit])).values()]'

ids-are-normalized:
  stage: words
  test: keeps apart ids that differ only in case, spaces, leading zeros or Unicode form
  belief: Two ids that look the same are the same.
  edits:
    index-of-texts.ts:
      - find: '#texts.set(id,'
        put: '#texts.set(id.normalize(),'
      - find: '#texts.get(id)'
        put: '#texts.get(id.normalize())'
      - find: '#texts.delete(id)'
        put: '#texts.delete(id.normalize())'
      - find: get(text.id)
        put: get(text.id.normalize())

shard-ids-are-normalized:
  stage: shards
  test: keeps the hits of different shards whose ids are almost the same
  belief: Two ids that look the same are the same.
  edits:
    search-all.ts:
      - find: '[...found.values()].flat()'
        put: '[...new Map([...found.values()].flat().map((hit) => [hit.id.normalize(), hit])).values()]'

same-words-are-no-change:
  stage: change
  test: replaces a text by one with the same words in another order or number
  belief: A text with the same words needs no new postings.
  edits:
    index-of-texts.ts:
      - find: |2-
              this.remove(id);
              const words = wordsOf(text);
        put: |2-
              const words = wordsOf(text);
              const old = this.#texts.get(id);
              if (old?.length === words.length && old.words.size === new Set(words).size)
                if (words.every((word) => old.words.has(word))) return;
              this.remove(id);

merge-only-once:
  stage: change
  test: cleans up after replaced texts whose ids are still there, also in a second merge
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
  test: cleans up after replaced texts whose ids are still there, also in a second merge
  belief: A posting is live as long as its id is in the index.
  edits:
    index-of-texts.ts:
      - find: .filter(({ text }) => this.#isThere(text))
        put: .filter(({ text }) => this.#texts.has(text.id))

phrase-joined:
  stage: find
  test: tells a phrase from the word that has the same letters
  belief: Terms with the same letters are the same term.
  edits:
    query.ts:
      - find: else if (words.length > 0) terms
        put: |-
          else if (words.length > 0 && !terms.some((term) => term.words.join('') === words.join('') && term.isExcluded === (minus !== '')))
           terms

numeric-ids-are-numbers:
  stage: words
  test: keeps apart ids that differ only in case, spaces, leading zeros or Unicode form
  belief: An id of digits can be stored as a number.
  edits:
    index-of-texts.ts:
      - find: '.map((text) => ({ id: text.id,'
        put: '.map((text) => ({ id: /^\d+$/.test(text.id) ? String(Number(text.id)) : text.id,'

ranks-by-rounded-scores:
  stage: rank
  test: ranks by scores that differ only in the eighth decimal
  belief: Scores that agree to three decimals are a tie.
  edits:
    index-of-texts.ts:
      - find: b.score - a.score ||
        put: Math.round(b.score * 1_000) - Math.round(a.score * 1_000) ||

failed-shard-is-never-asked-again:
  stage: shards
  test: asks a shard again that failed in an earlier search
  belief: A shard that has failed once is down.
  edits:
    search-all.ts:
      - find: '    answers.set(shard, await ask(shard));'
        put: |2-
              if (down.has(shard)) return;
              try {
                answers.set(shard, await ask(shard));
              } catch {
                down.add(shard);
              }
      - find: /** What the shards answer
        put: |-
          const down = new WeakSet<Shard>();

          /** What the shards answer

caches-stats-by-query:
  stage: shards
  test: uses current statistics when a query is repeated
  belief: The statistics of a query can be reused when it is repeated.
  edits:
    search-all.ts:
      - find: (shard) => shard.stats(words)
        put: (shard) => statsOf(shard, words)
      - find: /** What the shards answer
        put: |-
          const cached = new WeakMap<Shard, { key: string; stats: Promise<Stats> }>();
          const statsOf = (shard: Shard, words: string[]): Promise<Stats> => {
            const key = words.join(' ');
            const known = cached.get(shard);
            const stats = known?.key === key ? known.stats : shard.stats(words);
            cached.set(shard, { key, stats });
            return stats;
          };

          /** What the shards answer

merges-by-rounded-scores:
  stage: shards
  test: merges the hits of shards by their exact scores
  belief: Scores that agree to six decimals are a tie.
  edits:
    search-all.ts:
      - find: .sort(byRank)
        put: '.sort((a, b) => byRank({ ...a, score: +a.score.toFixed(6) }, { ...b, score: +b.score.toFixed(6) }))'
