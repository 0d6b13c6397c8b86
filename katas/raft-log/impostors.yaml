# yaml-language-server: $schema=../impostors.schema.json
answers-every-answer:
  stage: commit
  test: 'sends followers that lack nothing their heartbeats, and nothing else'
  belief: 'The sooner a follower hears what is committed, the better.'
  edits:
    raft-log.ts:
      - find: 'if (isNews && this.#followers.of(peer).after < this.#log.lastIndex) this.#replicate(peer);'
        put: 'this.#replicate(peer);'

answers-when-written:
  stage: commit
  test: 'answers a client once its entry is committed, and not before'
  belief: 'It is on my disk, and I lead: it will be committed.'
  edits:
    raft-log.ts:
      - find: "if (request.op !== 'read') this.#append(request);"
        put: |-
          if (request.op === 'write') this.#env.reply(number, { ok: true, value: null, leader: this.#env.id });
          if (request.op !== 'read') this.#append(request);

answers-with-the-last-answer:
  stage: once
  test: 'does nothing about a request that is older than the last that it did for the client'
  belief: 'For a request that is done already, the answer is in the table.'
  edits:
    raft-log.ts:
      - find: 'if (answered?.serial !== serial) return;'
        put: 'if (!answered) return;'

appends-what-it-has-already:
  stage: follow
  test: 'replaces from the first entry that differs, though those before it are sent again'
  belief: 'What the leader sends is new: it knows what I have.'
  edits:
    log.ts:
      - find: 'const fresh = entries.findIndex(({ term }, i) => !this.agrees(prevIndex + 1 + i, term));'
        put: 'const fresh = entries.length - 1;'
      - find: 'const kept = this.after(this.snapshot.lastIndex, prevIndex + fresh);'
        put: 'const kept = this.entries;'
      - find: 'this.entries = [...kept, ...entries.slice(fresh)];'
        put: 'this.entries = [...kept, ...entries];'

appends-with-a-gap:
  stage: follow
  test: 'refuses what follows an entry that it does not have, and names an earlier one to try'
  belief: 'Entries that come too early can be written down already: those between will follow.'
  edits:
    raft-log.ts:
      - find: 'const success = isCurrent && this.#log.agrees(prevIndex, prevTerm);'
        put: 'const success = isCurrent && (prevIndex > this.#log.lastIndex || this.#log.agrees(prevIndex, prevTerm));'

begins-without-an-entry:
  stage: commit
  test: 'begins with an empty entry of its own term, and sends it to everyone'
  belief: 'An entry that changes nothing is a waste of a write.'
  edits:
    raft-log.ts:
      - find: |-
          this.#append(null);
          this.#advance();
        put: 'this.#advance();'

commits-earlier-terms-by-counting:
  stage: commit
  test: 'does not commit entries of earlier terms because many have them, but together with one of its own'
  belief: 'An entry that a majority has is committed: that is the definition.'
  edits:
    raft-log.ts:
      - find: 'if (this.#log.termOf(index) === this.term) this.#commitTo(index);'
        put: 'this.#commitTo(index);'

commits-what-it-has-not-compared:
  stage: commit
  test: 'as a follower, takes nothing for committed that was not compared with the leader’s log'
  belief: 'The leader says that entry 3 is committed, and I have an entry 3.'
  edits:
    raft-log.ts:
      - find: 'this.#commitTo(Math.min(commit, index))'
        put: 'this.#commitTo(Math.min(commit, this.#log.lastIndex))'

compares-only-the-index:
  stage: follow
  test: 'refuses what follows an entry that is of another term in its log'
  belief: 'If my log is long enough, the entries fit behind it.'
  edits:
    log.ts:
      - find: 'return index <= this.snapshot.lastIndex || this.termOf(index) === term;'
        put: 'return index <= this.lastIndex;'
      - find: 'const fresh = entries.findIndex(({ term }, i) => !this.agrees(prevIndex + 1 + i, term));'
        put: 'const fresh = entries.findIndex(({ term }, i) => this.termOf(prevIndex + 1 + i) !== term);'

confirms-its-whole-log:
  stage: follow
  test: 'confirms no more than it was sent, however long its log is'
  belief: 'The answer says how long my log is, so that the leader knows where to go on.'
  edits:
    raft-log.ts:
      - find: 'const index = success ? prevIndex + entries.length : Math.min(this.#log.lastIndex, prevIndex - 1);'
        put: 'const index = success ? this.#log.lastIndex : Math.min(this.#log.lastIndex, prevIndex - 1);'

