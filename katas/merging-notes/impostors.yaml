# yaml-language-server: $schema=../impostors.schema.json
a-deleted-letter-takes-along-what-hangs-on-it:
  stage: write
  test: keeps what is written into a stretch that somebody else deletes
  belief: What belongs to a deleted word is deleted with it.
  edits:
    shared-text.ts:
      - find: if (isNext) letters.push(twig);
        put: |-
          if (isNext) letters.push(twig);
          else if (twig !== this.#root && twig.char === null && twig.before.length > 0) letters.push(twig);

adds-fractions:
  stage: count
  test: refuses with a RangeError what is no safe integer, and counts none of it
  belief: A number is a number.
  edits:
    counter.ts:
      - find: if (!Number.isSafeInteger(n)) throw
        put: if (!Number.isFinite(n)) throw

adds-what-is-too-great-to-be-exact:
  stage: count
  test: refuses with a RangeError what is no safe integer, and counts none of it
  belief: Whatever has no fraction is exact.
  edits:
    counter.ts:
      - find: if (!Number.isSafeInteger(n)) throw
        put: if (!Number.isInteger(n)) throw

adds-what-it-merges:
  stage: count
  test: counts nothing twice when two go on merging each other
  belief: To merge two counts is to add them.
  edits:
    counter.ts:
      - find: 'added: Math.max(known.added, added),'
        put: 'added: known.added + added,'

an-old-state-turns-the-count-back:
  stage: collect
  test: does not bring back what was removed when a late state comes in between
  belief: What a state says of its replicas is the latest.
  edits:
    live-edits.ts:
      - find: this.#seen.set(replica, Math.max(count, this.#seen.get(replica) ?? 0));
        put: this.#seen.set(replica, count);

calls-itself-for-each-letter:
  stage: write
  test: takes 15,000 characters at once, and hands them on
  belief: A tree is read by a function that calls itself.
  edits:
    shared-text.ts:
      - find: |-
          const todo = [{ twig: this.#root, isNext: false }];
          const open = (twigs: readonly Twig[]) => twigs.map((twig) => ({ twig, isNext: false }));
          for (let item = todo.pop(); item; item = todo.pop()) {
            const { twig, isNext } = item;
            if (isNext) letters.push(twig);
            else todo.push(...open(twig.after), { twig, isNext: true }, ...open(twig.before));
          }
        put: |-
          const read = (twig: Twig): void => {
            twig.before.forEach(read);
            letters.push(twig);
            twig.after.forEach(read);
          };
          read(this.#root);

counts-from-0-after-a-restart:
  stage: count
  test: a counter that is made anew from its last state goes on from there
  belief: What this replica has counted is in a field of its own, and merging is about others.
  edits:
    counter.ts:
      - find: const { added, taken } = this.#countOf(this.#replica);
        put: const { added, taken } = this.#own;
      - find: 'readonly #replica: string;'
        put: |-
          #own = { added: 0, taken: 0 };
          readonly #replica: string;
      - find: 'this.#counts.set(this.#replica, { added: added + Math.max(n, 0), taken: taken + Math.max(-n, 0) });'
        put: |-
          this.#own = { added: added + Math.max(n, 0), taken: taken + Math.max(-n, 0) };
          this.#counts.set(this.#replica, this.#own);

counts-its-own-writes:
  stage: look-up
  test: shows what bob has set after having seen what ann had set, however often that was
  belief: Who has written more has written later.

deletes-by-place:
  stage: write
  test: deletes a character once that two have deleted
  belief: To delete is to take away what stands at a place.
  edits:
    shared-text.ts:
      - find: if (letter.char === null) known.char = null;
        put: |-
          if (letter.char !== null || known.char !== null) {
            if (letter.char === null) known.char = null;
          } else if (!this.#both.has(letter.name)) {
            this.#both.add(letter.name);
            const next = this.#read().find(({ char }) => char !== null && char !== 'a');
            if (next) next.char = null;
          }
      - find: 'readonly #replica: string;'
        put: |-
          readonly #both = new Set<string>();
            readonly #replica: string;

deletes-only-what-is-shown:
  stage: look-up
  test: deletes with the text that is shown the others that were seen
  belief: One deletes what one sees.
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: |-
          const others = this.#edits.textsOf(key).sort().slice(0, -1);
          this.#edits.erase(key);
          for (const text of others) this.#edits.write(key, text);

every-add-is-kept:
  stage: forget
  test: the state of a set stays as long as what is in it, though much is added again and removed
  belief: An add is a fact, and facts are kept until somebody removes the value.
  edits:
    live-edits.ts:
      - find: this.erase(key);
        put: if (text !== 'added') this.erase(key);
    shared-set.ts:
      - find: this.#edits.write(value, '');
        put: this.#edits.write(value, 'added');

every-letter-follows-another:
  stage: write
  test: keeps two words whole that are written backwards at one place
  belief: 'A letter comes after the one that was in front of it: nothing else is needed.'
  edits:
    shared-text.ts:
      - find: "next && left.after.length > 0 ? [next, 'before'] : [left, 'after'];"
        put: "next && left.after.length < 0 ? [next, 'before'] : [left, 'after'];"
      - find: 'siblings.sort((a, b) => (a.name < b.name ? -1 : 1));'
        put: 'siblings.sort((a, b) => parseInt(b.name) - parseInt(a.name) || (a.name < b.name ? -1 : 1));'

forgets-who-has-nothing-left:
  stage: forget
  test: a phone that comes back after long brings back nothing, hears what is gone, and what it added comes in
  belief: After a hundred edits everybody has heard of the first.
  edits:
    live-edits.ts:
      - find: const fresh = live.filter((edit) => !has(this.#seen, edit));
        put: |-
          for (const [replica, count] of this.#seen) {
            if (count >= 100 && replica !== this.#replica && !this.#live.some((edit) => edit.replica === replica)) this.#seen.delete(replica);
          }
          const fresh = live.filter((edit) => !has(this.#seen, edit));

forgets-whom-it-has-nothing-of:
  stage: collect
  test: removes with a value all that was added of it and seen, whoever did it
  belief: Who has nothing in the set need not be remembered.
  edits:
    live-edits.ts:
      - find: 'return { seen: [...this.#seen], live: this.#live.map((edit) => ({ ...edit })) };'
        put: |-
          const seen = [...this.#seen].filter(([replica]) => this.#live.some((edit) => edit.replica === replica));
          return { seen, live: this.#live.map((edit) => ({ ...edit })) };

goes-on-from-its-last-living-letter:
  stage: write
  test: 'keeps what is written after a restart though the last characters before it were deleted'
  belief: 'The number of a deleted letter is free again.'
  edits:
    shared-text.ts:
      - find: 'readonly #replica: string;'
        put: "readonly #replica: string;\n  #next = 0;"
      - find: '${this.#twigs.size}'
        put: '${this.#next++}'
      - find: 'if (letter.char === null)'
        put: "if (letter.char !== null) this.#next = Math.max(this.#next, parseInt(letter.name) + 1);\n      if (letter.char === null)"

greatest-number-wins:
  stage: count
  test: adds up what two have counted without knowledge of each other
  belief: The greater number is the newer one.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica && '';

greatest-total-wins:
  stage: count
  test: sees what was taken away after it was added
  belief: The total of a replica only ever grows.
  edits:
    counter.ts:
      - find: 'this.#counts.set(this.#replica, { added: added + Math.max(n, 0), taken: taken + Math.max(-n, 0) });'
        put: 'this.#counts.set(this.#replica, { added: added + n, taken });'

half-an-emoji:
  stage: write
  test: counts an emoji as one character, and never cuts it in two
  belief: A text is an array of characters.
  edits:
    shared-text.ts:
      - find: for (const char of text) {
        put: for (const char of text.split('')) {

hangs-up-what-it-is-given:
  stage: write
  test: a text shares nothing with the states that it returns and is given
  belief: A letter that has arrived belongs to whoever got it.
  edits:
    shared-text.ts:
      - find: 'const grow = (letter: Letter): Twig => ({ ...letter, before: [], after: [] });'
        put: 'const grow = (letter: Letter): Twig => Object.assign(letter, { before: [], after: [] });'

hears-nothing-from-its-own-name:
  stage: look-up
  test: a map that is made anew from its last state goes on from there
  belief: What comes from me I know already.
  edits:
    shared-map.ts:
      - find: return this.#edits.state();
        put: 'return Object.assign(this.#edits.state(), { from: this.#replica });'
      - find: this.#edits.merge(state);
        put: 'if ((state as { from?: string }).from !== this.#replica) this.#edits.merge(state);'
      - find: this.#edits = new LiveEdits(replica);
        put: |-
          this.#edits = new LiveEdits(replica);
          this.#replica = replica;
      - find: 'readonly #edits: LiveEdits;'
        put: |-
          readonly #replica: string;
            readonly #edits: LiveEdits;

hides-what-was-deleted:
  stage: write
  test: has deleted characters in no state any more, and does not bring them back
  belief: What is not shown is gone.
  edits:
    shared-text.ts:
      - find: 'const grow = (letter: Letter): Twig => ({ ...letter, before: [], after: [] });'
        put: 'const grow = (letter: Letter): Twig => ({ ...letter, was: letter.char, before: [], after: [] }) as Twig;'
      - find: map(({ name, parent, side, char }) => ({ name, parent, side, char }));
        put: map(({ before, after, ...letter }) => letter);

in-on-both-sides-is-in:
  stage: collect
  test: keeps on both sides what each has added alone
  belief: What one side lacks was removed there.
  edits:
    live-edits.ts:
      - find: theirNames.has(nameOf(edit)) || !has(theirs, edit)
        put: theirNames.has(nameOf(edit)) && has(theirs, edit)

in-on-either-side-is-in:
  stage: collect
  test: does not bring back what one has removed because another still has it
  belief: To merge two sets is to unite them.
  edits:
    live-edits.ts:
      - find: const kept = this.#live.filter((edit) => theirNames.has(nameOf(edit)) || !has(theirs, edit));
        put: const kept = this.#live.filter((edit) => theirNames.has(nameOf(edit)) || theirs.size >= 0);

inserts-nothing-anywhere:
  stage: write
  test: 'refuses a place and a count that the text has no room for with a RangeError, and does nothing'
  belief: 'Where there is nothing to write, there is nothing to check.'
  edits:
    shared-text.ts:
      - find: 'const all ='
        put: "if (text === '') return;\n    const all ="

joins-accents-to-their-letters:
  stage: write
  test: 'takes each code point for a character, also an accent, a joiner and U+0000'
  belief: 'A character is what looks like one.'
  edits:
    shared-text.ts:
      - find: 'of text)'
        put: 'of text.normalize())'

joins-name-and-number:
  stage: collect
  test: a set takes any text for the name of a replica
  belief: A name and a number make a name that is used once.
  edits:
    live-edits.ts:
      - find: '#live: readonly Edit[] = [];'
        put: |-
          #live: readonly Edit[] = [];
            readonly #names = new Set<string>();
      - find: const fresh = live.filter((edit) => !has(this.#seen, edit));
        put: |-
          const fresh = live.filter((edit) => !has(this.#seen, edit) && !this.#names.has(edit.replica + edit.number));
          for (const edit of live) this.#names.add(edit.replica + edit.number);

joins-name-and-number-of-what-it-has:
  stage: collect
  test: a set keeps apart replicas whose names run together with numbers
  belief: A name and a number make a name that is used once.
  edits:
    live-edits.ts:
      - find: '`${number} ${replica}`;'
        put: '`${replica}${number}`;'

keeps-a-journal:
  stage: forget
  test: what was removed from a set is written in no state any more
  belief: 'A journal of all edits does no harm: it only helps to find mistakes.'
  edits:
    live-edits.ts:
      - find: 'live: Edit[];'
        put: |-
          live: Edit[];
            journal?: string[];
      - find: 'return { seen: [...this.#seen], live:'
        put: 'return { journal: this.#journal.slice(-5), seen: [...this.#seen], live:'
      - find: 'readonly #replica: string;'
        put: |-
          readonly #journal: string[] = [];
            readonly #replica: string;
      - find: this.#seen.set(this.#replica, number);
        put: |-
          this.#seen.set(this.#replica, number);
          if (text === '') this.#journal.push(key);

keeps-counts-in-a-plain-object:
  stage: count
  test: a counter takes any text for the name of a replica
  belief: An object is a map from names to values.
  edits:
    counter.ts:
      - find: 'readonly #counts = new Map<string, { added: number; taken: number }>();'
        put: |-
          readonly #table: Record<string, { added: number; taken: number }> = {};
            readonly #counts = {
              get: (name: string) => this.#table[name],
              set: (name: string, count: { added: number; taken: number }) => (this.#table[name] = count),
              values: () => Object.values(this.#table),
              [Symbol.iterator]: () => Object.entries(this.#table)[Symbol.iterator](),
            };

keeps-the-edits-that-it-was-given:
  stage: collect
  test: a set shares nothing with the states that it returns and is given
  belief: 'A state is a message: once it has arrived, it belongs to whoever got it.'
  edits:
    live-edits.ts:
      - find: this.#live = [...kept, ...fresh.map((edit) => ({ ...edit }))];
        put: this.#live = [...kept, ...fresh];

last-to-arrive-wins:
  stage: count
  test: a counter takes no harm from a state that comes twice, late, or back to whom it came from
  belief: What arrives last was sent last.
  edits:
    counter.ts:
      - find: 'added: Math.max(known.added, added),'
        put: 'added: known.added > added ? added : Math.max(known.added, added),'

marks-what-was-deleted:
  stage: forget
  test: the state of a map stays as long as what is in it, though texts are replaced and deleted
  belief: One has to remember what was deleted, or it comes back.
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: if (this.get(key) !== undefined) this.#edits.write(key, '\0');
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key).filter((text) => text !== '\0').sort().at(-1);

marks-what-was-removed:
  stage: forget
  test: the state of a set stays as long as what is in it, though much is added again and removed
  belief: One has to remember what was removed, or it comes back.
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: if (this.values().includes(value)) this.#edits.write(value, 'removed');
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.filter((key) => this.#edits.textsOf(key).includes('')).sort();

numbers-its-edits-from-1-after-a-restart:
  stage: collect
  test: a set that is made anew from its last state goes on from there
  belief: A counter in a field counts the edits of a replica.
  edits:
    live-edits.ts:
      - find: const number = (this.#seen.get(this.#replica) ?? 0) + 1;
        put: const number = ++this.#count;
      - find: 'readonly #replica: string;'
        put: |-
          #count = 0;
            readonly #replica: string;

numbers-its-letters-from-0-after-a-restart:
  stage: write
  test: a text that is made anew from its last state goes on from there
  belief: A counter in a field counts the letters of a replica.
  edits:
    shared-text.ts:
      - find: '`${this.#twigs.size} ${this.#replica}`'
        put: '`${this.#count++} ${this.#replica}`'
      - find: 'readonly #replica: string;'
        put: |-
          #count = 0;
            readonly #replica: string;

orders-letters-as-a-dictionary-does:
  stage: write
  test: 'puts two pieces into one order though the names of their replicas look alike'
  belief: 'localeCompare gives 0 only for the same name.'
  edits:
    shared-text.ts:
      - find: '(a.name < b.name ? -1 : 1)'
        put: 'a.name.localeCompare(b.name)'

own-letters-first:
  stage: write
  test: keeps two words whole that are written forwards at one place
  belief: Where two write at one place, mine comes first.
  edits:
    shared-text.ts:
      - find: 'siblings.sort((a, b) => (a.name < b.name ? -1 : 1));'
        put: |-
          const isOwn = ({ name }: Twig) => (name.endsWith(` ${this.#replica}`) ? 0 : 1);
          siblings.sort((a, b) => isOwn(a) - isOwn(b) || (a.name < b.name ? -1 : 1));

places-as-fractions:
  stage: write
  test: takes 1,000 characters one by one, each in the middle
  belief: Between two numbers there is always a third.

remembers-the-text-before:
  stage: forget
  test: what was replaced or deleted in a map is written in no state any more
  belief: The text before is kept for undo.
  edits:
    live-edits.ts:
      - find: 'readonly text: string;'
        put: |-
          readonly text: string;
            readonly before?: string;
      - find: this.erase(key);
        put: |-
          const before = this.textsOf(key).join();
          this.erase(key);
      - find: '{ replica: this.#replica, number, key, text }'
        put: "{ replica: this.#replica, number, key, text, ...(text !== '' && { before }) }"

removal-wins:
  stage: collect
  test: keeps a value that was not there, if one adds it while another removes it
  belief: Who removes something has a reason.
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: this.#edits.write(value, 'removed');
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.filter((key) => !this.#edits.textsOf(key).includes('removed')).sort();

removed-once-is-removed-for-ever:
  stage: collect
  test: has what was added and not removed, each once, in the order of sort()
  belief: A list of what was removed settles the matter.
  edits:
    shared-set.ts:
      - find: this.#edits.write(value, '');
        put: if (!this.#edits.textsOf(value).includes('removed')) this.#edits.write(value, '');
      - find: this.#edits.erase(value);
        put: this.#edits.write(value, 'removed');
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.filter((key) => !this.#edits.textsOf(key).includes('removed')).sort();

removes-only-what-it-has-added-itself:
  stage: collect
  test: removes with a value all that was added of it and seen, whoever did it
  belief: Everyone answers for their own edits.
  edits:
    live-edits.ts:
      - find: this.#live = this.#live.filter((edit) => edit.key !== key);
        put: this.#live = this.#live.filter((edit) => edit.key !== key || (edit.text === '' && edit.replica !== this.#replica));

returns-its-own-edits:
  stage: collect
  test: a set shares nothing with the states that it returns and is given
  belief: A new array is a copy.
  edits:
    live-edits.ts:
      - find: 'live: this.#live.map((edit) => ({ ...edit }))'
        put: 'live: [...this.#live]'

returns-what-it-works-with:
  stage: count
  test: a counter shares nothing with the states that it returns and is given
  belief: Nobody changes what a getter returns.
  edits:
    counter.ts:
      - find: 'readonly #counts = new Map'
        put: |-
          readonly #told: CounterState = [];
            readonly #counts = new Map
      - find: return [...this.#counts].map(([replica, { added, taken }]) => [replica, added, taken]);
        put: |-
          for (const [i, [replica, { added, taken }]] of [...this.#counts].entries()) this.#told[i] = [replica, added, taken];
          return this.#told;

says-only-that-it-is-wrong:
  stage: count
  test: refuses with a RangeError what is no safe integer, and counts none of it
  belief: Whoever reads the error knows what they have done.
  edits:
    counter.ts:
      - find: '`only whole numbers can be added, not ${n}`'
        put: "'only whole numbers can be added'"

sends-a-map:
  stage: count
  test: a counter has a state of plain data
  belief: A Map is data.
  edits:
    counter.ts:
      - find: return [...this.#counts].map(([replica, { added, taken }]) => [replica, added, taken]);
        put: return new Map([...this.#counts].map(([replica, { added, taken }]) => [replica, [added, taken]])) as never;
      - find: for (const [replica, added, taken] of state) {
        put: for (const [replica, [added, taken]] of state as unknown as Map<string, [number, number]>) {

settles-ties-as-a-dictionary-does:
  stage: look-up
  test: 'shows the same one of two texts though they, and the names of their replicas, look alike'
  belief: 'localeCompare gives 0 only for the same text.'
  edits:
    shared-map.ts:
      - find: '.sort()'
        put: '.sort((a, b) => a.localeCompare(b))'

sorts-as-a-dictionary-does:
  stage: collect
  test: has what was added and not removed, each once, in the order of sort()
  belief: Every way to sort texts is the same.
  edits:
    shared-set.ts:
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.sort((a, b) => a.localeCompare(b));

sorts-its-values-once:
  stage: collect
  test: returns its values in an array that belongs to the caller
  belief: What has not changed need not be sorted again.
  edits:
    shared-set.ts:
      - find: return this.#edits.keys.sort();
        put: return (this.#sorted ??= this.#edits.keys.sort());
      - find: 'readonly #edits: LiveEdits;'
        put: |-
          #sorted: string[] | undefined;
            readonly #edits: LiveEdits;
      - find: this.#edits.write(value, '');
        put: |-
          this.#sorted = undefined;
          this.#edits.write(value, '');
      - find: this.#edits.erase(value);
        put: |-
          this.#sorted = undefined;
          this.#edits.erase(value);
      - find: this.#edits.merge(state);
        put: |-
          this.#sorted = undefined;
          this.#edits.merge(state);

splits-names-at-a-blank:
  stage: write
  test: 'a text goes on from its last state under any name'
  belief: 'No name has the separator in it.'
  edits:
    shared-text.ts:
      - find: 'readonly #replica: string;'
        put: "readonly #replica: string;\n  #next = 0;"
      - find: '${this.#twigs.size}'
        put: '${this.#next++}'
      - find: 'if (letter.char === null)'
        put: "if (letter.name.split(' ')[1] === this.#replica) this.#next = Math.max(this.#next, parseInt(letter.name) + 1);\n      if (letter.char === null)"

stretches-places-to-fit:
  stage: write
  test: refuses a place and a count that the text has no room for with a RangeError, and does nothing
  belief: Who writes behind the end means the end.
  edits:
    shared-text.ts:
      - find: requireRoom(count, shown.length - at);
        put: if (!(count >= 0)) requireRoom(count, shown.length - at);

tells-only-its-own-count:
  stage: count
  test: a counter passes on what it has merged
  belief: Each replica speaks for itself; the others will come by.
  edits:
    counter.ts:
      - find: return [...this.#counts].map(([replica, { added, taken }]) => [replica, added, taken]);
        put: return [...this.#counts].filter(([replica]) => replica === this.#replica).map(([replica, { added, taken }]) => [replica, added, taken]);

tells-only-its-own-edits:
  stage: collect
  test: a set passes on what it has merged
  belief: Each replica speaks for itself; the others will come by.
  edits:
    live-edits.ts:
      - find: 'return { seen: [...this.#seen], live: this.#live.map((edit) => ({ ...edit })) };'
        put: |-
          const isOwn = ({ replica }: { replica: string }) => replica === this.#replica;
          return { seen: [...this.#seen].filter(([replica]) => isOwn({ replica })), live: this.#live.filter(isOwn).map((edit) => ({ ...edit })) };

tells-only-its-own-letters:
  stage: write
  test: a text passes on what it has merged
  belief: Each replica speaks for itself; the others will come by.
  edits:
    shared-text.ts:
      - find: return [...this.#twigs.values()].map(
        put: return [...this.#twigs.values()].filter(({ name }) => name.endsWith(` ${this.#replica}`)).map(

the-empty-text-is-none:
  stage: look-up
  test: gets the text that was set last, and undefined where there is none
  belief: What is falsy is not there.
  edits:
    shared-map.ts:
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key).sort().at(-1) || undefined;

the-latest-state-has-the-letters:
  stage: write
  test: has deleted characters in no state any more, and does not bring them back
  belief: What arrives is newer than what is there.
  edits:
    shared-text.ts:
      - find: if (letter.char === null) known.char = null;
        put: known.char = letter.char;

the-same-text-need-not-be-set:
  stage: look-up
  test: keeps ‘Ann’, set while somebody else deletes ‘Ann’
  belief: To set what is there is to do nothing.
  edits:
    shared-map.ts:
      - find: this.#edits.write(key, text);
        put: if (this.get(key) !== text) this.#edits.write(key, text);

throws-the-loser-away:
  stage: look-up
  test: shows what ann has set once what bob had set is deleted by somebody who knew only that
  belief: What is not shown is not needed.
  edits:
    live-edits.ts:
      - find: this.#live = [...kept, ...fresh.map((edit) => ({ ...edit }))];
        put: |-
          const all = [...kept, ...fresh.map((edit) => ({ ...edit }))];
          this.#live = all.filter((edit) => !all.some((other) => other.key === edit.key && other.text > edit.text));

ties-go-to-ones-own:
  stage: look-up
  test: shows the same one of two texts that were set without knowledge of each other
  belief: Where nobody is right, I am.
  edits:
    shared-map.ts:
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key)[0];

values-in-the-order-of-arrival:
  stage: collect
  test: has what was added and not removed, each once, in the order of sort()
  belief: A set has no order.
  edits:
    shared-set.ts:
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys;

what-is-there-need-not-be-added:
  stage: collect
  test: keeps a value that was there already, if one adds it while another removes it
  belief: To add what is there is to do nothing.
  edits:
    shared-set.ts:
      - find: this.#edits.write(value, '');
        put: if (!this.#edits.keys.includes(value)) this.#edits.write(value, '');

counter-names-ignore-case:
  stage: count
  test: adds up the counts of replicas whose names are almost the same
  belief: Case does not matter in a name.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.toLowerCase();

set-names-ignore-case:
  stage: collect
  test: a set takes any text for the name of a replica
  belief: Case does not matter in a name.
  edits:
    shared-set.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.toLowerCase())

map-names-ignore-case:
  stage: look-up
  test: a map takes any text for the name of a replica
  belief: Case does not matter in a name.
  edits:
    shared-map.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.toLowerCase())

text-names-ignore-case:
  stage: write
  test: a text takes any text for the name of a replica
  belief: Case does not matter in a name.
  edits:
    shared-text.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.toLowerCase();

map-keys-ignore-case:
  stage: look-up
  test: a map keeps apart keys that differ only in case, spaces, leading zeros or Unicode form
  belief: Case does not matter in a key.
  edits:
    live-edits.ts:
      - find: edit.key === key
        put: edit.key.toLowerCase() === key.toLowerCase()

counter-names-are-trimmed:
  stage: count
  test: adds up the counts of replicas whose names are almost the same
  belief: Spaces around a name are a typing mistake.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.trim();

counter-names-are-normalized:
  stage: count
  test: adds up the counts of replicas whose names are almost the same
  belief: Two names that look the same are the same.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.normalize();

set-names-are-normalized:
  stage: collect
  test: a set takes any text for the name of a replica
  belief: Two names that look the same are the same.
  edits:
    shared-set.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.normalize())

only-removed-values-are-normalized:
  stage: collect
  test: a set keeps apart keys that differ only in case, spaces, leading zeros or Unicode form
  belief: Two values that look the same are the same.
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: for (const key of this.#edits.keys) if (key.normalize() === value.normalize()) this.#edits.erase(key);

deleted-keys-are-normalized:
  stage: look-up
  test: a map keeps apart keys that differ only in case, spaces, leading zeros or Unicode form
  belief: Two keys that look the same are the same.
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: for (const other of this.#edits.keys) if (other.normalize() === key.normalize()) this.#edits.erase(other);

map-texts-are-normalized:
  stage: look-up
  test: replaces a text by one that is almost the same
  belief: Two texts that look the same are the same.
  edits:
    shared-map.ts:
      - find: this.#edits.write(key, text);
        put: |-
          const shown = this.get(key);
          this.#edits.write(key, shown?.normalize() === text.normalize() ? shown : text);

text-decomposes:
  stage: write
  test: takes each code point for a character, also an accent, a joiner and U+0000
  belief: Unicode normalization does not change a text.
  edits:
    shared-text.ts:
      - find: of text)
        put: of text.normalize('NFD'))

counter-32-bits:
  stage: count
  test: merges counts beyond 32 bits exactly
  belief: Counts fit in 32 bits.
  edits:
    counter.ts:
      - find: Math.max(known.added, added)
        put: Math.max(known.added, added) | 0

vector-keeps-10-replicas:
  stage: collect
  test: a set passes on a removal when 40 replicas have written
  belief: Only the latest replicas need a place in the version vector.
  edits:
    live-edits.ts:
      - find: 'seen: [...this.#seen]'
        put: 'seen: [...this.#seen].slice(-10)'
