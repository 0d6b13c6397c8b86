import { describe, expect, it } from 'vitest';
import { lmsStudent } from '../submissions/lms-file-names.ts';
import { matchRoster } from './match-roster.ts';
import { parseRoster } from './read-roster.ts';
import type { Roster } from './roster.ts';
import type { Student } from './student.ts';

const parse = (text: string): Roster => parseRoster(Buffer.from(text));

const canvas = `Student,ID,SIS User ID,SIS Login ID,Section,HW 1 (55)
,,,,,Manual Posting
    Points Possible,,,,,100.00
"Tóth, Éva",101,s1,etoth,A,
"Lee, Kim",111,s2,klee,A,
"Lee, Kim",112,s3,klee2,A,
"Student, Test",999,,${'0a'.repeat(20)},A,
`;

const separated = (delimiter: string): string => canvas.replace(/,(?! [A-ZÉ])/g, delimiter);

describe('reading a roster', () => {
  it.each([
    ['UTF-8', Buffer.from(canvas)],
    ['a byte-order mark and CRLF', Buffer.from(`\uFEFF${canvas.replaceAll('\n', '\r\n')}`)],
    ['UTF-16 and tabs', Buffer.from(`\uFEFF${separated('\t')}`, 'utf16le')],
    ['Windows-1252 and semicolons', Buffer.from(separated(';').replaceAll('"', ''), 'latin1')],
    ['IDs as decimals', Buffer.from(canvas.replace('101', '101.0'))],
    ['a `sep=` line', Buffer.from(`sep=;\r\n${separated(';')}`)],
    ['a title and empty rows', Buffer.from(`CS 101,,,,,\n\n${canvas},,,,,\n`)],
  ])('reads Canvas’s gradebook with %s', (_, bytes) => {
    const { format, students, rows } = parseRoster(bytes);
    expect([format, rows.length]).toEqual(['canvas', 6]);
    expect(students.map(({ row, name, id }) => [row, name, id])).toEqual([
      [2, 'Tóth, Éva', '101'],
      [3, 'Lee, Kim', '111'],
      [4, 'Lee, Kim', '112'],
    ]);
  });

  it('reads Moodle’s worksheet, with late marks and times', () => {
    const roster = parse(`Identifier,Full name,Status,Grade,Last modified (submission)
Participant 208,Eli Elm,Submitted for grading - 2 hours late,,"Thursday, 1 October 2026, 2:05 PM"
Participant 209,Ida Ivy,No submission,,-`);
    expect(roster.format).toBe('moodle');
    expect(roster.students).toMatchObject([
      { id: '208', name: 'Eli Elm', late: true, submittedAt: '2026-10-01T14:05:00' },
      { id: '209', name: 'Ida Ivy' },
    ]);
  });

  it.each([
    ['A,B,C,D,E,F,G (x)\nPartaidea7,Ada Ash,a@b.eus,Zirriborroa (bidali gabea),,"20,00",-', 'Ada Ash'],
    ['A,B,C,D,E,F（x）\n参与者7,Ada Ash,草稿（未提交）,,20,-', 'Ada Ash'],
    ['A,B,C,D,E (x)\nDalyvis 7,Juodraštis (nepateiktas),,20,-', 'Participant 7'],
    ['A,B,C,D,E,F,G (x)\nPeserta 7,Ada Ash,Draf (belum dikirim),,"Low\nHigh",Ya,-', 'Ada Ash'],
  ])('recognises the worksheet %j by its shape, and its draft', (text, name) => {
    const { format, students } = parse(text);
    expect(format).toBe('moodle');
    expect(students).toMatchObject([{ id: '7', name, draft: expect.stringMatching(/[)）]$/) as string }]);
  });

  it('does not take student numbers for Moodle’s identifiers', () => {
    expect(parse('ID,Name,Email,Year,Mark (old)\ns100,Ada Ash,a@b.c,2,1.50').format).toBe('list');
  });

  it.each([
    ['Ada Ash\nBo Birch', ['Ada Ash', 'Bo Birch']],
    ['Ash, Ada\nBirch, Bo', ['Ash, Ada', 'Birch, Bo']],
    ['Name\nAsh, Ada\nBirch, Bo', ['Ash, Ada', 'Birch, Bo']],
    ['s1;Ada Ash;ada@example.org', ['Ada Ash']],
    ['Last name,First name,E-mail\nAsh,Ada,ada@example.org', ['Ada Ash']],
  ])('reads the plain list %j', (text, names) => {
    expect(parse(text).students.map(({ name }) => name)).toEqual(names);
  });

  it.each([
    ['Name,ID\n', 'no students'],
    ['PK\x03\x04\x14\0', 'not a text file'],
    ['Name,ID\nAda,1\nBo,1', 'the same ID'],
    ['Name,ID\nAda,"1\nBo,2', 'Quote Not Closed'],
  ])('rejects %j', (text, cause) => {
    expect(() => parse(text)).toThrow(cause);
  });
});

