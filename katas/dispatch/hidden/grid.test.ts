import { expect, it } from 'vitest';
import { fc, growth, property, story } from 'lockstep/kit';
import { Grid } from './dispatch';

const listed = (grid: Grid, col: number, row: number): string[] =>
  grid
    .driversIn({ col, row })
    .map(({ id, x, y }) => `${id} at ${x}, ${y}`)
    .sort();

it(
  'lists the drivers of each cell',
  story('A search reads a few cells, and never finds a driver who is stored in the wrong one.', (s) => {
    const grid = s.create('grid', Grid, 100);
    grid.update('ann', { x: 250, y: 30 });
    grid.update('bob', { x: 200, y: 99 });
    grid.update('cy', { x: 250, y: -30 });
    expect(listed(grid, 2, 0)).toEqual(['ann at 250, 30', 'bob at 200, 99']);
    expect(listed(grid, 2, -1)).toEqual(['cy at 250, -30']);
    expect(listed(grid, 0, 2)).toEqual([]);
  }),
);

it(
  'moves a driver out of the old cell',
  story('A stale entry offers riders a car that left long ago.', (s) => {
    const grid = s.create('grid', Grid, 100);
    grid.update('ann', { x: 50, y: 50 });
    grid.update('ann', { x: 150, y: 50 });
    expect(listed(grid, 0, 0)).toEqual([]);
    expect(listed(grid, 1, 0)).toEqual(['ann at 150, 50']);
  }),
);

it(
  'records a move within a cell',
  story('Most updates stay in the same cell, but they still change who is nearest.', (s) => {
    const grid = s.create('grid', Grid, 100);
    grid.update('ann', { x: 10, y: 50 });
    grid.update('ann', { x: 90, y: 50 });
    expect(listed(grid, 0, 0)).toEqual(['ann at 90, 50']);
  }),
);

it(
  'removes only the driver who signs off',
  story('A driver who has gone home must get no offers, and the others must still get theirs.', (s) => {
    const grid = s.create('grid', Grid, 100);
    grid.update('ann', { x: 10, y: 50 });
    grid.update('bob', { x: 20, y: 50 });
    for (const id of ['ann', 'ann', 'zoe']) grid.remove(id);
    expect(listed(grid, 0, 0)).toEqual(['bob at 20, 50']);
  }),
);

it(
  'keeps cells with similar numbers apart',
  story('If two cells share a key, riders are matched with drivers from across the city.', (s) => {
    const grid = s.create('grid', Grid, 100);
    grid.update('ann', { x: 150, y: 1_150 });
    expect(listed(grid, 11, 1)).toEqual([]);
    expect(listed(grid, 1, 11)).toEqual(['ann at 150, 1150']);
  }),
);

it(
  'keeps distant cells apart',
  story(
    'Map coordinates reach millions of metres. A key such as col * 1000 + row then names two cells.',
    (s) => {
      const grid = s.create('grid', Grid, 100);
      grid.update('ann', { x: 150, y: 50 });
      grid.update('bob', { x: 50, y: 150 });
      for (const far of [100, 1_000, 1_024, 10_000, 65_536, 100_000]) {
        expect(listed(grid, 0, far)).toEqual([]);
        expect(listed(grid, far, 0)).toEqual([]);
      }
    },
  ),
);

it(
  'reads a cell without looking at the other drivers',
  story('Filtering a million drivers for every cell is slower than having no index.', (s) => {
    s.say('call driversIn on grids with 20 and with 8,000 drivers, one in each cell');
    const verdict = growth({
      sizes: [20, 8_000],
      build: () => new Grid(100),
      fill: (grid, i) => grid.update(`d${i}`, { x: (i % 100) * 100, y: Math.floor(i / 100) * 100 }),
      steps: { driversIn: (grid, i) => grid.driversIn({ col: i % 20, row: 0 }) },
    });
    expect(verdict).toEqual({ driversIn: 'flat' });
  }),
);

const coordinate = fc.integer({ min: -50, max: 49 });
const report = fc.tuple(
  fc.constantFrom('d1', 'd10', 'd11'),
  fc.option(fc.tuple(coordinate, coordinate), { freq: 4 }),
);

it(
  'has every driver in the right cell after any updates',
  property(
    {
      why: 'Drivers move, sign off and return all day.',
      seed: 1,
      runs: 60,
      of: fc.array(report, { maxLength: 15, size: 'max' }),
    },
    (reports, s) => {
      const grid = s.create('grid', Grid, 50);
      for (const [id, at] of reports) {
        if (at) grid.update(id, { x: at[0], y: at[1] });
        else grid.remove(id);
      }
      for (const [col, row] of [
        [0, 0],
        [0, -1],
        [-1, 0],
        [-1, -1],
      ]) {
        const expected = [...new Map(reports)].flatMap(([id, at]) =>
          at && Math.floor(at[0] / 50) === col && Math.floor(at[1] / 50) === row
            ? `${id} at ${at.join(', ')}`
            : [],
        );
        expect(listed(grid, col, row)).toEqual(expected.sort());
      }
    },
  ),
);

it(
  'lists all of 1,200 drivers in one cell',
  story('At an airport, a driver who is left out of a crowded cell never gets a ride.', (s) => {
    const grid = new Grid(100);
    s.say('1,200 drivers report positions in the cell at column 0, row 0');
    for (let i = 0; i < 1_200; i++) grid.update(`driver${i}`, { x: i % 100, y: 50 });
    expect(listed(grid, 0, 0).length, 'the number of drivers in the cell').toBe(1_200);
  }),
);