confirms-then-saves:
  stage: follow
  test: 'has on disk what it confirms, wherever a crash strikes'
  belief: 'The write follows within a microsecond: nothing happens in between.'
  edits:
    raft-log.ts:
      - find: 'if (success && this.#log.merge(prevIndex, entries)) this.#save();'
        put: 'const isNew = success && this.#log.merge(prevIndex, entries);'
      - find: "this.#env.send(leader, { type: 'append-reply', term: this.term, success, index, round });"
        put: |-
          this.#env.send(leader, { type: 'append-reply', term: this.term, success, index, round });
          if (isNew) this.#save();

counts-answers-of-earlier-terms:
  stage: commit
  test: 'does not count answers to what it sent in an earlier term'
  belief: 'I lead, and this one has confirmed entry 2: that makes two of us.'
  edits:
    raft-log.ts:
      - find: "const isAwaited = isCurrent && this.role === 'leader';"
        put: "const isAwaited = this.role === 'leader';"

counts-answers-to-earlier-messages:
  stage: read
  test: 'does not count answers to what it sent before the read came'
  belief: 'They have just answered, so they follow me.'
  edits:
    raft-log.ts:
      - find: 'round: ++this.#round }'
        put: 'round: this.#round }'

counts-refusals-of-old-messages:
  stage: read
  test: 'does not count answers to what it sent in an earlier term, before a crash'
  belief: 'An answer of this term answers a message of this term.'
  edits:
    followers.ts:
      - find: 'if (success) follower.round'
        put: 'follower.round'

counts-what-was-sent:
  stage: commit
  test: 'counts what a follower has confirmed, and not what it was sent since'
  belief: 'An answer that says yes says yes to all that I have sent.'
  edits:
    raft-log.ts:
      - find: 'const isNews = this.#followers.hear(peer, reply);'
        put: |-
          const index = reply.success ? this.#log.lastIndex : reply.index;
          const isNews = this.#followers.hear(peer, { ...reply, index });

cuts-on-every-append:
  stage: follow
  test: 'keeps entries that agree when an earlier, shorter message comes late'
  belief: 'After an append my log is as long as what was sent, so whatever follows goes.'
  edits:
    log.ts:
      - find: 'if (fresh < 0) return false;'
        put: |-
          if (fresh < 0) {
            this.entries = this.after(this.snapshot.lastIndex, prevIndex + entries.length);
            return true;
          }

does-copies-again:
  stage: once
  test: 'does what it is asked twice once, and gives the same answer again'
  belief: 'What is in the log is to be carried out.'
  edits:
    register.ts:
      - find: 'if (serial <= (state.answered[client]?.serial ?? 0)) return state;'
        put: ''

does-what-was-given-up:
  stage: once
  test: 'does nothing about a request that is older than the last that it did for the client'
  belief: 'A copy has the same number as the last one. Everything else is new.'
  edits:
    register.ts:
      - find: 'if (serial <= (state.answered[client]?.serial ?? 0)) return state;'
        put: 'if (serial === state.answered[client]?.serial) return state;'

drops-all-behind-a-snapshot:
  stage: snapshot
  test: 'keeps the entries behind a snapshot that agrees with its log'
  belief: 'A snapshot is a new beginning. The leader will send what follows.'
  edits:
    raft-log.ts:
      - find: 'this.#log.install({ lastIndex, lastTerm, state });'
        put: 'this.#log = new Log({ snapshot: { lastIndex, lastTerm, state }, entries: [] });'

expects-the-next-number:
  stage: once
  test: 'tells clients apart, and their requests by number, whatever is asked'
  belief: 'Clients count 1, 2, 3: anything else is a mistake of theirs.'
  edits:
    register.ts:
      - find: 'if (serial <= (state.answered[client]?.serial ?? 0)) return state;'
        put: 'if (serial !== (state.answered[client]?.serial ?? 0) + 1) return state;'

follows-deposed-leaders:
  stage: follow
  test: 'refuses a leader of an earlier term, whose log it must not follow'
  belief: 'The consistency check is what decides whether entries fit.'
  edits:
    raft-log.ts:
      - find: 'const success = isCurrent && this.#log.agrees(prevIndex, prevTerm);'
        put: 'const success = this.#log.agrees(prevIndex, prevTerm);'

