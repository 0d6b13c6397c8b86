# yaml-language-server: $schema=../impostors.schema.json
counts-an-owner-twice:
  stage: quorum
  test: 'counts an owner once, however often its answer arrives'
  belief: 'Two answers are two owners.'
  edits:
    coordinator.ts:
      - find: 'open.answers.set(owner,'
        put: 'open.answers.set(open.answers.has(owner) ? `${owner} again` : owner,'

waits-for-a-majority:
  stage: quorum
  test: 'answers as soon as w owners have confirmed or r have answered, and never with fewer'
  belief: 'A quorum is a majority, whatever r and w say.'
  edits:
    coordinator.ts:
      - find: 'open.isRead ? this.#options.r : this.#options.w'
        put: 'Math.floor(this.#options.n / 2) + 1'

sends-to-w-only:
  stage: quorum
  test: 'stores a value on all its owners, and on no other node'
  belief: 'If w copies are enough, more are a waste.'
  edits:
    coordinator.ts:
      - find: 'for (const owner of owners) if (owner !=='
        put: 'for (const owner of isRead ? owners : owners.slice(0, this.#options.w)) if (owner !=='

never-syncs:
  stage: quorum
  test: 'has a confirmed write on w disks, wherever a crash strikes'
  belief: 'What was set is on the disk.'
  edits:
    copies.ts:
      - find: 'this.#storage.sync();'
        put: ''

reads-its-own-copy:
  stage: quorum
  test: 'returns a value that only one of the owners that answer has'
  belief: 'Once r owners have answered, my own copy is confirmed.'
  edits:
    coordinator.ts:
      - find: 'const merged = mergedOf(open);'
        put: 'const merged = this.#copies.get(open.key);'

keys-as-names:
  stage: quorum
  test: 'takes any string as a key or a value, and has it after a restart'
  belief: 'No client will call its key “keys”.'
  edits:
    copies.ts:
      - find: '`copy of ${key}`'
        put: 'key'

numbers-from-memory:
  stage: quorum
  test: 'does not count the answer to an earlier request, even from before a crash'
  belief: 'A counter gives each request a number of its own.'
  edits:
    replica.ts:
      - find: 'this.#coordinator = new Coordinator(env,'
        put: 'this.#coordinator = new Coordinator({ ...env, reply: (id, answer) => env.reply(this.#numbers[id], answer) },'
      - find: 'readonly #hints: Hints;'
        put: 'readonly #hints: Hints; readonly #numbers: number[] = [];'
      - find: 'begin(request, number)'
        put: 'begin(request, this.#numbers.push(number) - 1)'

last-writer-wins:
  stage: versions
  test: 'returns both writes from the two sides of a cut, until a write that has seen both'
  belief: 'Of two writes, the one with the later time is the newer.'
  edits:
    versions.ts:
      - find: 'readonly value: string;'
        put: 'readonly value: string; readonly at: number;'
      - find: '[...kept, ...added]'
        put: '[...kept, ...added].sort((a, b) => a.at - b.at).slice(-1)'
      - find: 'node: string, value: string)'
        put: 'node: string, value: string, at: number)'
      - find: '{ node, count, value }'
        put: '{ node, count, value, at }'
    coordinator.ts:
      - find: 'request.value)'
        put: 'request.value, this.#env.now())'

vector-without-dots:
  stage: versions
  test: 'keeps two concurrent writes through one coordinator'
  belief: 'A higher count of the same coordinator is a newer version.'
  edits:
    versions.ts:
      - find: '[...siblings, {'
        put: '[...siblings.filter((old) => old.node !== node), {'

keeps-what-was-seen:
  stage: versions
  test: 'replaces the value that the writer has read, through any owner'
  belief: 'Only a delete removes anything.'
  edits:
    coordinator.ts:
      - find: 'withValue(rest,'
        put: 'withValue(own,'

delete-takes-all:
  stage: versions
  test: 'leaves a value that the delete has not seen'
  belief: 'A delete removes the key, whatever it holds by now.'
  edits:
    coordinator.ts:
      - find: 'without(own, request.context)'
        put: "without(own, request.op === 'delete' ? own.seen : request.context)"

