import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { tinyKata, writeFiles } from '../runner/loaders/katas/kata-fixture.ts';
import { runLockstep } from '../shared/testing/command-line.ts';
import { tempFolderForFile } from '../shared/testing/temp-folder.ts';
import { code, handIn, zip } from './class-fixture.ts';

const temp = tempFolderForFile();
await writeFiles(join(temp, 'katas/tiny'), tinyKata);

const { full, half, starter } = code;

/** What students upload, and the grade out of 10. The first two have none. */
const habits: { file?: [string, string | Uint8Array]; grade?: number }[] = [
  {},
  { file: ['essay.pdf', '%PDF'] },
  { file: ['counter.ts', full], grade: 10 },
  { file: ['counter.ts', half], grade: 5 },
  { file: ['counter.ts', starter], grade: 0 },
  { file: ['counter.js', full], grade: 10 },
  { file: ['mine.ts', Buffer.from(`\uFEFF${full}`, 'utf16le')], grade: 10 },
  { file: ['Kim-Lee-tiny.json', handIn('Kim Lee', half)], grade: 5 },
  { file: ['hw.zip', zip({ 'hw/src/counter.ts': full, 'hw/backup/counter.ts': half })], grade: 10 },
  { file: ['hw.zip', zip({ 'counter.ts': starter, 'counter.js': half })], grade: 5 },
];

/** Forty students with only twelve names between them. */
const students = Array.from({ length: 40 }, (_, index) => ({
  id: String(101 + index),
  first: ['Kim', 'Éva', 'Ada'][index % 3] ?? '',
  last: ['Lee', 'Tóth', 'Ash', 'Birch'][index % 4] ?? '',
  isLate: index % 7 === 0,
  ...habits[index % habits.length],
}));
type Student = (typeof students)[number];

const stranger: Student = { id: '900', first: 'Di', last: 'Dropped', isLate: false, ...habits[2] };

const canvas = {
  lms: 'canvas',
  path: ({ id, first, last, isLate }: Student, name: string): string =>
    `${(last + first).toLowerCase()}${isLate ? '_LATE' : ''}_${id}_9${id}_${name}`,
  roster: [
    'Student,ID,SIS User ID,SIS Login ID,Section,A tiny kata (55)',
    '    Points Possible,,,,,10.00',
    ...students.map(({ id, first, last }) => `"${last}, ${first}",${id},s${id},u${id},A,`),
    `"Student, Test",999,,${'0a'.repeat(20)},A,`,
  ],
  columns: { id: 'ID', grade: 'A tiny kata (55)' },
  zero: 0,
};

const moodle = {
  lms: 'moodle',
  path: ({ id, first, last }: Student, name: string): string =>
    `${first} ${last}_${id}_assignsubmission_file/${name}`,
  roster: [
    'Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)',
    ...students.map(({ id, first, last, file, isLate }) => {
      const status = file ? `Submitted for grading${isLate ? ' - 1 hour late' : ''}` : 'No submission';
      return `Participant ${id},${first} ${last},${status},,10.00,Yes,-,-`;
    }),
  ],
  columns: { id: 'Identifier', grade: 'Grade' },
  // Moodle skips a grade of 0, but rounds this value to 0.
  zero: 0.000001,
};

it.each([canvas, moodle])(
  'grades a class of 40 from $lms’s download to its import file',
  async ({ lms, path, roster, columns, zero }) => {
    const uploads = [...students, stranger].flatMap((one) =>
      one.file ? [[path(one, one.file[0]), one.file[1]] as const] : [],
    );
    await writeFiles(temp, {
      [`${lms}.zip`]: zip(Object.fromEntries(uploads)),
      [`${lms}.csv`]: `\uFEFF${roster.join('\r\n')}\r\n`,
    });
    const flags = ['--katas', 'katas', '--kata', 'tiny', '--roster', `${lms}.csv`, '--out', lms];
    const env = { ...process.env, LC_ALL: 'en_US.UTF-8' };
    const args = ['grade', ...flags, '--course', temp, `${lms}.zip`];
    const { code: exitCode, out, err } = await runLockstep(args, { cwd: temp, env });
    expect(exitCode, err).toBe(0);
    expect(out).toMatch(/Students without a submission: 4\n[^]*Submissions without a student: 1\n.*900/);

    const table = async (name: string): Promise<Record<string, string>[]> =>
      parse<Record<string, string>>(await readFile(join(temp, lms, name)), { bom: true, columns: true });
    const imported = (await table(`${lms}-import-tiny.csv`))
      .map((row) => [row[columns.id]?.replace('Participant ', ''), Number(row[columns.grade])])
      .filter(([id]) => id !== '');
    const graded = students.filter(({ grade }) => grade !== undefined);
    expect(imported.sort()).toEqual(graded.map(({ id, grade }) => [id, grade === 0 ? zero : grade]));

    const rows = await table('grades.csv');
    expect(rows).toHaveLength(uploads.length);
    expect(rows.flatMap(({ id, late = '' }) => (/^(?:yes|true)$/.test(late) ? [id] : [])).sort()).toEqual(
      students.filter(({ file, isLate }) => file && isLate).map(({ id }) => id),
    );
    const feedback = Object.keys(unzipSync(await readFile(join(temp, lms, `${lms}-feedback.zip`))));
    for (const { id } of graded) expect(feedback.filter((name) => name.includes(`_${id}_`))).toHaveLength(1);
  },
  300_000,
);
