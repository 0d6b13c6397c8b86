import { describe, expect, it } from 'vitest';
import type { Assignment } from '../assignments.ts';
import type { Exercise } from '../exercise.ts';
import { toImportCsv } from '../reports/csv.ts';
import { parseRoster } from '../students/read-roster.ts';
import type { Roster } from '../students/roster.ts';
import { reviewRosters } from '../students/review-rosters.ts';
import { canvasImport, requireColumn } from './canvas.ts';
import { parseGrade } from './import-file.ts';
import type { Graded, ImportFile } from './import-file.ts';
import { moodleFeedbackName, moodleImport } from './moodle.ts';

const kata: Exercise = {
  slug: 'lru-cache',
  title: 'An LRU cache',
  version: 1,
  stages: [{ id: 'a', title: 'A' }],
};
const roster = (...lines: string[]): Roster => parseRoster(Buffer.from(lines.join('\n')));
const graded = (submission: string, points: number, more: Partial<Graded>): Graded =>
  ({ submission, points, maxPoints: 100, anonymous: false, lms: null, id: null, ...more }) as Graded;
const tableOf = (file?: ImportFile | string): ImportFile | undefined =>
  typeof file === 'string' ? undefined : file;
const lines = (file?: ImportFile | string): string[] =>
  toImportCsv(tableOf(file)?.rows ?? [])
    .split('\r\n')
    .slice(0, -1);

it('reads a maximum in any locale', () => {
  const cells = [
    '10',
    '12.50',
    '12,5',
    '1,000.00',
    '1.000,00',
    '1,000',
    '10.00000',
    '0.00',
    '(read only)',
    '',
  ];
  expect(cells.map((cell) => parseGrade(cell) ?? 0)).toEqual([10, 12.5, 12.5, 1000, 1000, 1000, 10, 0, 0, 0]);
});

describe('Canvas', () => {
  const gradebook = roster(
    'Student;ID;SIS User ID;SIS Login ID;Section;Essay (7);HW 1: LRU cache (8);Final Score',
    ';;;;;;Manual Posting;',
    '    Points Possible;;;;;50,00;12,50;(read only)',
    'Ash, Ada;101;007;aash;A;40;;80',
    'Birch, Bo;102;008;bo;A;;EX;',
    'Cedar, Cy;103;009;cy;A;;9;',
  );
  const students = [
    graded('Ash, Ada', 50, { rosterRow: 2 }),
    graded('Birch, Bo', 100, { rosterRow: 3 }),
    graded('stranger', 100, { lms: 'canvas', id: '999' }),
  ];

  it('scales to the matching assignment, and leaves other grades alone', () => {
    const file = tableOf(canvasImport(kata, students, gradebook));
    expect(lines(file)).toEqual([
      'Student,ID,"SIS User ID","SIS Login ID",Section,"HW 1: LRU cache (8)"',
      '"Points Possible",,,,,12.5',
      '"Ash, Ada",101,007,aash,A,6.25',
    ]);
    expect(file?.remarks[1]).toBe('Excused in Canvas, and left out: Birch, Bo.');
  });

  it('writes no heading or grade that Canvas would ignore', () => {
    const hidden = roster(
      'Student,ID,SIS Login ID,Final Score: LRU cache (8)',
      'Points Possible,,,10',
      'Ada,1,aa,N/A',
    );
    const file = tableOf(canvasImport(kata, [graded('Ada', 50, { rosterRow: 1 })], hidden));
    expect(file?.rows.map((row) => row.at(-1))).toEqual(['final score: LRU cache (8)', 10]);
    expect(file?.remarks[1]).toMatch(/^Not assigned in Canvas.*: Ada\.$/);
  });

  it('takes the assignment from `--column`, and never guesses one', () => {
    expect(lines(canvasImport(kata, students, gradebook, 'essay'))[2]).toMatch(/,25$/);
    expect(requireColumn(gradebook, '8').heading).toBe('HW 1: LRU cache (8)');
    expect(() => requireColumn(gradebook, 'Quiz')).toThrow('`Essay (7)`');
    const other = canvasImport({ ...kata, slug: 'ring', title: 'Ring' }, students, gradebook);
    expect(other).toContain('There is no import');
  });

  it('keeps names as text, and has no file for anonymous grading', () => {
    const student = graded('=1+\nPoints Possible', 33.33, { lms: 'canvas', rosterRow: 1 });
    const list = roster('Student,ID,SIS Login ID,LRU cache (8)', 'Points Possible,,,100', 'Ada,5,');
    expect(lines(canvasImport(kata, [student], list))[2]).toBe(`"'=1+ points possible",5,,,,33.33`);
    expect(canvasImport(kata, [{ ...student, anonymous: true }])).toContain('SpeedGrader');
    expect(canvasImport(kata, [graded('ada', 1, {})])).toBeUndefined();
  });
});