forgets-clients-in-snapshots:
  stage: snapshot
  test: 'is after a crash where its snapshot was, with the entries after it and all that clients were told'
  belief: 'The snapshot is the value of the register. The rest is administration.'
  edits:
    raft-log.ts:
      - find: 'this.#state = this.snapshot.state;'
        put: 'this.#state = { ...this.snapshot.state, answered: {} };'

forgets-the-log-before-the-snapshot:
  stage: snapshot
  test: 'tells the election where its log ends, though there is nothing in it but a snapshot'
  belief: 'The log ends with its last entry. Without entries, it is empty.'
  edits:
    log.ts:
      - find: 'return { lastLogIndex: this.lastIndex, lastLogTerm: this.termOf(this.lastIndex) };'
        put: |-
          if (this.entries.length === 0) return { lastLogIndex: 0, lastLogTerm: 0 };
          return { lastLogIndex: this.lastIndex, lastLogTerm: this.termOf(this.lastIndex) };

half-is-enough:
  stage: commit
  test: 'needs three of four'
  belief: 'With half of the others and myself I have more than half.'
  edits:
    followers.ts:
      - find: 'Math.floor(all.length / 2)'
        put: 'Math.ceil(all.length / 2) - 1'

keeps-a-conflict-behind-a-snapshot:
  stage: snapshot
  test: 'drops its whole log if that has another entry where the snapshot ends, or none'
  belief: 'The snapshot takes the place of the entries up to its end. The others stay.'
  edits:
    log.ts:
      - find: 'this.entries = this.termOf(lastIndex) === lastTerm ? this.after(lastIndex) : [];'
        put: 'this.entries = this.after(lastIndex);'

keeps-its-own-answers-over-a-snapshot:
  stage: snapshot
  test: 'answers clients from a snapshot as from entries of its own'
  belief: 'A snapshot only adds the clients that are not known yet.'
  edits:
    raft-log.ts:
      - find: 'this.#state = state;'
        put: 'this.#state = { ...state, answered: { ...state.answered, ...this.#state.answered } };'

keeps-the-tail-of-a-conflict:
  stage: follow
  test: 'replaces an entry of another term, and drops all that came after it'
  belief: 'Only the entry that differs is wrong: the leader will send the others if they differ, too.'
  edits:
    log.ts:
      - find: 'this.entries = [...kept, ...entries.slice(fresh)];'
        put: 'this.entries = [...kept, ...entries.slice(fresh), ...this.entries.slice(kept.length + entries.length - fresh)];'

knows-followers-for-ever:
  stage: commit
  test: 'begins to count anew each time that it leads'
  belief: 'What a follower has confirmed once it has.'
  edits:
    raft-log.ts:
      - find: 'this.#followers = new Followers(this.#env.peers, this.#log.lastIndex);'
        put: 'if (this.commit === 0) this.#followers = new Followers(this.#env.peers, this.#log.lastIndex);'

leads-on-after-a-crash:
  stage: commit
  test: 'does nothing about answers to what it sent as a leader before a crash'
  belief: 'An answer in my own term is for me, the leader of that term.'
  edits:
    raft-log.ts:
      - find: "const isAwaited = isCurrent && this.role === 'leader';"
        put: 'const isAwaited = isCurrent;'

lets-strangers-wait:
  stage: commit
  test: 'tells clients at once who leads, if it does not itself'
  belief: 'A request that I cannot serve is not for me.'
  edits:
    raft-log.ts:
      - find: "if (this.role !== 'leader') return this.#turnAway();"
        put: "if (this.role !== 'leader') return;"
      - find: "if (this.role !== 'leader') this.#turnAway();"
        put: ''

looks-for-its-term-among-the-entries:
  stage: snapshot
  test: 'reads and writes on when its whole log has become a snapshot'
  belief: 'A leader always has an entry of its own term in its array.'
  edits:
    raft-log.ts:
      - find: 'this.#log.termOf(this.commit) !=='
        put: 'this.entries[this.commit - this.snapshot.lastIndex - 1]?.term !=='

never-goes-back:
  stage: commit
  test: 'goes back until it finds where a follower agrees, and mends its log from there'
  belief: 'All followers have heard from the last leader, so their logs end like mine.'
  edits:
    followers.ts:
      - find: 'success ? before : Math.min(before, index)'
        put: 'before'