no-tombstones:
  stage: versions
  test: 'does not let an owner that missed a delete bring the value back'
  belief: 'A deleted key needs no room on the disk.'
  edits:
    copies.ts:
      - find: 'set(nameOf(key), copy)'
        put: 'set(nameOf(key), copy.siblings.length > 0 ? copy : EMPTY)'

context-only-filters:
  stage: versions
  test: 'replaces a value that the coordinator has not heard of'
  belief: 'The context says which of my own siblings go, and nothing more.'
  edits:
    versions.ts:
      - find: 'return merge(copy, { seen: context, siblings: [] });'
        put: 'return { ...merge(copy, { seen: context, siblings: [] }), seen: copy.seen };'

sends-then-stores:
  stage: versions
  test: 'never gives two puts one version, wherever a crash strikes'
  belief: 'The others can write while I do: only the answer has to wait for my disk.'
  edits:
    coordinator.ts:
      - find: 'this.#copies.take(key, this.#copyAfter(request))'
        put: 'this.#copyAfter(request)'
      - find: 'this.hear(this.#env.id, id, copy)'
        put: 'this.hear(this.#env.id, id, this.#copies.take(key, copy))'

siblings-by-text:
  stage: versions
  test: 'replaces nothing without a context, not even the same text'
  belief: 'Equal values are one value.'
  edits:
    versions.ts:
      - find: 'copy.siblings.map(({ value }) => value)'
        put: '[...new Set(copy.siblings.map(({ value }) => value))]'

stops-at-the-quorum:
  stage: repair
  test: 'repairs an owner that answers after the client was told'
  belief: 'When the client has its answer, the request is over.'
  edits:
    coordinator.ts:
      - find: 'if (!open) return;'
        put: 'if (!open || open.isAnswered) return;'

repairs-others-only:
  stage: repair
  test: 'repairs the copy of the coordinator too'
  belief: 'Repairs are for the others.'
  edits:
    coordinator.ts:
      - find: 'if (versionOf(theirs) !=='
        put: 'if (owner !== this.#env.id && versionOf(theirs) !=='

repairs-by-values:
  stage: repair
  test: 'repairs a copy that shows the same values, but knows less'
  belief: 'Copies with the same values are the same.'
  edits:
    coordinator.ts:
      - find: 'versionOf(theirs) !== versionOf(copy)'
        put: 'String(valuesOf(theirs).sort()) !== String(valuesOf(copy).sort())'

compares-as-json:
  stage: repair
  test: 'takes copies for equal that got the same writes in another order'
  belief: 'Equal copies give equal JSON.'
  edits:
    versions.ts:
      - find: '[Object.entries(seen).sort(), siblings.map(dotOf).sort()]'
        put: '[seen, siblings]'

hints-count:
  stage: handoff
  test: 'does not count a hint towards a quorum'
  belief: 'With its hints, the write is on enough machines.'
  edits:
    coordinator.ts:
      - find: 'if (!open.isAnswered) this.#env.reply(id, { ok: false });'
        put: 'if (!open.isAnswered) this.#env.reply(id, { ok: !open.isRead && this.#options.handoffMs !== undefined });'

hints-in-memory:
  stage: handoff
  test: 'hands over the hints of any keys after a crash of the substitute'
  belief: 'A hint is kept only for a moment.'
  edits:
    hints.ts:
      - find: 'storage.get<Hint[]>(HINTS) ?? []'
        put: '[]'

last-hint-wins:
  stage: handoff
  test: 'keeps all hints for one owner and key, and the owner keeps what it has'
  belief: 'The later hint for a key contains the earlier.'
  edits:
    hints.ts:
      - find: 'held ? merge(held.copy, hint.copy) : hint.copy'
        put: 'hint.copy'

confirmed-by-key:
  stage: handoff
  test: 'does not forget a newer hint when an older one is confirmed'
  belief: 'The owner has confirmed this key, so its hint can go.'
  edits:
    hints.ts:
      - find: 'held && versionOf(held.copy) === versionOf(hint.copy)'
        put: 'held'

each-hint-moves-the-timer:
  stage: handoff
  test: 'hands over while new hints keep coming'
  belief: 'A hint is sent handoffMs after it came.'
  edits:
    replica.ts:
      - find: 'return this.#hints.keep('
        put: "this.#env.setTimer('handoff', this.#options.handoffMs ?? 0); return this.#hints.keep("

