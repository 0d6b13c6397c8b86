new-id-on-retry:
  stage: deduplicate
  test: retries with the original ID until the ack arrives
  belief: Every request needs its own ID.
  edits:
    chat.ts:
      - find: this.#options.post(draft);
        put: 'this.#options.post({ ...draft, id: this.#options.newId() });'

cumulative-ack:
  stage: deduplicate
  test: stops retrying only the draft that an ack names
  belief: An ack covers all earlier drafts, as in TCP.
  edits:
    chat.ts:
      - find: this.#unacked.delete(id);
        put: |-
          for (const key of this.#unacked.keys()) {
                this.#unacked.delete(key);
                if (key === id) break;
              }

key-is-the-text:
  stage: deduplicate
  test: stores the same text again under a new ID
  belief: The same text from the same user is a retry.
  edits:
    chat.ts:
      - find: '[draft.from, draft.id]'
        put: '[draft.from, draft.text]'

key-is-the-id:
  stage: deduplicate
  test: keeps the IDs of different users apart
  belief: IDs are unique across users.
  edits:
    chat.ts:
      - find: JSON.stringify([draft.from, draft.id])
        put: draft.id

forgets-old-ids:
  stage: deduplicate
  test: recognises a retry after many other messages
  belief: A retry follows its original closely.
  edits:
    chat.ts:
      - find: if (stored) return
        put: if (stored && this.messages.length - stored.seq < 1_000) return

shows-past-a-gap:
  stage: reorder
  test: fetches a gap, and shows nothing past it
  belief: Any message newer than the last one shown can be shown.
  edits:
    chat.ts:
      - find: this.#buffer.set(seq, message);
        put: |-
          this.#buffer.set(seq, message);
              this.#next = seq;

drops-early-messages:
  stage: reorder
  test: shows all buffered messages as soon as the gap is filled
  belief: An early message will be pushed again.
  edits:
    chat.ts:
      - find: this.#buffer.set(seq, message);
        put: if (seq === this.#next) this.#buffer.set(seq, message);

fetch-storm:
  stage: reorder
  test: requests a missing message only once
  belief: Every early message should request the gap before it.
  edits:
    chat.ts:
      - find: if (seq > this.#highest + 1) fetch(this.#highest + 1, seq - 1);
        put: if (seq > this.#next) fetch(this.#next, seq - 1);

one-gap-at-a-time:
  stage: reorder
  test: fetches a second gap while the first is still open
  belief: While messages are buffered, a fetch is already under way.
  edits:
    chat.ts:
      - find: if (seq > this.#highest + 1)
        put: if (this.#buffer.size === 0 && seq > this.#highest + 1)

trusts-the-highest:
  stage: heartbeat
  test: fetches an earlier gap again, although the last message has arrived
  belief: A receiver that has the last message is up to date.
  edits:
    chat.ts:
      - find: lastSeq >= this.#next
        put: lastSeq > this.#highest

fetches-once:
  stage: heartbeat
  test: fetches again at every heartbeat until the messages arrive
  belief: A heartbeat with the same number brings no news.
  edits:
    chat.ts:
      - find: '  onHeartbeat(lastSeq: number): void {'
        put: |2-
            #lastHeartbeat = 0;

            onHeartbeat(lastSeq: number): void {
              if (lastSeq === this.#lastHeartbeat) return;
              this.#lastHeartbeat = lastSeq;

heartbeats-are-fresh:
  stage: heartbeat
  test: is not set back by a delayed heartbeat
  belief: A heartbeat always has the highest number.
  edits:
    chat.ts:
      - find: '    if (lastSeq >='
        put: |2-
              this.#highest = lastSeq;
              if (lastSeq >=

gives-up-retrying:
  stage: deduplicate
  test: retries with the original ID until the ack arrives
  belief: A draft that has failed 100 times will never get through.
  edits:
    chat.ts:
      - find: 'onAck(id: string): void {'
        put: |-
          #retries = 0;

          onAck(id: string): void {
            this.#retries = 0;
      - find: 'retry(): void {'
        put: |-
          retry(): void {
            if (++this.#retries > 100) this.#unacked.clear();

ack-by-prefix:
  stage: deduplicate
  test: retries a long backlog, except for the draft that was acknowledged
  belief: An ID matches if it starts with the acknowledged one.
  edits:
    chat.ts:
      - find: 'this.#unacked.delete(id);'
        put: 'for (const key of this.#unacked.keys()) if (key.startsWith(id)) this.#unacked.delete(key);'

remembers-10000-ids:
  stage: deduplicate
  test: recognises a retry after many other messages
  belief: No retry comes 10,000 messages late.
  edits:
    chat.ts:
      - find: 'if (stored) return stored;'
        put: 'if (stored && this.messages.length - stored.seq < 10_000) return stored;'

at-most-1000-drafts:
  stage: deduplicate
  test: retries all of 1,200 unacknowledged drafts
  belief: No sender has more than 1,000 unacknowledged drafts.
  edits:
    chat.ts:
      - find: this.#unacked.set(draft.id, draft);
        put: if (this.#unacked.size < 1_000) this.#unacked.set(draft.id, draft);

empty-text-is-a-gap:
  stage: reorder
  test: shows a message whose text is empty
  belief: A message has arrived if there is a text for its number.
  edits:
    chat.ts:
      - find: ready; ready =
        put: ready?.text; ready =

at-most-1000-buffered:
  stage: reorder
  test: buffers 1,200 messages behind one gap
  belief: A gap is filled before 1,000 more messages arrive.
  edits:
    chat.ts:
      - find: this.#buffer.set(seq, message);
        put: if (this.#buffer.size < 1_000 || seq === this.#next) this.#buffer.set(seq, message);