never-sends-its-snapshot:
  stage: snapshot
  test: 'sends its snapshot to a follower that lacks what it stands for, and then what follows'
  belief: 'Who lacks entries gets those that are left.'
  edits:
    raft-log.ts:
      - find: 'const { after } = this.#followers.of(peer);'
        put: 'const after = Math.max(this.snapshot.lastIndex, this.#followers.of(peer).after);'

never-syncs:
  stage: follow
  test: 'still has its log after a crash'
  belief: 'What was handed to the disk is on the disk.'
  edits:
    raft-log.ts:
      - find: 'this.#env.storage.sync();'
        put: ''

reads-before-its-first-commit:
  stage: read
  test: 'as a new leader, answers reads only after an entry of its own term is committed'
  belief: 'A leader has everything that is committed, so it can read at once.'
  edits:
    raft-log.ts:
      - find: 'if (this.#log.termOf(this.commit) !== this.term) return;'
        put: ''

reads-by-its-clock:
  stage: read
  test: 'answers no read while nobody confirms that it still leads'
  belief: 'Nobody else can win within 150 ms of the last answer, so that long I am safe.'
  edits:
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          #heardAt = -1_000;
      - find: 'const isNews = this.#followers.hear(peer, reply);'
        put: |-
          this.#heardAt = this.#env.now();
          const isNews = this.#followers.hear(peer, reply);
      - find: "const confirmed = this.#followers.reached('round', this.#round);"
        put: |-
          const isSafe = this.#env.now() - this.#heardAt < 150;
          const confirmed = isSafe ? this.#round : this.#followers.reached('round', this.#round);

reads-from-memory:
  stage: read
  test: 'answers no read while nobody confirms that it still leads'
  belief: 'I am the leader, and nobody writes without me.'
  edits:
    raft-log.ts:
      - find: "const confirmed = this.#followers.reached('round', this.#round);"
        put: 'const confirmed = this.#round;'

reads-on-any-node:
  stage: read
  test: 'tells a client that asks for a read who leads, if it does not itself'
  belief: 'All nodes have the same log, so any of them can answer.'
  edits:
    raft-log.ts:
      - find: "if (this.role !== 'leader') return this.#turnAway();"
        put: |-
          if (this.role !== 'leader' && request.op === 'read') return this.#answer(() => true, this.#state.value);
          if (this.role !== 'leader') return this.#turnAway();

reads-share-a-round:
  stage: read
  test: 'does not let a read share the confirmation of one that came before it'
  belief: 'While one read waits for a majority, others can wait with it.'
  edits:
    raft-log.ts:
      - find: 'round: ++this.#round }'
        put: 'round: this.#waiting.length > 0 ? this.#round : ++this.#round }'

refuses-what-begins-before-its-snapshot:
  stage: snapshot
  test: 'takes over what is new of a late message that begins before its snapshot'
  belief: 'I no longer have the entry before it, so I cannot say whether it fits.'
  edits:
    log.ts:
      - find: 'return index <= this.snapshot.lastIndex || this.termOf(index) === term;'
        put: 'return this.termOf(index) === term;'

refuses-without-a-way-back:
  stage: follow
  test: 'refuses what follows an entry that it does not have, and names an earlier one to try'
  belief: 'The leader knows what it sent: it can take one off by itself.'
  edits:
    raft-log.ts:
      - find: 'Math.min(this.#log.lastIndex, prevIndex - 1)'
        put: 'prevIndex'

remembers-one-number-for-all:
  stage: once
  test: 'tells clients apart, and their requests by number, whatever is asked'
  belief: 'Numbers rise, so the highest that I have seen is enough.'
  edits:
    register.ts:
      - find: 'if (serial <= (state.answered[client]?.serial ?? 0)) return state;'
        put: |-
          const last = Math.max(0, ...Object.values(state.answered).map((answered) => answered.serial));
            if (serial < last || serial === state.answered[client]?.serial) return state;