tree-without-versions:
  stage: trees
  test: 'finds a key whose version differs'
  belief: 'The hashes are there to find missing keys.'
  edits:
    tree.ts:
      - find: 'JSON.stringify([key, version])'
        put: 'key'

one-tree-for-all:
  stage: trees
  test: 'compares with each node only the keys that both own'
  belief: 'A node has one store, so it has one tree.'
  edits:
    replica.ts:
      - find: 'of options.ring.getN(key, options.n))'
        put: 'of env.peers)'

trees-empty-after-restart:
  stage: trees
  test: 'compares what it had before a restart, whatever the keys'
  belief: 'Each write updates the trees, so they are always up to date.'
  edits:
    copies.ts:
      - find: 'this.#remember(key, this.#storage.get'
        put: 'this.#copies.set(key, this.#storage.get'

repair-shortens-version:
  stage: repair
  test: repairs a replica completely with one read, so that the next read repairs nothing
  belief: A repair needs only the counters of nodes that still have a value.
  edits:
    coordinator.ts:
      - find: "this.#env.send(owner, { type: 'repair', key: open.key, copy });"
        put: "this.#env.send(owner, { type: 'repair', key: open.key, copy: { ...copy, seen: Object.fromEntries(Object.entries(copy.seen).filter(([node]) => copy.siblings.length === 0 || copy.siblings.some((sibling) => sibling.node === node))) } });"

handoff-shortens-version:
  stage: handoff
  test: hands over what the missed writes replaced, and then stops
  belief: A handoff needs only the counters of nodes that still have a value.
  edits:
    replica.ts:
      - find: this.#copies.take(message.hint.key, message.hint.copy);
        put: 'this.#copies.take(message.hint.key, { ...message.hint.copy, seen: Object.fromEntries(Object.entries(message.hint.copy.seen).filter(([node]) => message.hint.copy.siblings.length === 0 || message.hint.copy.siblings.some((sibling) => sibling.node === node))) });'

