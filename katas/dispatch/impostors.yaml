stale-cell:
  stage: grid
  test: moves a driver out of the old cell
  belief: Writing the new position replaces the old one.
  edits:
    dispatch.ts:
      - find: this.remove(id);
        put: ''

ambiguous-key:
  stage: grid
  test: keeps cells with similar numbers apart
  belief: Two numbers can be joined without a separator.
  edits:
    dispatch.ts:
      - find: '`${col},${row}`'
        put: '`${col}${row}`'

scans-all-drivers:
  stage: grid
  test: reads a cell without looking at the other drivers
  belief: Filtering all drivers by cell is an index.
  edits:
    dispatch.ts:
      - find: return [...(this.#cells.get(keyOf(cell))?.values() ?? [])];
        put: |-
          const home = this.#cells.get(keyOf(cell));
          return [...this.#homes].flatMap(([id, drivers]) => (drivers === home ? (drivers.get(id) ?? []) : []));

own-cell-only:
  stage: nearest
  test: looks across the cell border
  belief: The nearest driver is in the same cell as the rider.
  edits:
    dispatch.ts:
      - find: (r - 1) * grid.cellSize <= radius
        put: r === 0

first-ring-with-a-hit:
  stage: nearest
  test: continues past the first ring that has a driver
  belief: After the nine central cells, the first ring with a driver has the nearest one.
  edits:
    dispatch.ts:
      - find: (r - 1) * grid.cellSize <= radius
        put: (r - 1) * grid.cellSize <= radius && (r < 2 || !best)

one-extra-ring:
  stage: nearest
  test: continues past the first ring that has a driver
  belief: One more ring after the first hit is always enough.
  edits:
    dispatch.ts:
      - find: 'let best: Driver | undefined;'
        put: |-
          let best: Driver | undefined;
          let extra = 0;
      - find: (r - 1) * grid.cellSize <= radius
        put: (r - 1) * grid.cellSize <= radius && (!best || extra++ < 1)

whole-area:
  stage: nearest
  test: stops when no further ring can be better
  belief: Only a search of the whole area can be sure.
  edits:
    dispatch.ts:
      - find: (r - 1) * grid.cellSize <= radius
        put: (r - 1) * grid.cellSize <= maxDistance

check-then-await:
  stage: assign
  test: offers simultaneous rides to different drivers
  belief: A driver becomes busy by accepting.
  edits:
    dispatch.ts:
      - find: this.#busy.add(driver);
        put: ''
      - find: if (await this.#offer(driver, ride).catch(() => false)) return driver;
        put: |-
          if (await this.#offer(driver, ride).catch(() => false)) {
            this.#busy.add(driver);
            return driver;
          }

never-releases:
  stage: assign
  test: releases a driver who declines, and tries the next
  belief: A driver who declines one ride wants no others.
  edits:
    dispatch.ts:
      - find: |-
          if (await this.#offer(driver, ride).catch(() => false)) return driver;
          this.#busy.delete(driver);
        put: if (await this.#offer(driver, ride).catch(() => false)) return driver;

offer-never-fails:
  stage: assign
  test: releases a driver who is unreachable, and tries the next
  belief: An offer always gets a response.
  edits:
    dispatch.ts:
      - find: .catch(() => false)
        put: ''

releases-on-accept:
  stage: assign
  test: keeps a driver unavailable until the ride is complete
  belief: A reservation is a lock, to be released in finally.
  edits:
    dispatch.ts:
      - find: .catch(() => false)
        put: .catch(() => false).finally(() => this.#busy.delete(driver))

stale-snapshot:
  stage: assign
  test: chooses each next driver from the current state
  belief: Availability does not change during one assignment.
  edits:
    dispatch.ts:
      - find: const asked = new Set<string>();
        put: const asked = new Set(this.#busy);

packed-key:
  stage: grid
  test: keeps distant cells apart
  belief: A column and a row each fit into 16 bits.
  edits:
    dispatch.ts:
      - find: '`${col},${row}`'
        put: 'String(col * 65_536 + row)'

ten-rings:
  stage: nearest
  test: finds drivers up to maxDistance, and none beyond it
  belief: Ten rings cover any sensible distance.
  edits:
    dispatch.ts:
      - find: '<= radius; r++'
        put: '<= radius && r <= 10; r++'

fixed-distance:
  stage: assign
  test: asks every driver within maxDistance before it gives up
  belief: Drivers come from up to 500 m away, as in the example.
  edits:
    dispatch.ts:
      - find: 'this.#maxDistance = maxDistance;'
        put: 'this.#maxDistance = 500;'

at-most-1000-in-a-cell:
  stage: grid
  test: lists all of 1,200 drivers in one cell
  belief: A search never needs more than 1,000 drivers from one cell.
  edits:
    dispatch.ts:
      - find: drivers.set(id,
        put: if (drivers.size < 1_000) drivers.set(id,
