# yaml-language-server: $schema=../impostors.schema.json
a-deleted-letter-takes-along-what-hangs-on-it:
  stage: write
  kind: core
  test: 'keeps an insert inside a concurrently deleted range'
  belief: 'Deleting a node deletes its subtree.'
  edits:
    shared-text.ts:
      - find: if (isExpanded) items.push(node);
        put: |-
          if (isExpanded) items.push(node);
          else if (node !== this.#root && node.char === null && node.before.length > 0) items.push(node);

adds-fractions:
  stage: count
  kind: edge
  test: 'throws a RangeError for anything but a safe integer'
  belief: 'Any finite number can be added.'
  edits:
    counter.ts:
      - find: if (!Number.isSafeInteger(n)) throw
        put: if (!Number.isFinite(n)) throw

adds-what-is-too-great-to-be-exact:
  stage: count
  kind: edge
  test: 'throws a RangeError for anything but a safe integer'
  belief: 'Every integer is exact.'
  edits:
    counter.ts:
      - find: if (!Number.isSafeInteger(n)) throw
        put: if (!Number.isInteger(n)) throw

adds-what-it-merges:
  stage: count
  kind: core
  test: 'counts nothing twice when replicas merge repeatedly'
  belief: 'Merging two counts means adding them.'
  edits:
    counter.ts:
      - find: 'added: Math.max(known.added, added),'
        put: 'added: known.added + added,'

an-old-state-turns-the-count-back:
  stage: collect
  kind: core
  test: 'does not restore a removed value after merging a stale state'
  belief: 'An incoming version vector is always newer.'
  edits:
    live-edits.ts:
      - find: this.#seen.set(replica, Math.max(count, this.#seen.get(replica) ?? 0));
        put: this.#seen.set(replica, count);

calls-itself-for-each-letter:
  stage: write
  kind: edge
  test: 'handles a paste of 15,000 characters'
  belief: 'Recursion is safe for any tree.'
  edits:
    shared-text.ts:
      - find: |-
          const stack = [{ node: this.#root, isExpanded: false }];
          const unexpanded = (nodes: readonly Node[]) => nodes.map((node) => ({ node, isExpanded: false }));
          for (let item = stack.pop(); item; item = stack.pop()) {
            const { node, isExpanded } = item;
            if (isExpanded) items.push(node);
            else stack.push(...unexpanded(node.after), { node, isExpanded: true }, ...unexpanded(node.before));
          }
        put: |-
          const read = (node: Node): void => {
            node.before.forEach(read);
            items.push(node);
            node.after.forEach(read);
          };
          read(this.#root);

counts-from-0-after-a-restart:
  stage: count
  kind: core
  test: 'a counter continues from its saved state after a restart'
  belief: 'A replica’s own count can live in a separate field that merge ignores.'
  edits:
    counter.ts:
      - find: const { added, subtracted } = this.#countOf(this.#replica);
        put: const { added, subtracted } = this.#own;
      - find: 'readonly #replica: string;'
        put: |-
          #own = { added: 0, subtracted: 0 };
          readonly #replica: string;
      - find: |-
          this.#counts.set(this.#replica, {
            added: added + Math.max(n, 0),
            subtracted: subtracted + Math.max(-n, 0),
          });
        put: |-
          this.#own = { added: added + Math.max(n, 0), subtracted: subtracted + Math.max(-n, 0) };
          this.#counts.set(this.#replica, this.#own);

counts-its-own-writes:
  stage: look-up
  kind: core
  test: 'lets bob overwrite the values observed from ann'
  belief: 'The replica with more writes wrote later.'

deletes-by-place:
  stage: write
  kind: core
  test: 'deletes a character once when two replicas delete it'
  belief: 'A delete removes whatever is at its index.'
  edits:
    shared-text.ts:
      - find: if (item.char === null) known.char = null;
        put: |-
          if (item.char !== null || known.char !== null) {
            if (item.char === null) known.char = null;
          } else if (!this.#both.has(item.id)) {
            this.#both.add(item.id);
            const next = this.#traverse().find(({ char }) => char !== null && char !== 'a');
            if (next) next.char = null;
          }
      - find: 'readonly #replica: string;'
        put: |-
          readonly #both = new Set<string>();
            readonly #replica: string;

deletes-only-what-is-shown:
  stage: look-up
  kind: core
  test: 'deletes all observed concurrent values of a key'
  belief: 'A delete removes only the value that get returns.'
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: |-
          const others = this.#edits.textsOf(key).sort().slice(0, -1);
          this.#edits.erase(key);
          for (const text of others) this.#edits.write(key, text);

every-add-is-kept:
  stage: forget
  kind: core
  test: 'keeps a set’s state bounded through many adds and removes'
  belief: 'Every add must be kept until the value is removed.'
  edits:
    live-edits.ts:
      - find: this.erase(key);
        put: if (text !== 'added') this.erase(key);
    shared-set.ts:
      - find: this.#edits.write(value, '');
        put: this.#edits.write(value, 'added');

every-letter-follows-another:
  stage: write
  kind: core
  test: 'does not interleave two words typed backwards at the same position'
  belief: 'Attaching each character to its left neighbour is enough.'
  edits:
    shared-text.ts:
      - find: "next && left.after.length > 0 ? [next, 'before'] : [left, 'after'];"
        put: "next && left.after.length < 0 ? [next, 'before'] : [left, 'after'];"
      - find: 'siblings.sort((a, b) => (a.id < b.id ? -1 : 1));'
        put: 'siblings.sort((a, b) => parseInt(b.id) - parseInt(a.id) || (a.id < b.id ? -1 : 1));'

forgets-who-has-nothing-left:
  stage: forget
  kind: core
  test: 'merges a long-offline set replica without restoring removed values'
  belief: 'After a hundred edits, every replica has seen the first.'
  edits:
    live-edits.ts:
      - find: const fresh = live.filter((edit) => !covers(this.#seen, edit));
        put: |-
          for (const [replica, count] of this.#seen) {
            if (count >= 100 && replica !== this.#replica && !this.#live.some((edit) => edit.replica === replica)) this.#seen.delete(replica);
          }
          const fresh = live.filter((edit) => !covers(this.#seen, edit));

forgets-whom-it-has-nothing-of:
  stage: collect
  kind: core
  test: 'removes every observed add of a value, from any replica'
  belief: 'A replica without live values can be dropped from the version vector.'
  edits:
    live-edits.ts:
      - find: 'return { seen: [...this.#seen], live: this.#live.map((edit) => ({ ...edit })) };'
        put: |-
          const seen = [...this.#seen].filter(([replica]) => this.#live.some((edit) => edit.replica === replica));
          return { seen, live: this.#live.map((edit) => ({ ...edit })) };

goes-on-from-its-last-living-letter:
  stage: write
  kind: core
  test: 'does not reuse the IDs of deleted characters after a restart'
  belief: 'The ID of a deleted character can be reused.'
  edits:
    shared-text.ts:
      - find: 'readonly #replica: string;'
        put: "readonly #replica: string;\n  #next = 0;"
      - find: '${this.#nodes.size}'
        put: '${this.#next++}'
      - find: 'if (item.char === null)'
        put: "if (item.char !== null) this.#next = Math.max(this.#next, parseInt(item.id) + 1);\n      if (item.char === null)"

greatest-number-wins:
  stage: count
  kind: core
  test: 'sums concurrent additions from two replicas'
  belief: 'One shared count is enough, and the larger one is newer.'
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica && '';

greatest-total-wins:
  stage: count
  kind: core
  test: 'merges decrements'
  belief: 'A replica’s total only grows.'
  edits:
    counter.ts:
      - find: |-
          this.#counts.set(this.#replica, {
            added: added + Math.max(n, 0),
            subtracted: subtracted + Math.max(-n, 0),
          });
        put: 'this.#counts.set(this.#replica, { added: added + n, subtracted });'

half-an-emoji:
  stage: write
  kind: edge
  test: 'counts an emoji as one character'
  belief: 'Each UTF-16 code unit is a character.'
  edits:
    shared-text.ts:
      - find: for (const char of text) {
        put: for (const char of text.split('')) {

hangs-up-what-it-is-given:
  stage: write
  kind: edge
  test: 'a text shares no objects with the states that it returns or merges'
  belief: 'A merged state can be modified in place.'
  edits:
    shared-text.ts:
      - find: 'const toNode = (item: Item): Node => ({ ...item, before: [], after: [] });'
        put: 'const toNode = (item: Item): Node => Object.assign(item, { before: [], after: [] });'

hears-nothing-from-its-own-name:
  stage: look-up
  kind: core
  test: 'a map continues from its saved state after a restart'
  belief: 'A replica can ignore its own states.'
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
  kind: edge
  test: 'drops deleted characters from the state'
  belief: 'Hiding a deleted character is enough.'
  edits:
    shared-text.ts:
      - find: 'const toNode = (item: Item): Node => ({ ...item, before: [], after: [] });'
        put: 'const toNode = (item: Item): Node => ({ ...item, was: item.char, before: [], after: [] }) as Node;'
      - find: map(({ id, parent, side, char }) => ({ id, parent, side, char }));
        put: map(({ before, after, ...item }) => item);

in-on-both-sides-is-in:
  stage: collect
  kind: core
  test: 'keeps concurrent adds from both replicas'
  belief: 'A value that one side lacks was removed there.'
  edits:
    live-edits.ts:
      - find: theirIds.has(idOf(edit)) || !covers(theirs, edit)
        put: theirIds.has(idOf(edit)) && covers(theirs, edit)

in-on-either-side-is-in:
  stage: collect
  kind: core
  test: 'does not restore a removed value from a replica that still has it'
  belief: 'Merging two sets means taking their union.'
  edits:
    live-edits.ts:
      - find: const kept = this.#live.filter((edit) => theirIds.has(idOf(edit)) || !covers(theirs, edit));
        put: const kept = this.#live.filter((edit) => theirIds.has(idOf(edit)) || theirs.size >= 0);

inserts-nothing-anywhere:
  stage: write
  kind: edge
  test: 'throws a RangeError for an invalid index or count'
  belief: 'An empty insert needs no validation.'
  edits:
    shared-text.ts:
      - find: 'const all ='
        put: "if (text === '') return;\n    const all ="

joins-accents-to-their-letters:
  stage: write
  kind: edge
  test: 'counts every code point, including accents, joiners and U+0000'
  belief: 'A letter with a combining accent is one character.'
  edits:
    shared-text.ts:
      - find: 'of text)'
        put: 'of text.normalize())'

joins-name-and-number:
  stage: collect
  test: 'a set keeps the edits of replicas with similar IDs'
  belief: 'Concatenating a replica ID and a number gives a unique ID.'
  edits:
    live-edits.ts:
      - find: '#live: readonly Edit[] = [];'
        put: |-
          #live: readonly Edit[] = [];
            readonly #names = new Set<string>();
      - find: const fresh = live.filter((edit) => !covers(this.#seen, edit));
        put: |-
          const fresh = live.filter((edit) => !covers(this.#seen, edit) && !this.#names.has(edit.replica + edit.number));
          for (const edit of live) this.#names.add(edit.replica + edit.number);

joins-name-and-number-of-what-it-has:
  stage: collect
  test: 'a set distinguishes replica IDs that contain digits'
  belief: 'Concatenating a replica ID and a number gives a unique ID.'
  edits:
    live-edits.ts:
      - find: '`${number} ${replica}`;'
        put: '`${replica}${number}`;'

keeps-a-journal:
  stage: forget
  kind: core
  test: 'drops removed values from a set’s state'
  belief: 'A debug journal in the state does no harm.'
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
  kind: edge
  test: 'a counter accepts any string as a replica ID'
  belief: 'A plain object works as a map for any key.'
  edits:
    counter.ts:
      - find: 'readonly #counts = new Map<string, { added: number; subtracted: number }>();'
        put: |-
          readonly #table: Record<string, { added: number; subtracted: number }> = {};
            readonly #counts = {
              get: (id: string) => this.#table[id],
              set: (id: string, count: { added: number; subtracted: number }) => (this.#table[id] = count),
              values: () => Object.values(this.#table),
              [Symbol.iterator]: () => Object.entries(this.#table)[Symbol.iterator](),
            };

keeps-the-edits-that-it-was-given:
  stage: collect
  kind: edge
  test: 'a set shares no objects with the states that it returns or merges'
  belief: 'A replica can keep the objects of a merged state.'
  edits:
    live-edits.ts:
      - find: this.#live = [...kept, ...fresh.map((edit) => ({ ...edit }))];
        put: this.#live = [...kept, ...fresh];

last-to-arrive-wins:
  stage: count
  kind: core
  test: 'a counter tolerates duplicated, stale and echoed states'
  belief: 'The last state to arrive is the newest.'
  edits:
    counter.ts:
      - find: 'added: Math.max(known.added, added),'
        put: 'added: known.added > added ? added : Math.max(known.added, added),'

marks-what-was-deleted:
  stage: forget
  kind: core
  test: 'keeps a map’s state bounded through many writes and deletes'
  belief: 'Without a tombstone, a removed value comes back.'
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: if (this.get(key) !== undefined) this.#edits.write(key, '\0');
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key).filter((text) => text !== '\0').sort().at(-1);

marks-what-was-removed:
  stage: forget
  kind: core
  test: 'keeps a set’s state bounded through many adds and removes'
  belief: 'Without a tombstone, a removed value comes back.'
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: if (this.values().includes(value)) this.#edits.write(value, 'removed');
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.filter((key) => this.#edits.textsOf(key).includes('')).sort();

numbers-its-edits-from-1-after-a-restart:
  stage: collect
  kind: core
  test: 'a set continues from its saved state after a restart'
  belief: 'A counter field that starts from scratch is enough for unique IDs.'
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
  kind: core
  test: 'a text continues from its saved state after a restart'
  belief: 'A counter field that starts from scratch is enough for unique IDs.'
  edits:
    shared-text.ts:
      - find: '`${this.#nodes.size} ${this.#replica}`'
        put: '`${this.#count++} ${this.#replica}`'
      - find: 'readonly #replica: string;'
        put: |-
          #count = 0;
            readonly #replica: string;

orders-letters-as-a-dictionary-does:
  stage: write
  kind: edge
  test: 'orders concurrent inserts consistently when replica IDs look alike'
  belief: 'localeCompare returns 0 only for identical strings.'
  edits:
    shared-text.ts:
      - find: '(a.id < b.id ? -1 : 1)'
        put: 'a.id.localeCompare(b.id)'

own-letters-first:
  stage: write
  kind: core
  test: 'does not interleave two words typed forwards at the same position'
  belief: 'Of two concurrent inserts, the local one comes first.'
  edits:
    shared-text.ts:
      - find: 'siblings.sort((a, b) => (a.id < b.id ? -1 : 1));'
        put: |-
          const isOwn = ({ id }: Node) => (id.endsWith(` ${this.#replica}`) ? 0 : 1);
          siblings.sort((a, b) => isOwn(a) - isOwn(b) || (a.id < b.id ? -1 : 1));

places-as-fractions:
  stage: write
  kind: core
  test: 'handles 1,000 single inserts in the middle'
  belief: 'There is always another number between two numbers.'

remembers-the-text-before:
  stage: forget
  kind: core
  test: 'drops overwritten and deleted values from a map’s state'
  belief: 'The previous value can stay in the state for undo.'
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
  kind: core
  test: 'lets an add win over a concurrent remove of a value that was absent'
  belief: 'A remove wins over a concurrent add.'
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: this.#edits.write(value, 'removed');
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.filter((key) => !this.#edits.textsOf(key).includes('removed')).sort();

removed-once-is-removed-for-ever:
  stage: collect
  kind: core
  test: 'lists each value once, sorted, until it is removed'
  belief: 'One tombstone per value is enough.'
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
  kind: core
  test: 'removes every observed add of a value, from any replica'
  belief: 'A replica can remove only its own adds.'
  edits:
    live-edits.ts:
      - find: this.#live = this.#live.filter((edit) => edit.key !== key);
        put: this.#live = this.#live.filter((edit) => edit.key !== key || (edit.text === '' && edit.replica !== this.#replica));

returns-its-own-edits:
  stage: collect
  kind: edge
  test: 'a set shares no objects with the states that it returns or merges'
  belief: 'A new array is a deep copy.'
  edits:
    live-edits.ts:
      - find: 'live: this.#live.map((edit) => ({ ...edit }))'
        put: 'live: [...this.#live]'

returns-what-it-works-with:
  stage: count
  kind: edge
  test: 'a counter shares no objects with the states that it returns or merges'
  belief: 'Callers never keep or modify a returned state.'
  edits:
    counter.ts:
      - find: 'readonly #counts = new Map'
        put: |-
          readonly #told: CounterState = [];
            readonly #counts = new Map
      - find: return [...this.#counts].map(([replica, { added, subtracted }]) => [replica, added, subtracted]);
        put: |-
          for (const [i, [replica, { added, subtracted }]] of [...this.#counts].entries()) this.#told[i] = [replica, added, subtracted];
          return this.#told;

says-only-that-it-is-wrong:
  stage: count
  kind: edge
  test: 'throws a RangeError for anything but a safe integer'
  belief: 'An error need not mention the invalid value.'
  edits:
    counter.ts:
      - find: '`only safe integers can be added, not ${n}`'
        put: "'only safe integers can be added'"

sends-a-map:
  stage: count
  kind: core
  test: 'a counter has a JSON-serialisable state'
  belief: 'A Map can be sent as JSON.'
  edits:
    counter.ts:
      - find: return [...this.#counts].map(([replica, { added, subtracted }]) => [replica, added, subtracted]);
        put: return new Map([...this.#counts].map(([replica, { added, subtracted }]) => [replica, [added, subtracted]])) as never;
      - find: for (const [replica, added, subtracted] of state) {
        put: for (const [replica, [added, subtracted]] of state as unknown as Map<string, [number, number]>) {

settles-ties-as-a-dictionary-does:
  stage: look-up
  kind: edge
  test: 'picks the same winner when values and replica IDs look alike'
  belief: 'localeCompare returns 0 only for identical strings.'
  edits:
    shared-map.ts:
      - find: '.sort()'
        put: '.sort((a, b) => a.localeCompare(b))'

sorts-as-a-dictionary-does:
  stage: collect
  kind: edge
  test: 'sorts values by code unit, including the empty string'
  belief: 'localeCompare gives the same order as sort().'
  edits:
    shared-set.ts:
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys.sort((a, b) => a.localeCompare(b));

sorts-its-values-once:
  stage: collect
  kind: edge
  test: 'returns a new array from values'
  belief: 'A cached array can be returned to every caller.'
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
  test: 'a text keeps the edits of replicas with similar IDs'
  belief: 'No replica ID contains the separator.'
  edits:
    shared-text.ts:
      - find: 'readonly #replica: string;'
        put: "readonly #replica: string;\n  #next = 0;"
      - find: '${this.#nodes.size}'
        put: '${this.#next++}'
      - find: 'if (item.char === null)'
        put: "if (item.id.split(' ')[1] === this.#replica) this.#next = Math.max(this.#next, parseInt(item.id) + 1);\n      if (item.char === null)"

stretches-places-to-fit:
  stage: write
  kind: edge
  test: 'throws a RangeError for an invalid index or count'
  belief: 'A count past the end can be clamped.'
  edits:
    shared-text.ts:
      - find: checkRange(count, visible.length - at);
        put: if (!(count >= 0)) checkRange(count, visible.length - at);

tells-only-its-own-count:
  stage: count
  kind: core
  test: 'a counter forwards what it has merged'
  belief: 'A replica needs to send only its own edits.'
  edits:
    counter.ts:
      - find: return [...this.#counts].map(([replica, { added, subtracted }]) => [replica, added, subtracted]);
        put: return [...this.#counts].filter(([replica]) => replica === this.#replica).map(([replica, { added, subtracted }]) => [replica, added, subtracted]);

tells-only-its-own-edits:
  stage: collect
  kind: core
  test: 'a set forwards what it has merged'
  belief: 'A replica needs to send only its own edits.'
  edits:
    live-edits.ts:
      - find: 'return { seen: [...this.#seen], live: this.#live.map((edit) => ({ ...edit })) };'
        put: |-
          const isOwn = ({ replica }: { replica: string }) => replica === this.#replica;
          return { seen: [...this.#seen].filter(([replica]) => isOwn({ replica })), live: this.#live.filter(isOwn).map((edit) => ({ ...edit })) };

tells-only-its-own-letters:
  stage: write
  kind: core
  test: 'a text forwards what it has merged'
  belief: 'A replica needs to send only its own edits.'
  edits:
    shared-text.ts:
      - find: return [...this.#nodes.values()].map(
        put: return [...this.#nodes.values()].filter(({ id }) => id.endsWith(` ${this.#replica}`)).map(

the-empty-text-is-none:
  stage: look-up
  test: 'stores the empty string as a value'
  belief: 'A falsy value is a missing value.'
  edits:
    shared-map.ts:
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key).sort().at(-1) || undefined;

the-latest-state-has-the-letters:
  stage: write
  kind: core
  test: 'does not restore deleted characters from a stale state'
  belief: 'An incoming state is always newer.'
  edits:
    shared-text.ts:
      - find: if (item.char === null) known.char = null;
        put: known.char = item.char;

the-same-text-need-not-be-set:
  stage: look-up
  kind: core
  test: 'keeps a write of ‘Ann’ that is concurrent with the deletion of ‘Ann’'
  belief: 'Writing the current value again is a no-op.'
  edits:
    shared-map.ts:
      - find: this.#edits.write(key, text);
        put: if (this.get(key) !== text) this.#edits.write(key, text);

throws-the-loser-away:
  stage: look-up
  kind: core
  test: 'keeps ann’s value when a delete has seen only bob’s'
  belief: 'A merge can discard the value that loses the tie-break.'
  edits:
    live-edits.ts:
      - find: this.#live = [...kept, ...fresh.map((edit) => ({ ...edit }))];
        put: |-
          const all = [...kept, ...fresh.map((edit) => ({ ...edit }))];
          this.#live = all.filter((edit) => !all.some((other) => other.key === edit.key && other.text > edit.text));

ties-go-to-ones-own:
  stage: look-up
  kind: core
  test: 'picks the same winner of two concurrent writes on both replicas'
  belief: 'Of two concurrent writes, the local one wins.'
  edits:
    shared-map.ts:
      - find: return this.#edits.textsOf(key).sort().at(-1);
        put: return this.#edits.textsOf(key)[0];

values-in-the-order-of-arrival:
  stage: collect
  kind: core
  test: 'lists each value once, sorted, until it is removed'
  belief: A set has no order.
  edits:
    shared-set.ts:
      - find: return this.#edits.keys.sort();
        put: return this.#edits.keys;

what-is-there-need-not-be-added:
  stage: collect
  kind: core
  test: 'lets an add win over a concurrent remove of a value that was already present'
  belief: 'Adding a value that is already present is a no-op.'
  edits:
    shared-set.ts:
      - find: this.#edits.write(value, '');
        put: if (!this.#edits.keys.includes(value)) this.#edits.write(value, '');

counter-names-ignore-case:
  stage: count
  test: 'a counter keeps the edits of replicas with similar IDs'
  belief: Case does not matter in a name.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.toLowerCase();

set-names-ignore-case:
  stage: collect
  test: 'a set keeps the edits of replicas with similar IDs'
  belief: Case does not matter in a name.
  edits:
    shared-set.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.toLowerCase())

map-names-ignore-case:
  stage: look-up
  test: 'a map keeps the edits of replicas with similar IDs'
  belief: Case does not matter in a name.
  edits:
    shared-map.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.toLowerCase())

text-names-ignore-case:
  stage: write
  test: 'a text keeps the edits of replicas with similar IDs'
  belief: Case does not matter in a name.
  edits:
    shared-text.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.toLowerCase();

map-keys-ignore-case:
  stage: look-up
  kind: edge
  test: 'a map distinguishes keys that differ only in case, spaces, leading zeros or Unicode form'
  belief: Case does not matter in a key.
  edits:
    live-edits.ts:
      - find: edit.key === key
        put: edit.key.toLowerCase() === key.toLowerCase()

counter-names-are-trimmed:
  stage: count
  kind: edge
  test: 'keeps separate counts for similar replica IDs'
  belief: Spaces around a name are a typing mistake.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.trim();

counter-names-are-normalized:
  stage: count
  kind: edge
  test: 'keeps separate counts for similar replica IDs'
  belief: Two names that look the same are the same.
  edits:
    counter.ts:
      - find: this.#replica = replica;
        put: this.#replica = replica.normalize();

set-names-are-normalized:
  stage: collect
  kind: edge
  test: 'a set accepts any string as a replica ID'
  belief: Two names that look the same are the same.
  edits:
    shared-set.ts:
      - find: LiveEdits(replica)
        put: LiveEdits(replica.normalize())

only-removed-values-are-normalized:
  stage: collect
  kind: edge
  test: 'a set distinguishes keys that differ only in case, spaces, leading zeros or Unicode form'
  belief: Two values that look the same are the same.
  edits:
    shared-set.ts:
      - find: this.#edits.erase(value);
        put: for (const key of this.#edits.keys) if (key.normalize() === value.normalize()) this.#edits.erase(key);

deleted-keys-are-normalized:
  stage: look-up
  kind: edge
  test: 'a map distinguishes keys that differ only in case, spaces, leading zeros or Unicode form'
  belief: Two keys that look the same are the same.
  edits:
    shared-map.ts:
      - find: this.#edits.erase(key);
        put: for (const other of this.#edits.keys) if (other.normalize() === key.normalize()) this.#edits.erase(other);

map-texts-are-normalized:
  stage: look-up
  kind: edge
  test: 'overwrites a value with a similar one'
  belief: Two texts that look the same are the same.
  edits:
    shared-map.ts:
      - find: this.#edits.write(key, text);
        put: |-
          const visible = this.get(key);
          this.#edits.write(key, visible?.normalize() === text.normalize() ? visible : text);

text-decomposes:
  stage: write
  kind: edge
  test: 'counts every code point, including accents, joiners and U+0000'
  belief: Unicode normalisation does not change a text.
  edits:
    shared-text.ts:
      - find: of text)
        put: of text.normalize('NFD'))

counter-32-bits:
  stage: count
  test: 'merges counts beyond 32 bits exactly'
  belief: Counts fit in 32 bits.
  edits:
    counter.ts:
      - find: Math.max(known.added, added)
        put: Math.max(known.added, added) | 0

vector-keeps-10-replicas:
  stage: collect
  kind: core
  test: 'a set propagates a removal among 40 replicas'
  belief: Only the latest replicas need a place in the version vector.
  edits:
    live-edits.ts:
      - find: 'seen: [...this.#seen]'
        put: 'seen: [...this.#seen].slice(-10)'

rebuilds-after-many-deletions:
  stage: write
  test: merges with an offline replica after most of a long text was deleted
  belief: A text with many tombstones can be rebuilt without them.
  edits:
    shared-text.ts:
      - find: for (const node of visible.slice(at, at + count)) node.char = null;
        put: |-
          for (const node of visible.slice(at, at + count)) node.char = null;
          if (this.#nodes.size - visible.length + count <= 1_000) return;
          const text = this.toString();
          this.#nodes.clear();
          this.#root.after.length = 0;
          this.insert(0, text);

vector-of-100-replicas:
  stage: forget
  test: spreads the removal of values from 150 replicas
  belief: Truncating the version vector is a harmless bound on the state.
  edits:
    live-edits.ts:
      - find: 'seen: [...this.#seen]'
        put: 'seen: [...this.#seen].slice(0, 100)'