describe('Moodle', () => {
  const english = (max: string): Roster =>
    roster(
      `Identifier,Full name,Status,Grade,${max},Grade can be changed,Last modified (submission),Online text,Last modified (grade),Feedback comments`,
      'Participant 7,Ada Ash,Submitted,,20.00,Yes,-,=1+1,"Friday, 2 October 2026, 9:00 AM",Good',
      'Participant 8,Bo Birch,Submitted,3.00,20.00,No,-,,-,',
      'Participant 9,Cy Cedar,No submission,,20.00,Yes,-,,-,',
    );
  const students = [
    graded('Ada Ash', 66.67, { rosterRow: 0, lms: 'moodle' }),
    graded('Participant 8', 100, { rosterRow: 1, anonymous: true }),
  ];

  it('fills in the worksheet, with the time of its download and without anonymous students’ names', () => {
    const file = moodleImport(students, { ...english('Maximum Grade'), savedAt: Date.UTC(2026, 9, 3) });
    expect(lines(file)).toEqual([
      'Identifier,"Full name",Status,Grade,"Maximum Grade","Last modified (submission)","Last modified (grade)"',
      '"Participant 7","Ada Ash",Submitted,13.33,20.00,-,2026-10-03T00:00:00+00:00',
      '"Participant 8",,,20,20.00,-,2026-10-03T00:00:00+00:00',
    ]);
  });

  it('finds the columns in another language', () => {
    const german = roster(
      'ID;Status;Bewertung;Bestwertung;Zuletzt geändert (Bewertung)',
      'Teilnehmer/in7;Abgegeben;10,00;10,00;-',
      'Teilnehmer/in8;Abgegeben;10,00;10,00;-',
    );
    expect(lines(moodleImport(students, german))[1]).toContain('Teilnehmer/in7,Abgegeben,6.67,"10,00",20');
  });

  it('says why there is no file for a scale, or without a worksheet', () => {
    expect(moodleImport(students, english('Scale'))).toContain('scale');
    expect(moodleImport(students)).toContain('--roster');
  });

  it('keeps a name from redirecting feedback to another participant', () => {
    expect(moodleFeedbackName('../Ada_9_x', '7')).toBe('Ada 9 x_7_assignsubmission_file_feedback.html');
  });
});

describe('an ambiguous roster', () => {
  const gradebook = roster('Student,ID,SIS Login ID,HW LRU cache (8),LRU cache resit (9)', 'Ada,1,aa,,');
  const worksheet = (columns: string): Roster =>
    roster(`Identifier,Full name,${columns},Last modified (grade)`, 'Participant 1,Ada,,20,20,-');
  const review = (
    settings: { roster: Roster; groups?: Roster; column?: string },
    ...slugs: string[]
  ): string => {
    const exercises = ['one', 'two'].map((slug) => ({ kata: { ...kata, slug } }));
    return reviewRosters(
      [{ settings, exercises, isCurrent: true } as unknown as Assignment],
      new Set(slugs),
    ).join('\n');
  };

  it('names each matching assignment in Canvas', () => {
    expect(canvasImport(kata, [], gradebook)).toContain(
      '`--column 8` for `HW LRU cache (8)`, or `--column 9` for `LRU cache resit (9)`',
    );
  });

  it.each(['Grade,Grade,Maximum Grade', 'Grade,Bonus,Maximum Grade'])('gives no import for %s', (columns) => {
    expect(moodleImport([], worksheet(columns))).toContain('one column “Grade”');
  });

  it('names two exercises that share an assignment', () => {
    const moodle = { roster: worksheet('Status,Grade,Maximum Grade') };
    expect(review({ roster: gradebook, column: '8' }, 'one', 'two')).toContain('`one` and `two` are for `HW');
    expect(review(moodle, 'one', 'two')).toContain('the same worksheet');
    expect(review(moodle, 'one')).toBe('');
  });

  it('names two spellings of a team', () => {
    expect(review({ roster: roster('ID,Team', '1,Red', '2,red.', '3,Blue') })).toMatch(
      /^“Red” and “red\.” count/,
    );
  });

  it('recognises a worksheet with a row of notes', () => {
    expect(roster('Identifier,Full name,Grade', ',,points', 'Participant 1,Ada,').format).toBe('moodle');
  });

  it('names a column and a team member that have no effect', () => {
    expect(review({ roster: roster('ID,Project team', '1,Red') })).toContain('call it `Team`');
    expect(review({ roster: roster('ID,Name,Section,Term,Date', '1,Ada,A,1,2') })).toBe('');
    expect(review({ roster: gradebook, groups: roster('ID,Team', '1,Red', '77,Red') })).toMatch(
      /each: 77\.$/,
    );
  });
});