repairs-each-version-once:
  stage: repair
  test: repairs again on every read for as long as the repairs are lost
  belief: A repair that was sent need not be sent again.
  edits:
    coordinator.ts:
      - find: 'readonly #open = new Map<number, Open>();'
        put: |-
          readonly #open = new Map<number, Open>();
          readonly #repaired = new Set<string>();
      - find: |-
          if (versionOf(theirs) !== versionOf(copy))
            this.#env.send(owner, { type: 'repair', key: open.key, copy });
        put: |-
          if (versionOf(theirs) !== versionOf(copy)) {
            const id = JSON.stringify([owner, open.key, versionOf(copy)]);
            if (!this.#repaired.has(id)) this.#env.send(owner, { type: 'repair', key: open.key, copy });
            this.#repaired.add(id);
          }

handoff-gives-up:
  stage: handoff
  test: hands over a hint after an outage of an hour and a thousand attempts
  belief: An owner that has missed 100 handoffs will not come back.
  edits:
    replica.ts:
      - find: 'readonly #hints: Hints;'
        put: |-
          readonly #hints: Hints;
          readonly #attempts = new Map<object, number>();
      - find: "for (const hint of this.#hints.all) this.#send(hint.owner, { type: 'handoff', hint });"
        put: |-
          for (const hint of this.#hints.all) {
            const attempts = (this.#attempts.get(hint) ?? 0) + 1;
            this.#attempts.set(hint, attempts);
            if (attempts > 100) this.#hints.forget(hint);
            else this.#send(hint.owner, { type: 'handoff', hint });
          }

keeps-32-hints:
  stage: handoff
  test: hands over the hints of many keys, and of similar ones, within handoffMs
  belief: The oldest hints can be dropped when there are many.
  edits:
    hints.ts:
      - find: this.#save([...this.#except(held), { ...hint, copy }]);
        put: this.#save([...this.#except(held), { ...hint, copy }].slice(-32));

stops-comparing-with-silent-peers:
  stage: trees
  test: converges on similar keys after a partition of a minute
  belief: A peer that has been silent for 50 rounds is gone.
  edits:
    replica.ts:
      - find: 'readonly #hints: Hints;'
        put: |-
          readonly #hints: Hints;
          readonly #silence = new Map<string, number>();
      - find: |-
          for (const [peer, tree] of this.#trees)
            this.#send(peer, { type: 'compare', path: [], node: tree.node([]) });
        put: |-
          for (const [peer, tree] of this.#trees) {
            const silence = (this.#silence.get(peer) ?? 0) + 1;
            this.#silence.set(peer, silence);
            if (silence <= 50) this.#send(peer, { type: 'compare', path: [], node: tree.node([]) });
          }
      - find: switch (message.type) {
        put: |-
          this.#silence.delete(from);
          switch (message.type) {

get-reuses-open-answers:
  stage: quorum
  test: does not answer a retried get from the responses to the first attempt
  belief: A get can use the responses that an open get of the same key has collected.
  edits:
    coordinator.ts:
      - find: 'answers: new Map(), isAnswered: false });'
        put: 'answers: new Map(isRead ? [...this.#open.values()].findLast((open) => open.isRead && open.key === key && !open.isAnswered)?.answers : []), isAnswered: false });'

same-text-keeps-its-version:
  stage: versions
  test: makes a new version for every put, also of the same text with the same context
  belief: Replacing a value with the same text changes nothing.
  edits:
    coordinator.ts:
      - find: const rest = without(own, request.context);
        put: |-
          const rest = without(own, request.context);
          if (request.op === 'put' && rest.siblings.length === 0 && own.siblings.length === 1 && own.siblings[0]?.value === request.value) return own;

saves-only-new-values:
  stage: versions
  test: makes a new version for every put, also of the same text with the same context
  belief: If the values are the same, the disk is up to date.
  edits:
    copies.ts:
      - find: this.#storage.set(nameOf(key), copy);
        put: |-
          const values = ({ siblings }: Copy) => JSON.stringify(siblings.map(({ value }) => value));
          if (copy.siblings.length === 0 || values(copy) !== values(this.get(key))) this.#storage.set(nameOf(key), copy);

confirms-hints-by-value:
  stage: handoff
  test: keeps a hint for a later put of the same text
  belief: A confirmation of the same values confirms the hint.
  edits:
    hints.ts:
      - find: versionOf(held.copy) === versionOf(hint.copy)
        put: JSON.stringify(valuesOf(held.copy)) === JSON.stringify(valuesOf(hint.copy))
      - find: '{ merge, versionOf }'
        put: '{ merge, valuesOf }'

deletes-then-puts:
  stage: versions
  test: has the old value or the new one, wherever a crash strikes a put that replaces it
  belief: A put is a delete of what was seen, followed by an insert.
  edits:
    coordinator.ts:
      - find: const copy = this.#copies.take(key, this.#copyAfter(request));
        put: |-
          if (request.op === 'put') this.#copies.take(key, without(this.#copies.get(key), request.context));
          const copy = this.#copies.take(key, this.#copyAfter(request));

saves-vector-before-values:
  stage: versions
  test: has the old value or the new one, wherever a crash strikes a put that replaces it
  belief: The version vector and the values can be written one after the other.
  edits:
    copies.ts:
      - find: this.#storage.set(nameOf(key), copy);
        put: |-
          this.#storage.set(nameOf(key), { ...this.get(key), seen: copy.seen });
          this.#storage.set(nameOf(key), copy);

replaces-a-hint-in-two-writes:
  stage: handoff
  test: keeps an earlier hint wherever a crash strikes while the next one is stored
  belief: To replace a hint, remove it and add the merged one.
  edits:
    hints.ts:
      - find: this.#save([...this.#except(held), { ...hint, copy }]);
        put: |-
          if (held) this.#save(this.#except(held));
          this.#save([...this.all, { ...hint, copy }]);

disk-names-normalised:
  stage: quorum
  test: keeps similar keys apart, and their values unchanged, through a restart
  belief: Names on a disk are stored in one Unicode normal form.
  edits:
    copies.ts:
      - find: '`copy of ${key}`'
        put: '`copy of ${key.normalize()}`'

hint-keys-ignore-case:
  stage: handoff
  test: hands over the hints of many keys, and of similar ones, within handoffMs
  belief: Keys that differ only in case share a hint.
  edits:
    hints.ts:
      - find: hint.key === key
        put: hint.key.toLowerCase() === key.toLowerCase()

tree-normalises-versions:
  stage: trees
  test: tells similar keys and similar versions apart
  belief: Text is normalised before it is hashed.
  edits:
    tree.ts:
      - find: JSON.stringify([key, version])
        put: JSON.stringify([key, version.normalize()])