remembers-only-in-memory:
  stage: once
  test: 'knows what an earlier leader has done for a client'
  belief: 'Who has answered a client knows what the answer was.'
  edits:
    register.ts:
      - find: 'if (serial <= (state.answered[client]?.serial ?? 0)) return state;'
        put: ''
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          readonly #told = new Map<string, Answer['value']>();
      - find: "if (this.role !== 'leader') return this.#turnAway();"
        put: |-
          if (this.role !== 'leader') return this.#turnAway();
          const told = this.#told.get(`${request.client} ${request.serial}`);
          if (request.op !== 'read' && told !== undefined) return this.#answer((waiting) => waiting.number === number, told);
      - find: 'this.#answer(isIt, answered.value);'
        put: |-
          if (this.#waiting.some(isIt)) this.#told.set(`${client} ${serial}`, answered.value);
          this.#answer(isIt, answered.value);

saves-at-every-heartbeat:
  stage: follow
  test: 'writes nothing for a message that brings nothing new'
  belief: 'Saving once too often does no harm.'
  edits:
    raft-log.ts:
      - find: 'if (success && this.#log.merge(prevIndex, entries)) this.#save();'
        put: |-
          if (success) {
            this.#log.merge(prevIndex, entries);
            this.#save();
          }

sends-everything-at-once:
  stage: commit
  test: 'sends at most 20 entries in one message, and the rest soon after'
  belief: 'One long message is faster than ten short ones.'
  edits:
    raft-log.ts:
      - find: 'this.#log.after(after, after + MOST)'
        put: 'this.#log.after(after)'

sends-then-saves:
  stage: commit
  test: 'has on disk what it sends to others, wherever a crash strikes'
  belief: 'The disk and the network can work at the same time.'
  edits:
    raft-log.ts:
      - find: |-
          if (request.op !== 'read') this.#append(request);
          for (const peer of this.#env.peers) this.#replicate(peer);
        put: |-
          if (request.op !== 'read') this.#log.push({ term: this.term, request });
          for (const peer of this.#env.peers) this.#replicate(peer);
          if (request.op !== 'read') this.#save();

sets-whatever-it-holds:
  stage: commit
  test: 'writes, and compares and writes, in the order of the log'
  belief: 'The client has just read the value: it will be the same still.'
  edits:
    register.ts:
      - find: 'return now === expected ? [true, value] : [false, now];'
        put: 'return [now === expected, value];'

takes-every-snapshot:
  stage: snapshot
  test: 'does nothing about a snapshot that tells less than it knows, or comes from an earlier term'
  belief: 'The leader knows better than I do what holds.'
  edits:
    raft-log.ts:
      - find: 'if (isCurrent && lastIndex > this.commit) {'
        put: 'if (isCurrent) {'

takes-uncommitted-entries-into-snapshots:
  stage: snapshot
  test: 'puts a snapshot in the place of 20 committed entries, and keeps those that are not committed'
  belief: 'Once a follower’s log is long enough, all of it becomes a snapshot.'
  edits:
    raft-log.ts:
      - find: 'this.#log.compact(this.commit, this.#state);'
        put: "this.#log.compact(this.role === 'leader' ? this.commit : this.#log.lastIndex, this.#state);"

tells-the-election-once:
  stage: follow
  test: 'tells the election where its log ends, each time anew'
  belief: 'The election asks where my log ends, and it ends where it ended when I started.'
  edits:
    raft-log.ts:
      - find: 'logEnd: () => this.#log.end,'
        put: 'logEnd: () => ({ lastLogIndex: 0, lastLogTerm: 0 }),'

writes-its-reads-down:
  stage: read
  test: 'adds nothing to its log for a read, and writes nothing to disk'
  belief: 'If a read goes through the log like everything else, it is in order, too.'
  edits:
    raft-log.ts:
      - find: "if (request.op !== 'read') this.#append(request);"
        put: "this.#append(request.op === 'read' ? null : request);"

writes-log-and-snapshot-apart:
  stage: snapshot
  test: 'has on disk the snapshot that it confirms, wherever a crash strikes'
  belief: 'Two things are two files.'
  edits:
    raft-log.ts:
      - find: "this.#log = new Log(this.#env.storage.get<Kept>('log'));"
        put: |-
          const entries = this.#env.storage.get<Entry[]>('entries') ?? [];
          const snapshot = this.#env.storage.get<Snapshot>('snapshot') ?? this.snapshot;
          this.#log = new Log({ snapshot, entries });
      - find: "this.#env.storage.set('log', { snapshot, entries });"
        put: |-
          this.#env.storage.set('entries', entries);
          this.#env.storage.set('snapshot', snapshot);

install-forgets-state:
  stage: snapshot
  test: takes the register and the client table from an installed snapshot, whatever it held before
  belief: Installing a snapshot is a change to the log.
  edits:
    raft-log.ts:
      - find: this.#state = state;
        put: ''

install-ignores-null:
  stage: snapshot
  test: takes the register and the client table from an installed snapshot, whatever it held before
  belief: A snapshot without a value leaves the register as it is.
  edits:
    raft-log.ts:
      - find: this.#state = state;
        put: 'this.#state = { ...state, value: state.value ?? this.#state.value };'

install-skips-state-if-log-agrees:
  stage: snapshot
  test: takes the register and the client table from an installed snapshot, whatever it held before
  belief: A log that agrees with the snapshot already has its state.
  edits:
    raft-log.ts:
      - find: this.#log.install({ lastIndex, lastTerm, state });
        put: |-
          const agrees = this.#log.termOf(lastIndex) === lastTerm;
          this.#log.install({ lastIndex, lastTerm, state });
      - find: this.#state = state;
        put: if (!agrees) this.#state = state;

install-skips-equal-value:
  stage: snapshot
  test: takes the register and the client table from an installed snapshot, whatever it held before
  belief: If the register is the same, so is the state.
  edits:
    raft-log.ts:
      - find: this.#state = state;
        put: if (state.value !== this.#state.value) this.#state = state;

restart-forgets-value:
  stage: snapshot
  test: takes the register and the client table from an installed snapshot, whatever it held before
  belief: The entries after the snapshot recreate the register.
  edits:
    raft-log.ts:
      - find: this.#state = this.snapshot.state;
        put: 'this.#state = { ...this.snapshot.state, value: null };'

read-retry-reuses-round:
  stage: read
  test: needs a new confirmation for a read that is retried
  belief: A retried read is the same read, so it can join the first attempt.
  edits:
    raft-log.ts:
      - find: 'this.#waiting = [...this.#waiting, { request, number, round: ++this.#round }];'
        put: |-
          const first = this.#waiting.find(({ request: { op, client, serial } }) => op === 'read' && client === request.client && serial === request.serial);
          this.#waiting = [...this.#waiting, { request, number, round: first?.round ?? ++this.#round }];

retry-waits-for-lost-entry:
  stage: once
  test: executes a retry whose first attempt was overwritten by another leader
  belief: A request that this node has appended once needs no second entry.
  edits:
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          readonly #pending = new Set<string>();
      - find: if (request.op !== 'read') this.#append(request);
        put: |-
          const id = JSON.stringify([request.client, request.serial]);
          if (request.op !== 'read' && !this.#pending.has(id)) {
            this.#pending.add(id);
            this.#append(request);
          }
      - find: this.#state = apply(this.#state, request);
        put: |-
          this.#state = apply(this.#state, request);
          this.#pending.delete(JSON.stringify([client, serial]));

gives-up-on-silent-followers:
  stage: commit
  test: brings a follower up to date after ten seconds without a response
  belief: A follower that has missed 100 messages is dead.
  edits:
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          readonly #missed = new Map<string, number>();
      - find: const { after } = this.#followers.of(peer);
        put: |-
          const missed = (this.#missed.get(peer) ?? 0) + 1;
          this.#missed.set(peer, missed);
          if (missed > 100) return;
          const { after } = this.#followers.of(peer);
      - find: const isNews =
        put: |-
          this.#missed.delete(peer);
          const isNews =

gives-up-on-snapshots:
  stage: snapshot
  test: sends its snapshot until it arrives, and a newer one when the follower falls behind again
  belief: Snapshots are large, so 60 attempts at one are enough.
  edits:
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          readonly #attempts = new Map<string, number>();
      - find: |-
          if (after < snapshot.lastIndex)
            return this.#env.send(peer, { type: 'snapshot', term, round, ...snapshot });
        put: |-
          if (after < snapshot.lastIndex) {
            const id = `${peer} ${term} ${snapshot.lastIndex}`;
            const attempts = (this.#attempts.get(id) ?? 0) + 1;
            this.#attempts.set(id, attempts);
            if (attempts <= 60) this.#env.send(peer, { type: 'snapshot', term, round, ...snapshot });
            return;
          }

one-snapshot-per-follower:
  stage: snapshot
  test: sends its snapshot until it arrives, and a newer one when the follower falls behind again
  belief: A follower that has caught up from a snapshot never needs another.
  edits:
    raft-log.ts:
      - find: '#round = 0;'
        put: |-
          #round = 0;
          readonly #served = new Set<string>();
          readonly #sent = new Set<string>();
      - find: |-
          if (after < snapshot.lastIndex)
            return this.#env.send(peer, { type: 'snapshot', term, round, ...snapshot });
        put: |-
          if (after < snapshot.lastIndex) {
            if (this.#served.has(`${peer} ${term}`)) return;
            this.#sent.add(`${peer} ${term}`);
            return this.#env.send(peer, { type: 'snapshot', term, round, ...snapshot });
          }
          if (this.#sent.has(`${peer} ${term}`)) this.#served.add(`${peer} ${term}`);

compacts-in-two-writes:
  stage: snapshot
  test: keeps its log whole wherever a crash strikes while a snapshot replaces a part of it
  belief: Saving the snapshot before shortening the log loses nothing.
  edits:
    raft-log.ts:
      - find: this.#log.compact(this.commit, this.#state);
        put: |-
          const { entries } = this.#log;
          this.#log.compact(this.commit, this.#state);
          this.#env.storage.set('log', { snapshot: this.snapshot, entries });

installs-then-saves-the-tail:
  stage: snapshot
  test: keeps its log whole wherever a crash strikes while a snapshot replaces a part of it
  belief: The snapshot is saved first, and the entries after it next.
  edits:
    raft-log.ts:
      - find: this.#log.install({ lastIndex, lastTerm, state });
        put: |-
          this.#log.install({ lastIndex, lastTerm, state });
          this.#env.storage.set('log', { snapshot: this.snapshot, entries: [] });

compares-entries-by-request:
  stage: follow
  test: replaces an entry of another term even if it holds the same request, also on disk
  belief: Two entries with the same request are the same entry.
  edits:
    log.ts:
      - find: entries.findIndex(({ term }, i) => !this.agrees(prevIndex + 1 + i, term));
        put: |-
          entries.findIndex(({ term, request }, i) => {
            const own = this.entries[prevIndex + i - this.snapshot.lastIndex]?.request;
            return !this.agrees(prevIndex + 1 + i, term) && !(own && JSON.stringify(own) === JSON.stringify(request));
          });

cas-compares-strings:
  stage: commit
  test: tells similar values apart in a compare-and-set
  belief: Values are equal if they print the same.
  edits:
    register.ts:
      - find: now === expected
        put: String(now) === String(expected)

cas-normalises:
  stage: commit
  test: tells similar values apart in a compare-and-set
  belief: Texts that look the same are equal.
  edits:
    register.ts:
      - find: now === expected
        put: JSON.stringify(now).normalize() === JSON.stringify(expected).normalize()

client-names-ignore-case:
  stage: once
  test: keeps clients with similar names apart
  belief: Names do not depend on case.
  edits:
    register.ts:
      - find: const { client, serial } = request;
        put: const [client, serial] = [request.client.toLowerCase(), request.serial];
    raft-log.ts:
      - find: this.#state.answered[client]
        put: this.#state.answered[client.toLowerCase()]

client-names-normalised:
  stage: once
  test: keeps clients with similar names apart
  belief: Names that look the same are one client.
  edits:
    register.ts:
      - find: const { client, serial } = request;
        put: const [client, serial] = [request.client.normalize(), request.serial];
    raft-log.ts:
      - find: this.#state.answered[client]
        put: this.#state.answered[client.normalize()]

client-table-by-assignment:
  stage: snapshot
  test: keeps similar client names, and the exact value, through a snapshot and a crash
  belief: Assigning to an object stores any key.
  edits:
    register.ts:
      - find: 'return { value, answered: { ...state.answered, [client]: { serial, value: answer } } };'
        put: |-
          const answered = { ...state.answered };
          answered[client] = { serial, value: answer };
          return { value, answered };

joins-client-and-serial:
  stage: once
  test: gives each waiting client its own answer when names and serials look alike
  belief: Name and serial, written one after the other, identify a request.
  edits:
    raft-log.ts:
      - find: asked.client === client && asked.serial === serial
        put: '`${asked.client}${asked.serial}` === `${client}${serial}`'

snapshot-copies-by-assign:
  stage: snapshot
  test: keeps similar client names, and the exact value, through a snapshot and a crash
  belief: Object.assign copies every key.
  edits:
    raft-log.ts:
      - find: this.#log.compact(this.commit, this.#state);
        put: 'this.#log.compact(this.commit, { ...this.#state, answered: Object.assign({}, this.#state.answered) });'
