# yaml-language-server: $schema=../impostors.schema.json
add-by-label-prefix:
  stage: place
  test: 'leaves node10 and node1#0 alone when node1 is added, once or twice'
  belief: 'No name has a # in it.'
  edits:
    hash-ring.ts:
      - find: const others = this.#points.filter((point) => point.node !== node);
        put: const others = this.#points.filter((point) => !`${point.node}#`.startsWith(`${node}#`));

adding-again-empties-the-node:
  stage: bound
  test: changes nothing when a node is added that is there, whatever it holds
  belief: A node that joins holds nothing yet.
  edits:
    hash-ring.ts:
      - find: if (!this.#loads.has(node)) this.#loads.set(node, 0);
        put: this.#loads.set(node, 0);

bound-does-not-count-the-new-key:
  stage: bound
  test: 'counts the new key when it works out the bound: ceil(loadFactor × keys ÷ nodes)'
  belief: The mean is over the keys that are there.
  edits:
    hash-ring.ts:
      - find: return this.#placed.get(key) ?? this.#put(key, this.#placed.size + 1);
        put: return this.#placed.get(key) ?? this.#put(key, Math.max(1, this.#placed.size));

bound-from-share:
  stage: bound
  test: divides last when it works out a bound, so that a whole number stays whole
  belief: The order of multiplying and dividing does not matter.
  edits:
    hash-ring.ts:
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: return Math.ceil(this.#loadFactor * keys * (weight / this.#totalWeight));

bound-ignores-weights:
  stage: bound
  test: 'bounds each node by its share of the weight: ceil(loadFactor × keys × weight ÷ all weights)'
  belief: The mean is the same for everyone.
  edits:
    hash-ring.ts:
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: return Math.ceil((this.#loadFactor * keys * Math.sign(weight)) / this.#weights.size);

bound-in-32-bits:
  stage: bound
  test: places every key at its owner if loadFactor is huge
  belief: A bound fits into 32 bits.
  edits:
    hash-ring.ts:
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight) | 0;

bound-with-tolerance:
  stage: bound
  test: rounds a bound up however little it is above a whole number
  belief: What is so little above a whole number is a rounding error.
  edits:
    hash-ring.ts:
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight - 1e-6);

bounds-outlast-a-leave:
  stage: bound
  test: raises the bounds when a node leaves, before it moves the keys of that node
  belief: A bound holds until the number of keys changes or a node joins.
  edits:
    hash-ring.ts:
      - find: |-
          readonly #weights = new Map<string, number>();
        put: |-
          readonly #weights = new Map<string, number>();
          readonly #bounds = new Map<string, { keys: number; bound: number }>();
      - find: this.#weigh(node, weight);
        put: |-
          this.#weigh(node, weight);
          this.#bounds.clear();
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: |-
          const known = this.#bounds.get(node);
          if (known?.keys === keys) return known.bound;
          const bound = Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
          this.#bounds.set(node, { keys, bound });
          return bound;

compares-labels:
  stage: place
  test: 'compares names by their characters: Z comes before a, 10 before 9, and shop before shop 2'
  belief: The text that is hashed is as good as the name to tell which comes first.
  edits:
    hash-ring.ts:
      - find: 'const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(a.node, b.node);'
        put: 'const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(`${a.node}#`, `${b.node}#`);'

compares-names-by-locale:
  stage: place
  test: 'compares names by their characters: Z comes before a, 10 before 9, and shop before shop 2'
  belief: Names are compared as people would, with `localeCompare`.
  edits:
    hash-ring.ts:
      - find: |-
          const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(a.node, b.node);
          const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
        put: |-
          const clockwise = (a: Point, b: Point): number =>
            a.at - b.at || a.node.localeCompare(b.node, 'en', { numeric: true });

counts-before-it-checks:
  stage: bound
  test: has the same nodes and the same bounds after it has refused a weight
  belief: A check comes in time if the points are not made yet.
  edits:
    hash-ring.ts:
      - find: 'add(node: string, weight = 1): void {'
        put: |-
          add(node: string, weight = 1): void {
            if (!this.#loads.has(node)) this.#loads.set(node, 0);
      - find: if (!this.#loads.has(node)) this.#loads.set(node, 0);
        put: ''

digit-keys-move-first:
  stage: bound
  test: moves keys in the order of placing, also digits, the empty text and __proto__
  belief: An object keeps its keys in the order in which they came.
  edits:
    hash-ring.ts:
      - find: return out.reverse();
        put: return Object.keys(Object.fromEntries(out.reverse().map((key) => [key, true])));

empty-key-stops-the-moves:
  stage: bound
  test: moves keys in the order of placing, also digits, the empty text and __proto__
  belief: A list is empty when `shift` gives something falsy.
  edits:
    hash-ring.ts:
      - find: for (const key of this.#takeOut(keys)) this.#put(key, keys);
        put: |-
          const out = this.#takeOut(keys);
          for (let key = out.shift(); key; key = out.shift()) this.#put(key, keys);

evenly-spaced:
  stage: spread
  test: gives a node the points name#0, name#1 … as many as vnodes says
  belief: Points at equal distances are spread best.
  edits:
    hash-ring.ts:
      - find: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(`${node}#${i}`), node }));'
        put: |-
          return Array.from({ length }, (_, i) => ({
            at: (this.#hash(`${node}#0`) + Math.floor((i * 2 ** 32) / length)) % 2 ** 32,
            node,
          }));

first-placed-must-move:
  stage: bound
  test: 'takes from each node what is too much when another joins: the keys placed last, and no more'
  belief: Who has been there longest may go.
  edits:
    hash-ring.ts:
      - find: for (const [key, node] of [...this.#placed].reverse()) {
        put: for (const [key, node] of [...this.#placed]) {
      - find: return out.reverse();
        put: return out;

get-answers-where-the-key-is-placed:
  stage: bound
  test: leaves get and getN as they are, whatever is placed
  belief: A key that is placed is found where it lies.
  edits:
    hash-ring.ts:
      - find: 'get(key: string): string | undefined {'
        put: |-
          get(key: string): string | undefined {
            const placed = this.#placed.get(key);
            if (placed !== undefined) return placed;

get-does-not-wrap-around:
  stage: place
  test: 'goes round: a key after the last point belongs to the first'
  belief: After the last point nothing comes.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          const first = this.#firstFrom(this.#hash(key));
          return this.#points[first]?.node;

get-n-recurses:
  stage: weigh
  test: lists a node that lies behind 150,000 points of another, and lets it leave
  belief: The next node is a few points away.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) {
            if (found.size >= n) break;
            found.add(node);
          }
        put: |-
          const walk = this.#nodesFrom(key);
          const step = (): void => {
            if (found.size >= Math.min(n, this.#weights.size)) return;
            found.add(walk.next().value as string);
            step();
          };
          step();

getn-counts-points-for-nodes:
  stage: weigh
  test: passes over points of nodes that it has listed already
  belief: The next n points are the next n nodes.
  edits:
    hash-ring.ts:
      - find: |-
          const found = new Set<string>();
          for (const node of this.#nodesFrom(key)) {
            if (found.size >= n) break;
            found.add(node);
          }
          return [...found];
        put: |-
          const found: string[] = [];
          for (const node of this.#nodesFrom(key)) {
            if (found.length >= n) break;
            found.push(node);
          }
          return [...new Set(found)];

getn-does-not-wrap-around:
  stage: weigh
  test: goes on at the beginning of the circle when it has come to the end
  belief: The walk ends with the last point.
  edits:
    hash-ring.ts:
      - find: |-
          const found = new Set<string>();
          for (const node of this.#nodesFrom(key)) {
            if (found.size >= n) break;
            found.add(node);
        put: |-
          const first = this.#firstFrom(this.#hash(key)) % Math.max(1, this.#points.length);
          const found = new Set<string>();
          for (let i = first; i < this.#points.length && found.size < n; i++) {
            found.add((this.#points[i] as Point).node);

getn-follows-the-list-of-nodes:
  stage: weigh
  test: lists the owner first and then the next nodes clockwise
  belief: After a node comes the next in the list of nodes.
  edits:
    hash-ring.ts:
      - find: |-
          const found = new Set<string>();
          for (const node of this.#nodesFrom(key)) {
            if (found.size >= n) break;
            found.add(node);
          }
          return [...found];
        put: |-
          const nodes = this.nodes;
          const owner = nodes.indexOf(this.get(key) ?? '');
          return [...nodes.slice(owner), ...nodes.slice(0, owner)].slice(0, n);

getn-hands-out-its-own-list:
  stage: weigh
  test: gives the caller a list of its own
  belief: An answer that is remembered can be given again.
  edits:
    hash-ring.ts:
      - find: 'getN(key: string, n: number): string[] {'
        put: |-
          readonly #lists = new Map<string, string[]>();

          getN(key: string, n: number): string[] {
            const question = JSON.stringify([key, n]);
            const list = this.#lists.get(question) ?? this.#listFrom(key, n);
            this.#lists.set(question, list);
            return list;
          }

          #listFrom(key: string, n: number): string[] {
      - find: '#settle(): void {'
        put: |-
          #settle(): void {
            this.#lists.clear();

getn-is-remembered-by-key-and-number-joined:
  stage: weigh
  test: tells 12 nodes for k1 from 2 nodes for k11, and from 1 for k112 and so on
  belief: The key and the number, joined, say which question it was.
  edits:
    hash-ring.ts:
      - find: |-
          getN(key: string, n: number): string[] {
            const found = new Set<string>();
        put: |-
          #answers = new Map<string, Set<string>>();
          #answersAbout: readonly Point[] = [];

          getN(key: string, n: number): string[] {
            if (this.#answersAbout !== this.#points) this.#answers.clear();
            this.#answersAbout = this.#points;
            const known = this.#answers.get(`${key}${n}`);
            if (known) return [...known];
            const found = new Set<string>();
            this.#answers.set(`${key}${n}`, found);

getn-lists-one-for-0:
  stage: weigh
  test: lists nothing if n is 0
  belief: The owner is always in the list.
  edits:
    hash-ring.ts:
      - find: |-
          if (found.size >= n) break;
          found.add(node);
        put: |-
          found.add(node);
          if (found.size >= n) break;

hashes-in-the-search:
  stage: spread
  test: hashes the key and nothing else to find a node, and the key only once
  belief: The hash is cheap, so it may be called wherever it is needed.
  edits:
    hash-ring.ts:
      - find: const first = this.#firstFrom(this.#hash(key));
        put: const first = this.#firstFrom(key);
      - find: '#firstFrom(place: number): number {'
        put: '#firstFrom(key: string): number {'
      - find: if ((this.#points[middle] as Point).at < place) low = middle + 1;
        put: if ((this.#points[middle] as Point).at < this.#hash(key)) low = middle + 1;

hashes-only-lower-bytes:
  stage: spread
  test: 'spreads characters whose lower bytes are all the same over ten nodes: none gets more than 1.5 times the mean'
  belief: A character is a byte.
  edits:
    hash.ts:
      - find: for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
        put: for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ (text.charCodeAt(i) & 0xff), 0x01000193);

hashes-the-bare-name:
  stage: place
  test: asks hash where `name#0` lies to find the point of a node
  belief: A node with one point lies where its name hashes to.
  edits:
    hash-ring.ts:
      - find: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(`${node}#${i}`), node }));'
        put: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(i === 0 ? node : `${node}#${i}`), node }));'

heir-keeps-the-keys-of-who-returns:
  stage: move
  test: is as before when a node has left and joined again
  belief: Who takes over from a node keeps what it has taken.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          const heir = (place: number): string | undefined => {
            const rest = this.#points.filter((point) => point.node !== node);
            return (rest.find(({ at }) => at >= place) ?? rest[0])?.node;
          };
          this.#points = this.#points.flatMap((point) => {
            const next = point.node === node ? heir(point.at) : point.node;
            return next === undefined ? [] : [{ at: point.at, node: next }];
          });

join-moves-nothing:
  stage: bound
  test: takes from a node what is too much when its weight falls, or another’s rises
  belief: A node that joins makes room, so nothing has to move.
  edits:
    hash-ring.ts:
      - find: |-
          if (!this.#loads.has(node)) this.#loads.set(node, 0);
          this.#settle();
        put: if (!this.#loads.has(node)) this.#loads.set(node, 0);

joiner-takes-its-placed-keys:
  stage: bound
  test: does not move keys to a node that joins if they may stay, though get names it now
  belief: A node that joins takes over the keys that are its own.
  edits:
    hash-ring.ts:
      - find: |-
          add(node: string, weight = 1): void {
            requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
            const others = this.#points.filter((point) => point.node !== node);
            this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
            this.#weigh(node, weight);
            if (!this.#loads.has(node)) this.#loads.set(node, 0);
            this.#settle();
          }
        put: |-
          add(node: string, weight = 1): void {
            requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
            const others = this.#points.filter((point) => point.node !== node);
            this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
            this.#weigh(node, weight);
            if (!this.#loads.has(node)) this.#loads.set(node, 0);
            this.#settle();
            const keys = this.#placed.size;
            for (const [key, where] of [...this.#placed]) {
              if (where === node || this.get(key) !== node) continue;
              if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
              this.#count(where, -1);
              this.#put(key, keys);
            }
          }

keeps-the-first-weight:
  stage: weigh
  test: 'gives a node that is there another weight if it is added with another: more points'
  belief: A node that is there need not be added.
  edits:
    hash-ring.ts:
      - find: requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
        put: |-
          requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
          if (this.#weights.has(node)) return;

keeps-the-weight-unless-told:
  stage: weigh
  test: gives a node that is there weight 1 if it is added without a weight
  belief: Who says no weight means the one there is.
  edits:
    hash-ring.ts:
      - find: 'add(node: string, weight = 1): void {'
        put: |-
          add(node: string, given?: number): void {
            const weight = given === undefined ? (this.#weights.get(node) ?? 1) : given;

key-goes-to-the-point-before:
  stage: place
  test: gives a key to the first point that comes after it, clockwise
  belief: A point owns the places that follow it.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          const first = this.#firstFrom(this.#hash(key) + 1);
          return (this.#points[first - 1] ?? this.#points.at(-1))?.node;

key-on-a-point-goes-to-the-next:
  stage: place
  test: gives a key that lies exactly on a point to the node of that point
  belief: The next point is the one after the key, so it must be greater.
  edits:
    hash-ring.ts:
      - find: if ((this.#points[middle] as Point).at < place) low = middle + 1;
        put: if ((this.#points[middle] as Point).at <= place) low = middle + 1;

keys-stay-when-the-last-node-leaves:
  stage: bound
  test: releases all keys when the last node leaves
  belief: Keys wait where they are until a node comes.
  edits:
    hash-ring.ts:
      - find: if (this.#weights.size === 0) this.#placed.clear();
        put: if (this.#weights.size === 0) return;

keys-whose-owner-has-room-move-first:
  stage: bound
  test: moves exactly the keys of a node that leaves, in the order in which they were placed
  belief: First each key whose next owner has room, then those that have to go further.
  edits:
    hash-ring.ts:
      - find: for (const key of this.#takeOut(keys)) this.#put(key, keys);
        put: |-
          const moving = this.#takeOut(keys);
          const hasRoom = (node: string) => (this.#loads.get(node) ?? 0) < this.#bound(node, keys);
          const later = moving.filter((key) => !hasRoom(this.get(key) as string) || !this.#put(key, keys));
          for (const key of later) this.#put(key, keys);

label-by-replace:
  stage: place
  test: 'hashes a name as it is, also one with $&, %s or # in it'
  belief: '`replace` puts in any text as it is.'
  edits:
    hash-ring.ts:
      - find: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(`${node}#${i}`), node }));'
        put: "return Array.from({ length }, (_, i) => ({ at: this.#hash(`{node}#${i}`.replace('{node}', node)), node }));"

large-node-breaks-push:
  stage: spread
  test: bears a node of 150,000 points
  belief: push takes any number of arguments.
  edits:
    hash-ring.ts:
      - find: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          others.push(...this.#pointsOf(node, weight));
          this.#points = others.sort(clockwise);

last-placed-moves-first:
  stage: bound
  test: moves exactly the keys of a node that leaves, in the order in which they were placed
  belief: In which order keys move makes no difference.
  edits:
    hash-ring.ts:
      - find: return out.reverse();
        put: return out;

lighter-node-keeps-its-points:
  stage: weigh
  test: 'gives a node that is there another weight if it is added with another: fewer points'
  belief: Points that are there already can stay.
  edits:
    hash-ring.ts:
      - find: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          this.#points = [...others, ...this.#pointsOf(node, Math.max(weight, this.#weights.get(node) ?? 0))].sort(
            clockwise,
          );

linear-search:
  stage: spread
  test: finds a node among 25,600 points about as fast as among 25, also if they all lie close together
  belief: '`findIndex` is fast enough.'
  edits:
    hash-ring.ts:
      - find: |-
          let [low, high] = [0, this.#points.length];
          while (low < high) {
            const middle = (low + high) >>> 1;
            if ((this.#points[middle] as Point).at < place) low = middle + 1;
            else high = middle;
          }
          return low;
        put: |-
          const index = this.#points.findIndex(({ at }) => at >= place);
          return index < 0 ? this.#points.length : index;

listed-nodes-in-a-plain-object:
  stage: weigh
  test: lists nodes in clockwise order whatever their names, also constructor, __proto__, digits, upper and lower case
  belief: A plain object can tell which names were seen.
  edits:
    hash-ring.ts:
      - find: const found = new Set<string>();
        put: |-
          const found = new Set<string>();
          const seen: Record<string, boolean> = {};
      - find: found.add(node);
        put: |-
          if (!seen[node]) found.add(node);
          seen[node] = true;

lists-all-and-cuts:
  stage: weigh
  test: names three of 400 nodes about as fast as three of 5
  belief: The list of all nodes is short, so it may be made first and cut afterwards.
  edits:
    hash-ring.ts:
      - find: if (found.size >= n) break;
        put: if (found.size >= this.#weights.size) break;
      - find: return [...found];
        put: return [...found].slice(0, n);

load-counts-keys-found-by-get:
  stage: bound
  test: places a key as fast when many are placed as when few are
  belief: The load of a node is the number of keys that lie there.
  edits:
    hash-ring.ts:
      - find: if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
        put: |-
          const load = [...this.#placed.values()].filter((each) => each === node).length;
          if (load >= this.#bound(node, keys)) continue;

locate-places-the-key:
  stage: bound
  test: locates nothing that is not placed, and places nothing by being asked
  belief: Where a key lies is where it would be placed.
  edits:
    hash-ring.ts:
      - find: return this.#placed.get(key);
        put: return this.place(key);

modulo:
  stage: place
  test: gives a key to the first point that comes after it, clockwise
  belief: The hash modulo the number of nodes spreads keys evenly, and that is all one wants.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          const nodes = this.nodes.sort();
          return nodes[this.#hash(key) % nodes.length];

moved-key-counts-as-new:
  stage: bound
  test: remembers when a key was placed first, though it has moved since
  belief: A key that has moved has just come.
  edits:
    hash-ring.ts:
      - find: if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
        put: |-
          if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
          this.#placed.delete(key);

moves-keys-node-by-node:
  stage: bound
  test: places the keys that must move in the order in which they were placed first, whatever nodes they come from
  belief: One node after the other gives up what is too much.
  edits:
    hash-ring.ts:
      - find: |-
          #settle(): void {
            if (this.#weights.size === 0) this.#placed.clear();
            const keys = this.#placed.size;
            for (const key of this.#takeOut(keys)) this.#put(key, keys);
          }

          /** Takes away from their nodes the keys that are too many there, those that came last, and all of a node that left. */
          #takeOut(keys: number): string[] {
            const out: string[] = [];
            for (const [key, node] of [...this.#placed].reverse()) {
              const load = this.#loads.get(node) ?? Infinity; // its node has left
              if (load <= this.#bound(node, keys)) continue;
              if (load < Infinity) this.#count(node, -1);
              out.push(key);
            }
            return out.reverse();
        put: |-
          #settle(): void {
            if (this.#weights.size === 0) this.#placed.clear();
            const keys = this.#placed.size;
            const homeless = [...this.#placed].filter(([, node]) => !this.#loads.has(node));
            for (const [key] of homeless) this.#put(key, keys);
            for (const node of this.nodes) {
              const here = [...this.#placed].filter(([, where]) => where === node);
              for (const [key] of here.slice(this.#bound(node, keys))) {
                this.#count(node, -1);
                this.#put(key, keys);
              }
            }

names-in-a-plain-object:
  stage: place
  test: takes '__proto__', 'constructor' and 'toString' for names like any other
  belief: An object is a map.
  edits:
    hash-ring.ts:
      - find: 'readonly #weights = new Map<string, number>();'
        put: |-
          readonly #weights = new Map<string, number>();
          readonly #byName: Record<string, number> = {};
      - find: return [...this.#weights.keys()];
        put: return Object.keys(this.#byName);
      - find: '#weigh(node: string, weight: number): void {'
        put: |-
          #weigh(node: string, weight: number): void {
            if (weight > 0) this.#byName[node] = weight;
            else delete this.#byName[node];

nearest-point:
  stage: place
  test: takes the first point that comes after the key even if the one before is nearer
  belief: A key belongs to the nearest point.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          const place = this.#hash(key);
          const away = ({ at }: Point) => Math.min(Math.abs(at - place), 2 ** 32 - Math.abs(at - place));
          return this.#points.toSorted((a, b) => away(a) - away(b))[0]?.node;

needs-a-remove-for-each-add:
  stage: move
  test: takes a node out with one remove, however often it was added
  belief: Every add needs a remove.
  edits:
    hash-ring.ts:
      - find: 'readonly #weights = new Map<string, number>();'
        put: |-
          readonly #weights = new Map<string, number>();
          readonly #times = new Map<string, number>();
      - find: requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
        put: |-
          requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
          this.#times.set(node, (this.#times.get(node) ?? 0) + 1);
      - find: 'remove(node: string): void {'
        put: |-
          remove(node: string): void {
            const times = (this.#times.get(node) ?? 0) - 1;
            this.#times.set(node, Math.max(0, times));
            if (times !== 0) return;

never-sorts-again:
  stage: place
  test: sees a node that joins after it has answered
  belief: The points are sorted at the first question.
  edits:
    hash-ring.ts:
      - find: '#points: readonly Point[] = [];'
        put: |-
          #points: Point[] = [];
          #isSorted = false;
      - find: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: this.#points = [...others, ...this.#pointsOf(node, weight)];
      - find: '*#nodesFrom(key: string): Generator<string> {'
        put: |-
          *#nodesFrom(key: string): Generator<string> {
            if (!this.#isSorted) this.#points.sort(clockwise);
            this.#isSorted = true;

node-without-keys-still-weighs:
  stage: bound
  test: leaves a node out of the bounds once it has left, though it held no key
  belief: If no key has to move, there is nothing to work out again.
  edits:
    hash-ring.ts:
      - find: this.#weigh(node, 0);
        put: |-
          if (this.#loads.get(node)) this.#weigh(node, 0);
          else this.#weights.delete(node);

nodes-hands-out-its-own-list:
  stage: place
  test: gives the caller an array of names of its own
  belief: The caller only reads.
  edits:
    hash-ring.ts:
      - find: 'readonly #weights = new Map<string, number>();'
        put: |-
          readonly #weights = new Map<string, number>();
          readonly #names: string[] = [];
      - find: return [...this.#weights.keys()];
        put: return this.#names;
      - find: '#weigh(node: string, weight: number): void {'
        put: |-
          #weigh(node: string, weight: number): void {
            if (!this.#weights.has(node)) this.#names.push(node);
            if (weight === 0) this.#names.splice(this.#names.indexOf(node), 1);

nodes-lists-every-point:
  stage: place
  test: has a node once that is added twice
  belief: Each add brings a point, and the points say which nodes there are.
  edits:
    hash-ring.ts:
      - find: return [...this.#weights.keys()];
        put: return this.#points.map((point) => point.node);
      - find: const others = this.#points.filter((point) => point.node !== node);
        put: const others = this.#points;

notes-what-was-released:
  stage: bound
  test: releases a key and lets a node leave as fast after 5,000 times as after 25
  belief: A list of what is gone does no harm.
  edits:
    hash-ring.ts:
      - find: 'readonly #loads = new Map<string, number>();'
        put: |-
          readonly #loads = new Map<string, number>();
          #released: string[] = [];
      - find: |-
          this.#placed.delete(key);
          this.#count(node, -1);
        put: |-
          this.#placed.delete(key);
          this.#released = this.#released.filter((other) => other !== key).concat(key);
          this.#count(node, -1);

one-above-the-bound:
  stage: bound
  test: places a key at the next node clockwise when its owner is full
  belief: A node is full when it is above the bound.
  edits:
    hash-ring.ts:
      - find: if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
        put: if ((this.#loads.get(node) ?? 0) > this.#bound(node, keys)) continue;

one-point-a-node:
  stage: spread
  test: gives a node the points name#0, name#1 … as many as vnodes says
  belief: A good hash spreads the nodes well enough.
  edits:
    hash-ring.ts:
      - find: const length = Math.max(1, Math.round(this.#vnodes * weight));
        put: const length = Math.max(1, Math.round(weight));

one-point-too-many:
  stage: spread
  test: gives a node the points name#0, name#1 … as many as vnodes says
  belief: From 0 to vnodes.
  edits:
    hash-ring.ts:
      - find: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(`${node}#${i}`), node }));'
        put: |-
          return Array.from({ length: this.#vnodes > 1 ? length + 1 : length }, (_, i) => ({
            at: this.#hash(`${node}#${i}`),
            node,
          }));

overflow-goes-to-the-least-loaded:
  stage: bound
  test: places a key at the next node clockwise when its owner is full
  belief: An overflowing key goes where most room is.
  edits:
    hash-ring.ts:
      - find: |-
          #put(key: string, keys: number): string | undefined {
            for (const node of this.#nodesFrom(key)) {
        put: |-
          #put(key: string, keys: number): string | undefined {
            const owner = this.get(key);
            const load = (node: string) => this.#loads.get(node) ?? 0;
            const byLoad = this.nodes.sort((a, b) => load(a) - load(b) || byName(a, b));
            for (const node of owner === undefined ? [] : [owner, ...byLoad]) {

overflow-goes-to-the-neighbour-of-the-full:
  stage: bound
  test: begins the search for room at the key, not at the owner’s other points
  belief: After a full node comes its neighbour, the one after its last point.
  edits:
    hash-ring.ts:
      - find: |-
          #put(key: string, keys: number): string | undefined {
            for (const node of this.#nodesFrom(key)) {
        put: |-
          #put(key: string, keys: number): string | undefined {
            const owner = this.get(key);
            const last = this.#points.findLast((point) => point.node === owner);
            const start = last ? this.#points.indexOf(last) : 0;
            const turned = [...this.#points.slice(start), ...this.#points.slice(0, start)];
            for (const { node } of turned) {

place-0-counts-as-none:
  stage: place
  test: takes the first and the last place of the circle, 0 and 4,294,967,295, for places like any other
  belief: A place that is 0 has not been worked out.
  edits:
    hash-ring.ts:
      - find: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise).filter(({ at }) => at);

place-again-moves-the-key:
  stage: bound
  test: does not move a key home when its owner has room again, not even if it is placed again
  belief: Asked again, the ring finds the best place there is now.
  edits:
    hash-ring.ts:
      - find: return this.#placed.get(key) ?? this.#put(key, this.#placed.size + 1);
        put: |-
          if (this.#placed.has(key)) {
            this.#count(this.#placed.get(key) as string, -1);
            return this.#put(key, this.#placed.size);
          }
          return this.#put(key, this.#placed.size + 1);

place-gives-up-early:
  stage: bound
  test: finds room behind 20,000 points of a node that is full
  belief: After vnodes points for each node, the search has seen them all.
  edits:
    hash-ring.ts:
      - find: |-
          #put(key: string, keys: number): string | undefined {
            for (const node of this.#nodesFrom(key)) {
        put: |-
          #put(key: string, keys: number): string | undefined {
            let steps = 0;
            for (const node of this.#nodesFrom(key)) {
              if (steps++ > this.#vnodes * this.#weights.size) break;

place-skips-shared-points:
  stage: bound
  test: tries every node of a shared place for room, the lesser name first, for new keys and for those that move
  belief: Of points in one place, only the first can take a key.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) {
            if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;
        put: |-
          let at = this.#hash(key);
          for (let i = 0; i < this.#points.length; i++) {
            const point = this.#points[this.#firstFrom(at) % this.#points.length] as Point;
            const { node } = point;
            at = point.at + 1;
            if ((this.#loads.get(node) ?? 0) >= this.#bound(node, keys)) continue;

placed-keys-in-an-object-lose-their-order:
  stage: bound
  test: remembers in which order keys were placed that are all digits
  belief: An object keeps its properties in the order in which they came.
  edits:
    hash-ring.ts:
      - find: for (const [key, node] of [...this.#placed].reverse()) {
        put: for (const [key, node] of Object.entries(Object.fromEntries(this.#placed)).reverse()) {

places-everything-anew:
  stage: bound
  test: does not move a key home when its owner has room again, not even if it is placed again
  belief: After a change, the best map is worked out from the start.
  edits:
    hash-ring.ts:
      - find: |-
          const keys = this.#placed.size;
          for (const key of this.#takeOut(keys)) this.#put(key, keys);
        put: |-
          const all = [...this.#placed.keys()];
          for (const node of this.#loads.keys()) this.#loads.set(node, 0);
          this.#placed.clear();
          for (const key of all) this.#put(key, all.length);

places-in-a-map:
  stage: spread
  test: keeps both nodes where their points share several places, whichever of them leaves
  belief: Among a few points, each has a place of its own; with one a node it is remembered.
  edits:
    hash-ring.ts:
      - find: |-
          const others = this.#points.filter((point) => point.node !== node);
          this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          const points = new Map<string, Point>();
          for (const point of [
            ...this.#points.filter((each) => each.node !== node),
            ...this.#pointsOf(node, weight),
          ]) {
            const id = this.#vnodes === 1 ? `${point.at} ${point.node}` : `${point.at}`;
            const there = points.get(id);
            if (!there || point.node < there.node) points.set(id, point);
          }
          this.#points = [...points.values()].sort(clockwise);

places-of-released-keys-are-kept:
  stage: bound
  test: keeps no note of where released keys lie
  belief: A hash never changes, so it can be kept for ever.
  edits:
    hash-ring.ts:
      - find: |-
          readonly #weights = new Map<string, number>();
          #totalWeight = 0;
        put: |-
          readonly #weights = new Map<string, number>();
          #totalWeight = 0;
          readonly #places = new Map<string, number>();
      - find: '*#nodesFrom(key: string): Generator<string> {'
        put: '*#nodesFrom(key: string, place = this.#hash(key)): Generator<string> {'
      - find: const first = this.#firstFrom(this.#hash(key));
        put: const first = this.#firstFrom(place);
      - find: |-
          #put(key: string, keys: number): string | undefined {
            for (const node of this.#nodesFrom(key)) {
        put: |-
          #put(key: string, keys: number): string | undefined {
            if (!this.#places.has(key)) this.#places.set(key, this.#hash(key));
            for (const node of this.#nodesFrom(key, this.#places.get(key))) {

points-of-a-removed-node-stay:
  stage: move
  test: hands the keys of a node that leaves to the next one clockwise, and leaves all others where they are
  belief: What is not in the list of nodes is not there.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: ''

points-of-gone-nodes-are-kept:
  stage: bound
  test: keeps no points of nodes that left
  belief: A node that leaves comes back soon.
  edits:
    hash-ring.ts:
      - find: |-
          readonly #weights = new Map<string, number>();
          #totalWeight = 0;
        put: |-
          readonly #weights = new Map<string, number>();
          #totalWeight = 0;
          readonly #known = new Map<string, Point[]>();
      - find: 'return Array.from({ length }, (_, i) => ({ at: this.#hash(`${node}#${i}`), node }));'
        put: |-
          const points = this.#known.get(node) ?? [];
          this.#known.set(node, points);
          for (let i = points.length; i < length; i++) points.push({ at: this.#hash(`${node}#${i}`), node });
          return points.slice(0, length);

release-checks-the-bound-of-weight-one:
  stage: bound
  test: holds each node to the bound of its own weight after every release
  belief: Bounds fall only when that of a node of weight 1 does.
  edits:
    hash-ring.ts:
      - find: |-
          this.#count(node, -1);
          this.#settle();
        put: |-
          this.#count(node, -1);
          const unit = (keys: number) => Math.ceil((this.#loadFactor * keys) / this.#totalWeight);
          if (unit(this.#placed.size) < unit(this.#placed.size + 1)) this.#settle();

release-moves-keys-home:
  stage: bound
  test: does not move a key home when its owner has room again, not even if it is placed again
  belief: A key belongs to its owner, and goes there as soon as there is room.
  edits:
    hash-ring.ts:
      - find: for (const key of this.#takeOut(keys)) this.#put(key, keys);
        put: |-
          for (const key of this.#takeOut(keys)) this.#put(key, keys);
          for (const [key, node] of [...this.#placed]) {
            const owner = this.get(key) as string;
            if (owner === node || (this.#loads.get(owner) ?? 0) >= this.#bound(owner, keys)) continue;
            this.#count(node, -1);
            this.#put(key, keys);
          }

release-moves-nothing:
  stage: bound
  test: 'takes from each node what is too much when another joins: the keys placed last, and no more'
  belief: A key that goes makes room, so nothing has to move.
  edits:
    hash-ring.ts:
      - find: |-
          this.#count(node, -1);
          this.#settle();
        put: this.#count(node, -1);

remembered-answers-survive-remove:
  stage: move
  test: sees that a node has left after it has answered
  belief: Remembered answers go out of date when a node comes.
  edits:
    hash-ring.ts:
      - find: '#points: readonly Point[] = [];'
        put: |-
          #points: readonly Point[] = [];
          readonly #known = new Map<string, string>();
      - find: requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
        put: |-
          requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
          this.#known.clear();
      - find: for (const node of this.#nodesFrom(key)) return node;
        put: |-
          const known = this.#known.get(key);
          if (known !== undefined) return known;
          for (const node of this.#nodesFrom(key)) {
            this.#known.set(key, node);
            return node;
          }

remembers-answers:
  stage: place
  test: sees a node that joins after it has answered
  belief: 'A key has one owner: once found, it need not be sought again.'
  edits:
    hash-ring.ts:
      - find: '#points: readonly Point[] = [];'
        put: |-
          #points: readonly Point[] = [];
          readonly #known = new Map<string, string>();
      - find: for (const node of this.#nodesFrom(key)) return node;
        put: |-
          const known = this.#known.get(key);
          if (known !== undefined) return known;
          for (const node of this.#nodesFrom(key)) {
            this.#known.set(key, node);
            return node;
          }

remove-spreads-all-points:
  stage: weigh
  test: lists a node that lies behind 150,000 points of another, and lets it leave
  belief: A function takes any number of arguments.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          const kept: Point[] = [];
          kept.push(...this.#points.filter((point) => point.node !== node));
          this.#points = kept;

remove-throws-for-unknown-nodes:
  stage: move
  test: does nothing when a node is removed that is not there
  belief: Whoever removes a node that is not there has made a mistake.
  edits:
    hash-ring.ts:
      - find: 'remove(node: string): void {'
        put: |-
          remove(node: string): void {
            if (!this.#weights.has(node)) throw new Error(`there is no node ${node}`);

remove-tidies-the-name:
  stage: move
  test: 'takes out the very name that it is told, and none that looks like it: case and blanks count'
  belief: A name that is typed to remove a machine may have blanks around it.
  edits:
    hash-ring.ts:
      - find: |-
          remove(node: string): void {
            this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          remove(name: string): void {
            const node = name.trim();
            this.#points = this.#points.filter((point) => point.node !== node);

removes-by-label:
  stage: spread
  test: tells the nodes n, n#1 and n1 apart when n leaves
  belief: 'Nothing but a node’s own points begins with its name and a #.'
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          if (!this.#weights.has(node)) return;
          const own = (point: Point) =>
            point.node === node || (this.#vnodes > 1 && point.node.startsWith(`${node}#`));
          this.#points = this.#points.filter((point) => !own(point));

removes-by-prefix:
  stage: move
  test: leaves node10 and node1#0 alone when node1 is removed
  belief: The points of a node begin with its name.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          if (!this.#weights.has(node)) return;
          this.#points = this.#points.filter((point) => !point.node.startsWith(node));

removes-one-point:
  stage: spread
  test: takes all points of a node out when it leaves
  belief: A node is a point, so a point goes.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          if (!this.#weights.has(node)) return;
          const index = this.#points.findIndex((point) => point.node === node);
          this.#points = this.#points.filter((_, i) => i !== index);

removes-the-place:
  stage: move
  test: keeps a node in the place that it shares with another when that one leaves, whichever was added first
  belief: Who leaves clears the places where it lay.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          if (!this.#weights.has(node)) return;
          const places = new Set(this.#points.filter((point) => point.node === node).map(({ at }) => at));
          this.#points = this.#points.filter(({ at }) => !places.has(at));

removing-an-unknown-node-removes-the-last:
  stage: move
  test: does nothing when a node is removed that is not there
  belief: '`indexOf` finds what is to be removed.'
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          const points = [...this.#points];
          points.splice(
            points.findIndex((point) => point.node === node),
            this.#weights.has(node) ? this.#pointsOf(node, this.#weights.get(node) ?? 1).length : 1,
          );
          this.#points = points.filter((point) => point.node !== node);

rings-share-their-points:
  stage: place
  test: shares nothing with another ring
  belief: There is one cluster, so there is one ring.
  edits:
    hash-ring.ts:
      - find: |-
          }

          /** One of a node's places on the circle. */
        put: |-
          }

          let allPoints: readonly Point[] = [];

          /** One of a node's places on the circle. */
      - find: '#points: readonly Point[] = [];'
        put: |-
          get #points(): readonly Point[] {
            return allPoints;
          }
          set #points(points: readonly Point[]) {
            allPoints = points;
          }

rounds-down:
  stage: weigh
  test: 'gives a node a whole number of points: rounded, not cut off'
  belief: What is not a whole point is none.
  edits:
    hash-ring.ts:
      - find: const length = Math.max(1, Math.round(this.#vnodes * weight));
        put: const length = Math.max(1, Math.floor(this.#vnodes * weight));

rounds-the-bound:
  stage: bound
  test: goes round the circle in search of room
  belief: What is not whole is rounded.
  edits:
    hash-ring.ts:
      - find: return Math.ceil((this.#loadFactor * keys * weight) / this.#totalWeight);
        put: return Math.round((this.#loadFactor * keys * weight) / this.#totalWeight);

same-points-keep-old-weight:
  stage: bound
  test: bounds a node by its new weight though that gives it as many points as the old one
  belief: If the points stay, nothing has changed.
  edits:
    hash-ring.ts:
      - find: const others = this.#points.filter((point) => point.node !== node);
        put: |-
          const others = this.#points.filter((point) => point.node !== node);
          if (this.#points.length - others.length === Math.max(1, Math.round(this.#vnodes * weight))) return;

search-misses-the-last-point:
  stage: place
  test: finds each of nine points, from the place before it, from its own and from the one after it
  belief: The last index is the length minus one, so the search ends there.
  edits:
    hash-ring.ts:
      - find: let [low, high] = [0, this.#points.length];
        put: let [low, high] = [0, Math.max(0, this.#points.length - 1)];

searches-a-sixteenth-from-end-to-end:
  stage: spread
  test: finds a node among 25,600 points about as fast as among 25, also if they all lie close together
  belief: A sixteenth of the circle holds few points.
  edits:
    hash-ring.ts:
      - find: |-
          let [low, high] = [0, this.#points.length];
          while (low < high) {
            const middle = (low + high) >>> 1;
            if ((this.#points[middle] as Point).at < place) low = middle + 1;
            else high = middle;
          }
          return low;
        put: |-
          if (this.#partsOf !== this.#points) {
            this.#partsOf = this.#points;
            this.#parts = Array.from({ length: 17 }, () => this.#points.length);
            this.#points.forEach(({ at }, i) => {
              for (let part = 0; part <= at / 2 ** 28; part++) this.#parts[part] = Math.min(this.#parts[part] ?? i, i);
            });
          }
          let i = this.#parts[Math.floor(place / 2 ** 28)] ?? 0;
          while (i < this.#points.length && (this.#points[i] as Point).at < place) i++;
          return i;
      - find: 'readonly #vnodes: number;'
        put: |-
          #parts: number[] = [];
          #partsOf: readonly Point[] = [];
          readonly #vnodes: number;

searches-each-node:
  stage: spread
  test: finds a node among 400 nodes about as fast as among 5
  belief: To search by halves is fast, so each node may have a list of its own.
  edits:
    hash-ring.ts:
      - find: 'readonly #weights = new Map<string, number>();'
        put: |-
          readonly #placesOf = new Map<string, number[]>();
          readonly #weights = new Map<string, number>();
      - find: this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
          const places = this.#pointsOf(node, weight).map(({ at }) => at);
          this.#placesOf.set(node, places.sort((a, b) => a - b));
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: |-
          this.#points = this.#points.filter((point) => point.node !== node);
          this.#placesOf.delete(node);
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          const place = this.#hash(key);
          let [owner, least] = [undefined as string | undefined, Infinity];
          for (const [node, places] of this.#placesOf) {
            const next = this.#firstOf(places, place);
            if (next > least || (next === least && owner !== undefined && owner < node)) continue;
            [owner, least] = [node, next];
          }
          return owner;
      - find: '#pointsOf(node: string, weight: number): Point[] {'
        put: |-
          /** The first of `places` at or after a place, by halves; one that lies round the circle counts on. */
          #firstOf(places: readonly number[], place: number): number {
            let [low, high] = [0, places.length];
            while (low < high) {
              const middle = (low + high) >>> 1;
              if ((places[middle] as number) < place) low = middle + 1;
              else high = middle;
            }
            return places[low] ?? (places[0] as number) + 2 ** 32;
          }

          #pointsOf(node: string, weight: number): Point[] {

shared-place-goes-to-the-first-added:
  stage: place
  test: gives a place that two nodes share to the lesser name, whichever was added first
  belief: A sort is stable, so equal places are in order.
  edits:
    hash-ring.ts:
      - find: |-
          const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(a.node, b.node);
          const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
        put: 'const clockwise = (a: Point, b: Point): number => a.at - b.at;'

shared-place-goes-to-the-last-added:
  stage: place
  test: gives a place that two nodes share to the lesser name, whichever was added first
  belief: Two points never fall on one place.
  edits:
    hash-ring.ts:
      - find: |-
          const others = this.#points.filter((point) => point.node !== node);
          this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          const points = new Map(
            this.#points.filter((point) => point.node !== node).map((point) => [point.at, point]),
          );
          for (const point of this.#pointsOf(node, weight)) points.set(point.at, point);
          this.#points = [...points.values()].sort(clockwise);

shared-place-keeps-one-node:
  stage: move
  test: keeps a node in the place that it shares with another when that one leaves, whichever was added first
  belief: A place has one node; the lesser name gets it.
  edits:
    hash-ring.ts:
      - find: |-
          const others = this.#points.filter((point) => point.node !== node);
          this.#points = [...others, ...this.#pointsOf(node, weight)].sort(clockwise);
        put: |-
          const points = new Map(
            this.#points.filter((point) => point.node !== node).map((point) => [point.at, point]),
          );
          for (const point of this.#pointsOf(node, weight)) {
            const there = points.get(point.at);
            if (!there || point.node < there.node) points.set(point.at, point);
          }
          this.#points = [...points.values()].sort(clockwise);

signed-difference:
  stage: place
  test: keeps points beyond 2,147,483,647 after those before it
  belief: A comparison that returns an integer is faster.
  edits:
    hash-ring.ts:
      - find: 'const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(a.node, b.node);'
        put: 'const clockwise = (a: Point, b: Point): number => (a.at - b.at) | 0 || byName(a.node, b.node);'

sorted-as-texts:
  stage: place
  test: keeps points in the order of numbers, not of texts
  belief: '`sort` sorts.'
  edits:
    hash-ring.ts:
      - find: 'const clockwise = (a: Point, b: Point): number => a.at - b.at || byName(a.node, b.node);'
        put: |-
          const clockwise = (a: Point, b: Point): number =>
            byName(String(a.at), String(b.at)) || byName(a.node, b.node);

sum-of-characters:
  stage: spread
  test: 'spreads numbers in sequence over ten nodes: none gets more than 1.5 times the mean'
  belief: Adding up the characters gives every text a number.
  edits:
    hash.ts:
      - find: |-
          let hash = 0x811c9dc5;
          for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
          hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
          hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
          return (hash ^ (hash >>> 16)) >>> 0;
        put: |-
          let hash = 0;
          for (let i = 0; i < text.length; i++) hash += text.charCodeAt(i) * 40_503;
          return hash >>> 0;

throws-when-empty:
  stage: place
  test: finds no node in an empty ring
  belief: An empty ring cannot be asked.
  edits:
    hash-ring.ts:
      - find: |-
          for (const node of this.#nodesFrom(key)) return node;
          return undefined;
        put: |-
          for (const node of this.#nodesFrom(key)) return node;
          throw new Error('the ring is empty');

tidies-keys:
  stage: place
  test: 'takes keys and names as they are: case, blanks and accents count'
  belief: Users type keys in any case.
  edits:
    hash-ring.ts:
      - find: const first = this.#firstFrom(this.#hash(key));
        put: const first = this.#firstFrom(this.#hash(key.trim().toLowerCase()));

tidies-names:
  stage: place
  test: 'takes keys and names as they are: case, blanks and accents count'
  belief: Names are typed by people, with blanks at the end.
  edits:
    hash-ring.ts:
      - find: 'add(node: string, weight = 1): void {'
        put: |-
          add(name: string, weight = 1): void {
            const node = name.trim();
      - find: 'remove(node: string): void {'
        put: |-
          remove(name: string): void {
            const node = name.trim();

tiny-weight-gets-no-point:
  stage: weigh
  test: gives a node one point at least, however small its weight
  belief: A tenth of a point is no point.
  edits:
    hash-ring.ts:
      - find: const length = Math.max(1, Math.round(this.#vnodes * weight));
        put: const length = Math.round(this.#vnodes * weight);

total-weight-is-a-running-total:
  stage: bound
  test: adds up the weights of the nodes that are there, and keeps no running total
  belief: What was added can be taken away again.
  edits:
    hash-ring.ts:
      - find: '#weigh(node: string, weight: number): void {'
        put: |-
          #weigh(node: string, weight: number): void {
            this.#totalWeight += weight - (this.#weights.get(node) ?? 0);
      - find: |-
          this.#totalWeight = 0;
          for (const each of this.#weights.values()) this.#totalWeight += each;
        put: ''

undefined-hash-is-called:
  stage: place
  test: uses hash32 if it is given no hash, and the same in every ring
  belief: An option is given if its name is there.
  edits:
    hash-ring.ts:
      - find: 'constructor({ vnodes = 128, hash = hash32, loadFactor = 1.25 }: HashRingOptions = {}) {'
        put: |-
          constructor(options: HashRingOptions = {}) {
            const { vnodes = 128, loadFactor = 1.25 } = options;
      - find: this.#hash = hash;
        put: "this.#hash = 'hash' in options ? (options.hash as typeof hash32) : hash32;"

unknown-node-is-subtracted:
  stage: bound
  test: has the same bounds after a node is removed that is not there, or no longer
  belief: A node whose weight is not known weighs 1.
  edits:
    hash-ring.ts:
      - find: this.#weigh(node, 0);
        put: |-
          const isThere = this.#weights.has(node);
          this.#weigh(node, 0);
          if (!isThere) this.#totalWeight -= 1;

vnodes-0-means-the-default:
  stage: spread
  test: refuses vnodes that are not whole or below 1 with a RangeError that names vnodes and the value
  belief: Whoever passes 0 wants the default.
  edits:
    hash-ring.ts:
      - find: 'constructor({ vnodes = 128, hash = hash32, loadFactor = 1.25 }: HashRingOptions = {}) {'
        put: |-
          constructor({ vnodes: wanted, hash = hash32, loadFactor = 1.25 }: HashRingOptions = {}) {
            const vnodes = wanted || 128;

vnodes-is-not-checked:
  stage: spread
  test: refuses vnodes that are not whole or below 1 with a RangeError that names vnodes and the value
  belief: Nobody passes nonsense.
  edits:
    hash-ring.ts:
      - find: requireNumber('vnodes', vnodes, (n) => Number.isInteger(n) && n >= 1, 'a whole number from 1 up');
        put: ''

walk-gives-up-early:
  stage: weigh
  test: lists a node that lies behind 150,000 points of another, and lets it leave
  belief: The circle has vnodes points for each node.
  edits:
    hash-ring.ts:
      - find: const found = new Set<string>();
        put: |-
          const found = new Set<string>();
          let steps = 0;
      - find: if (found.size >= n) break;
        put: if (found.size >= n || steps++ > this.#vnodes * this.#weights.size) break;

weight-ignored:
  stage: weigh
  test: gives a node points in proportion to its weight
  belief: All machines are alike.
  edits:
    hash-ring.ts:
      - find: const length = Math.max(1, Math.round(this.#vnodes * weight));
        put: const length = this.#vnodes + weight * 0;

weight-is-checked-after-the-change:
  stage: weigh
  test: refuses a weight that is not above 0 and finite with a RangeError that names weight and the value, and stays as it was
  belief: What is wrong is noticed soon enough.
  edits:
    hash-ring.ts:
      - find: |-
          requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');
          const others = this.#points.filter((point) => point.node !== node);
        put: |-
          const others = this.#points.filter((point) => point.node !== node);
          this.#points = others;
          requireNumber('weight', weight, (n) => n > 0 && n < Infinity, 'finite and above 0');

placed-keys-ignore-case:
  stage: bound
  test: places and releases keys one by one that look alike and have the same hash
  belief: Case does not matter in a key.
  edits:
    hash-ring.ts:
      - find: 'place(key: string): string | undefined {'
        put: |-
          place(key: string): string | undefined {
            key = key.toLowerCase();
      - find: 'release(key: string): void {'
        put: |-
          release(key: string): void {
            key = key.toLowerCase();
      - find: 'locate(key: string): string | undefined {'
        put: |-
          locate(key: string): string | undefined {
            key = key.toLowerCase();

replica-names-are-trimmed:
  stage: weigh
  test: lists nodes in clockwise order whatever their names, also constructor, __proto__, digits, upper and lower case
  belief: Spaces around a name are a typing mistake.
  edits:
    hash-ring.ts:
      - find: found.add(node);
        put: if (![...found].some((other) => other.trim() === node.trim())) found.add(node);

placed-keys-are-trimmed:
  stage: bound
  test: places and releases keys one by one that look alike and have the same hash
  belief: Spaces around a key are a typing mistake.
  edits:
    hash-ring.ts:
      - find: 'place(key: string): string | undefined {'
        put: |-
          place(key: string): string | undefined {
            key = key.trim();
      - find: 'release(key: string): void {'
        put: |-
          release(key: string): void {
            key = key.trim();
      - find: 'locate(key: string): string | undefined {'
        put: |-
          locate(key: string): string | undefined {
            key = key.trim();

added-names-are-normalized:
  stage: place
  test: keeps apart nodes whose names differ only in case, spaces, leading zeros or Unicode form
  belief: Two names that look the same are the same.
  edits:
    hash-ring.ts:
      - find: const others = this.#points.filter((point) => point.node !== node);
        put: const others = this.#points.filter((point) => point.node.normalize() !== node.normalize());

removed-names-are-normalized:
  stage: move
  test: leaves a node alone when its name in another Unicode form is removed
  belief: Two names that look the same are the same.
  edits:
    hash-ring.ts:
      - find: this.#points = this.#points.filter((point) => point.node !== node);
        put: this.#points = this.#points.filter((point) => point.node.normalize() !== node.normalize());

replica-names-are-normalized:
  stage: weigh
  test: lists nodes in clockwise order whatever their names, also constructor, __proto__, digits, upper and lower case
  belief: Two names that look the same are the same.
  edits:
    hash-ring.ts:
      - find: found.add(node);
        put: if (![...found].some((other) => other.normalize() === node.normalize())) found.add(node);

placed-keys-are-normalized:
  stage: bound
  test: places and releases keys one by one that look alike and have the same hash
  belief: Two keys that look the same are the same.
  edits:
    hash-ring.ts:
      - find: 'place(key: string): string | undefined {'
        put: |-
          place(key: string): string | undefined {
            key = key.normalize();
      - find: 'release(key: string): void {'
        put: |-
          release(key: string): void {
            key = key.normalize();
      - find: 'locate(key: string): string | undefined {'
        put: |-
          locate(key: string): string | undefined {
            key = key.normalize();

load-factor-rounded:
  stage: bound
  test: uses a loadFactor of 1.0001 as it is
  belief: A load factor is a whole percentage.
  edits:
    hash-ring.ts:
      - find: this.#loadFactor = loadFactor;
        put: this.#loadFactor = Math.round(loadFactor * 100) / 100;

moves-at-most-50-keys:
  stage: bound
  test: moves 600 keys in one call when a node joins, and again when one leaves
  belief: A limit on the moves of one call keeps it fast.
  edits:
    hash-ring.ts:
      - find: of this.#takeOut(keys))
        put: of this.#takeOut(keys).slice(0, 50))

placed-by-hash:
  stage: bound
  test: places and releases keys one by one that look alike and have the same hash
  belief: The hash of a key identifies it.
  edits:
    hash-ring.ts:
      - find: return this.#placed.get(key) ?? this.#put
        put: |-
          const at = this.#hash(key);
          if (!this.#placed.has(this.#byHash.get(at) ?? key)) this.#byHash.delete(at);
          key = this.#byHash.get(at) ?? key;
          this.#byHash.set(at, key);
          return this.#placed.get(key) ?? this.#put
      - find: 'readonly #loadFactor: number;'
        put: |-
          readonly #loadFactor: number;
          readonly #byHash = new Map<number, string>();
      - find: this.#placed.delete(key);
        put: |-
          this.#placed.delete(key);
          this.#byHash.delete(this.#hash(key));
