no-tick-on-receive:
  stage: lamport
  test: stamps a receipt later than its send
  belief: Receiving only synchronises the clock, and is not an event.
  edits:
    clocks.ts:
      - find: |-
          this.#time = Math.max(this.#time, sent);
          return this.tick();
        put: |-
          this.#time = Math.max(this.#time, sent);
          return this.#time;

adopts-the-sender:
  stage: lamport
  test: keeps counting up when an old message arrives
  belief: A message always carries a newer time.
  edits:
    clocks.ts:
      - find: Math.max(this.#time, sent)
        put: sent

forgets-the-receipt:
  stage: lamport
  test: continues from the timestamp of a receipt
  belief: Only the receipt needs the higher timestamp.
  edits:
    clocks.ts:
      - find: |-
          this.#time = Math.max(this.#time, sent);
          return this.tick();
        put: return Math.max(this.tick(), sent + 1);

merges-without-tick:
  stage: vector
  test: counts a receipt as an event, and learns of new nodes
  belief: Merging the vectors is all that a receipt does.
  edits:
    clocks.ts:
      - find: |-
          }
          return this.tick();
        put: |-
          }
          return Object.fromEntries(this.#counts);

overwrites-entries:
  stage: vector
  test: keeps the maximum of each entry
  belief: The message knows best about the other nodes.
  edits:
    clocks.ts:
      - find: Math.max(this.#counts.get(node) ?? 0, count)
        put: count

shared-vector:
  stage: vector
  test: never changes a timestamp that it has returned
  belief: The clock can return the object that it updates.
  edits:
    clocks.ts:
      - find: '  constructor(id'
        put: |2-
            readonly #vector = {};

            constructor(id
      - find: return Object.fromEntries(this.#counts);
        put: return Object.assign(this.#vector, Object.fromEntries(this.#counts));

merges-into-the-message:
  stage: vector
  test: never changes a vector that it has received
  belief: A received vector belongs to the receiver.
  edits:
    clocks.ts:
      - find: |-
          }
          return this.tick();
        put: |-
          }
          return Object.assign(sent, this.tick());

missing-is-not-zero:
  stage: compare
  test: treats a missing entry as 0
  belief: Only nodes that are in both vectors can be compared.
  edits:
    clocks.ts:
      - find: (known.get(node) ?? 0)
        put: (known.get(node) ?? count)

larger-sum-wins:
  stage: compare
  test: calls two vectors concurrent when each is ahead somewhere
  belief: The vector that has seen more events is the later one.
  edits:
    clocks.ts:
      - find: '  if (isAhead(x, y)) return'
        put: |2-
            const sum = (vector: Vector) => Object.values(vector).reduce((a, b) => a + b, 0);
            if (sum(x) !== sum(y)) return sum(x) < sum(y) ? 'before' : 'after';
            if (isAhead(x, y)) return

replaces-only-one:
  stage: compare
  test: lets one version supersede several, in any position
  belief: A new version replaces at most one old version.
  edits:
    clocks.ts:
      - find: kept = kept.filter(({ vector }) => isAhead(vector, version.vector));
        put: |-
          const old = kept.find(({ vector }) => !isAhead(vector, version.vector));
              kept = kept.filter((one) => one !== old);

keeps-duplicates:
  stage: compare
  test: keeps one copy of a write that was delivered twice
  belief: Only a version that happened before another can be dropped.
  edits:
    clocks.ts:
      - find: '!isAhead(version.vector, vector)'
        put: compare(version.vector, vector) === 'before'
      - find: => isAhead(vector, version.vector)
        put: => compare(vector, version.vector) !== 'before'

joins-id-and-count:
  stage: compare
  test: keeps concurrent versions from nodes with similar IDs
  belief: A vector’s IDs and counts in a row identify it.
  edits:
    clocks.ts:
      - find: 'for (const version of versions) {'
        put: |-
          const textOf = ({ vector }: Version<T>): string => Object.entries(vector).flat().join('');
          for (const version of new Map(versions.map((each) => [textOf(each), each])).values()) {

own-entry-by-prefix:
  stage: vector
  test: counts exactly the events that each event knows of, in random histories
  belief: An entry that starts with a node’s ID is that node’s own.
  edits:
    clocks.ts:
      - find: 'this.#counts.set(node, Math.max('
        put: |-
          if (node !== this.id && node.startsWith(this.id)) continue;
          this.#counts.set(node, Math.max(

prunes-entries:
  stage: vector
  test: keeps the entries of 150 nodes
  belief: Ten entries are enough for any vector.
  edits:
    clocks.ts:
      - find: Object.entries(sent)
        put: Object.entries(sent).slice(-10)

caps-siblings:
  stage: compare
  test: keeps 120 concurrent versions
  belief: The oldest siblings can go when there are many.
  edits:
    clocks.ts:
      - find: return kept;
        put: return kept.slice(-10);

stops-at-a-zero:
  stage: vector
  test: merges a vector that includes zeros
  belief: A falsy count marks the end of the entries.
  edits:
    clocks.ts:
      - find: of Object.entries(sent)) {
        put: |-
          of Object.entries(sent)) {
            if (!count) break;