describe('matching students to a roster', () => {
  const folder = (name: string, aliases: string[] = []): Student => ({ key: `name:${name}`, name, aliases });
  const rowsOf = (text: string, students: readonly Student[]): (number | undefined)[] => {
    const matches = matchRoster(parse(text), students);
    return [...matches.values()].map(({ listed }) => listed[0]?.row);
  };

  it('uses only the ID on the LMS’s own roster', () => {
    const students = [lmsStudent('canvas', '112', 'leekim'), lmsStudent('canvas', '7', 'tótheva')];
    expect(rowsOf(canvas, students)).toEqual([4, undefined]);
  });

  it.each([
    ['tóthéva', 2],
    ['tthva', 2],
    ['team7', undefined],
    ['a', undefined],
  ])('matches an ID only if the name agrees: %s', (name, row) => {
    expect(rowsOf(canvas, [lmsStudent('canvas', '101', name)])).toEqual([row]);
  });

  it('finds a team under any heading, and a member in an older Moodle’s folder', () => {
    const text = 'A,B,C,D,E,F,G (x)\nPartaidea1,Ada Ash,x,C#,,20,-\nPartaidea2,Bo Birch,x,C++,,20,-';
    expect(rowsOf(text, [lmsStudent('moodle', '1', 'C++')])).toEqual([1]);
    expect(rowsOf(text, [lmsStudent('moodle', '1', 'C#-Ada Ash')])).toEqual([0]);
    expect(rowsOf(text, [lmsStudent('moodle', '1', 'Rust')])).toEqual([undefined]);
  });

  it('prefers an exact ID to a similar one', () => {
    const folders = ['7', '007'].map((id) => folder(id));
    const users = ['ab', 'AB'].map((id) => lmsStudent('blackboard', id, id));
    expect(rowsOf('Name,ID\nAda,007\nBo,7', folders)).toEqual([1, 0]);
    expect(rowsOf('Name,ID\nAda,007', folders)).toEqual([undefined, 0]);
    expect(rowsOf('Name,ID\nAda,AB\nBo,ab', users)).toEqual([1, 0]);
  });

  it('finds Brightspace’s students by name or login, and not by its internal ID', () => {
    const text = 'OrgDefinedId,Username,Last Name,First Name\n#7,#aash1,Ash,Ada\n#8,#bb2,Birch,Bo';
    const bo = { ...lmsStudent('brightspace', '7', 'bb2 Bob Birch'), aliases: ['bb2', 'Bob Birch'] };
    expect(rowsOf(text, [lmsStudent('brightspace', '8', 'Ada Ash'), bo])).toEqual([0, 1]);
  });

  it('finds a folder by name or login, and never chooses between namesakes', () => {
    const students = [folder('eva-toth'), folder('Kim Lee'), folder('hw1-klee2', ['klee2'])];
    expect(rowsOf(canvas, students)).toEqual([2, undefined, 4]);
  });

  it('does not give one row to two students of an LMS, or match an internal ID by chance', () => {
    const students = ['1', '2'].map((id) => lmsStudent('canvas', id, 'leekim'));
    expect(rowsOf('Name,ID\nKim Lee,9\nAda Ash,1', students)).toEqual([undefined, undefined]);
  });

  it('prefers a folder to a typed name', () => {
    expect(rowsOf('Ada Ash', [{ key: 'typed:x', name: 'Ada Ash' }, folder('ada-ash')])).toEqual([
      undefined,
      0,
    ]);
  });
});
