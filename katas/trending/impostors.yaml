frozen-while-idle:
  stage: window
  test: expires buckets while nobody posts
  belief: Buckets only need to expire when a term is added.
  edits:
    trending.ts:
      - find: this.#advance(); // Time also passes while nobody posts.
        put: ''

clears-one-bucket:
  stage: window
  test: expires every bucket that a gap skips
  belief: At most one bucket expires between two calls.
  edits:
    trending.ts:
      - find: Math.min(current - this.#latest, this.buckets.length)
        put: Math.min(current - this.#latest, 1)

compares-indices:
  stage: window
  test: expires every bucket that a gap skips
  belief: If the ring is at the same map, no time has passed.
  edits:
    trending.ts:
      - find: Math.min(current - this.#latest, this.buckets.length)
        put: (current - this.#latest) % this.buckets.length

visits-every-bucket:
  stage: window
  test: clears each map once after years without a call
  belief: Only a few buckets pass between two calls.
  edits:
    trending.ts:
      - find: Math.min(current - this.#latest, this.buckets.length)
        put: 'this.buckets.some(({ size }) => size > 0) ? current - this.#latest : 0'

takes-the-maximum:
  stage: sketch
  test: returns the smallest of a term’s counters
  belief: The largest counter is the safest estimate.
  edits:
    trending.ts:
      - find: Math.min(...
        put: Math.max(...

shifted-rows:
  stage: sketch
  test: hashes each row independently
  belief: Adding the row's index to one hash makes the rows independent.
  edits:
    trending.ts:
      - find: column = hash(term, seed)
        put: column = (hash(term, 0) + seed)
      - find: row[hash(term, seed)
        put: row[(hash(term, 0) + seed)

masks-the-hash:
  stage: sketch
  test: spreads terms over the whole of each row
  belief: A bit mask is the same as a remainder, for any width.
  edits:
    trending.ts:
      - find: column = hash(term, seed) % row.length
        put: column = hash(term, seed) & (row.length - 1)
      - find: row[hash(term, seed) % row.length]
        put: row[hash(term, seed) & (row.length - 1)]

estimates-first:
  stage: top
  test: lists the terms with the highest count first
  belief: The estimate can be read before the term is added.
  edits:
    trending.ts:
      - find: this.sketch.add(term);
        put: ''
      - find: this.sketch.estimate(term));
        put: this.sketch.estimate(term)); this.sketch.add(term);

always-admits:
  stage: top
  test: keeps the candidates when a rarer term arrives
  belief: A new term always replaces the lowest candidate.
  edits:
    trending.ts:
      - find: this.top().slice(this.k)
        put: this.top().filter((one) => one.term !== term).slice(this.k - 1)

counts-privately:
  stage: top
  test: takes every count from the sketch
  belief: A candidate's count can be incremented without the sketch.
  edits:
    trending.ts:
      - find: this.sketch.estimate(term));
        put: (this.candidates.get(term) ?? this.sketch.estimate(term) - 1) + 1);

never-evicts:
  stage: top
  test: keeps at most k terms
  belief: It is enough to shorten the list when it is read.
  edits:
    trending.ts:
      - find: b.count - a.count)
        put: b.count - a.count).slice(0, this.k)

remembers-evicted-terms:
  stage: top
  test: keeps no other terms in memory
  belief: Only the candidates count towards the limit of k terms.
  edits:
    trending.ts:
      - find: 'readonly k: number;'
        put: |-
          readonly k: number;
          readonly #evicted = new Set<string>();
      - find: 'this.candidates.delete(weakest.term);'
        put: |-
          {
            this.candidates.delete(weakest.term);
            this.#evicted.add(weakest.term);
          }

counts-in-16-bits:
  stage: sketch
  test: counts a term 70,000 times
  belief: No term occurs more than 65,535 times.
  edits:
    trending.ts:
      - find: '(row[column] ?? 0) + 1'
        put: '((row[column] ?? 0) + 1) & 0xffff'

at-most-10000-terms:
  stage: window
  test: counts every one of 12,000 terms in a bucket
  belief: Ignoring new terms is a harmless bound on memory.
  edits:
    trending.ts:
      - find: bucket?.set(term
        put: if (bucket && (bucket.size < 10_000 || bucket.has(term))) bucket.set(term
