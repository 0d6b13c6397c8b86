import { appendFile, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { GradeRow } from '../../classroom/row.ts';
import { loadExample } from '../loaders/challenge-fixture.ts';
import { loadChallenge } from '../loaders/challenges.ts';
import { writeFiles } from '../../runner/loaders/katas/kata-fixture.ts';
import { runLockstep } from '../../shared/testing/command-line.ts';
import { tempFolderForFile } from '../../shared/testing/temp-folder.ts';

const course = tempFolderForFile();

async function lockstep(...args: string[]): Promise<{ ok: boolean; output: string }> {
  const { code, out, err } = await runLockstep(['--course', course, ...args], { cwd: course });
  return { ok: code === 0, output: out + err };
}

beforeAll(async () => {
  expect(await lockstep('challenge', 'new', 'shop')).toMatchObject({ ok: true });
}, 120_000);

it('a new challenge passes the check', async () => {
  const { ok, output } = await lockstep('challenge', 'check', 'shop', '--quick', '--json');
  expect(JSON.parse(output)).toMatchObject({ ok: true, failed: 0, challenges: [{ slug: 'shop' }] });
  expect(ok).toBe(true);
});

it('a warning fails the check only with `--strict`', async () => {
  await lockstep('challenge', 'new', 'roomy');
  const file = join(course, 'content/challenges/roomy/challenge.yaml');
  const rules = await readFile(file, 'utf8');
  await writeFile(file, rules.replace(/, duplicates: 0/, ''));
  await rm(join(file, '../tricks.yaml'));
  const warned = await lockstep('challenge', 'check', 'roomy');
  expect(warned).toEqual({ ok: true, output: expect.stringContaining('! no cheap trick') });
  const strict = await lockstep('challenge', 'check', 'roomy', '--strict');
  expect(strict).toEqual({ ok: false, output: expect.stringContaining('✗ no cheap trick') });
});

it('`judge` explains a failure, and `search` prints a cheaper design', async () => {
  const [judged, searched] = await Promise.all([
    lockstep('challenge', 'judge', 'shop'),
    lockstep('challenge', 'search', 'shop', 'retries', '--runs', '12'),
  ]);
  expect(judged).toEqual({ ok: false, output: expect.stringMatching(/✗ crash[^]*Not solved\./) as string });
  expect(searched.output).toMatch(/app\.instances: 3 → 2[^]*app: \{ instances: 2 \}/);
});

it('`grade` judges exports and design files again, and ignores stored marks', async () => {
  const { challenge, references } = await loadExample();
  const good = references[0]?.parts;
  const bad = challenge.start;
  const exported = (name: string, parts: unknown): string =>
    JSON.stringify({
      format: 'lockstep',
      version: 1,
      name,
      workspaces: [
        {
          slug: 'challenges/shop',
          files: { 'design.json': JSON.stringify({ parts }) },
          kataVersion: 1,
          revision: 1,
          updatedAt: 0,
        },
      ],
      results: [{ slug: 'challenges/shop', passed: ['solved', 'optimised'], hints: {} }],
    });
  await writeFiles(join(course, 'class'), {
    'a.json': exported('ada', good),
    'b.json': exported('bob', bad),
    'cy/shop.json': JSON.stringify({ parts: { ...good, app: { calls: [{ to: 'balancer' }] } } }),
    'eve.json': JSON.stringify({ challenge: 'chess', parts: good }),
  });
  await writeFile(
    join(course, 'class/dee.json'),
    `\uFEFF${JSON.stringify({ challenge: 'shop', parts: good })}`,
    'utf16le',
  );
  const { ok, output } = await lockstep('grade', 'class', '--json', '--out', 'out');
  const rows = output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as GradeRow);
  const text = (pattern: RegExp) => expect.stringMatching(pattern) as string;
  expect(Object.fromEntries(rows.map((row) => [row.submission, row]))).toMatchObject({
    ada: { kata: 'challenges/shop', state: 'passed', points: 100, notes: [text(/is optimised/)] },
    bob: { state: 'failed', points: 0, firstFailure: { test: 'A server crashes' } },
    cy: { state: 'failed', firstFailure: { message: text(/form a cycle/) } },
    dee: { state: 'passed' },
    eve: { state: 'error', firstFailure: { message: text(/no challenge `challenges\/chess`/) } },
  });
  expect(ok).toBe(true);
  expect(await readFile(join(course, 'out/index.html'), 'utf8')).toContain('A product catalogue');
});

describe('with handlers', () => {
  const dir = join(course, 'content/challenges/likes');

  beforeAll(async () => {
    expect(await lockstep('challenge', 'new', 'likes', '--handlers')).toMatchObject({ ok: true });
  }, 120_000);

  it('a new challenge passes the whole check; `judge` and `search` say what they cannot do', async () => {
    const [checked, judged, searched] = await Promise.all(
      ['check', 'judge', 'search'].map((command) => lockstep('challenge', command, 'likes')),
    );
    expect(checked).toEqual({ ok: true, output: expect.stringContaining('✓ the code has no type errors') });
    expect(checked?.output).not.toMatch(/^ {2}! /m);
    expect(judged).toEqual({ ok: false, output: expect.stringMatching(/add a service[^]*`counter`/) });
    expect(searched).toEqual({ ok: false, output: expect.stringContaining('has handlers') });
  });

  it('`judge` tells the story of a mutant, and lists the mutants after an unknown name', async () => {
    const mutant = 'counter: drop guard on tx.likes.insert in like';
    const judged = await lockstep('challenge', 'judge', 'likes', mutant, '--scenario', 'launch', '--verbose');
    expect(judged).toEqual({ ok: false, output: expect.stringContaining('line 6: tx.posts.increment') });
    const unknown = await lockstep('challenge', 'judge', 'likes', 'counter: other');
    expect(unknown).toEqual({ ok: false, output: expect.stringContaining(mutant) });
  });

  it('`judge` explains only the first failure, unless it is asked for everything', async () => {
    const judge = (...flags: string[]) =>
      lockstep('challenge', 'judge', 'likes', 'read-then-write', ...flags);
    const [brief, verbose, json] = await Promise.all([judge(), judge('--verbose'), judge('--json')]);
    const failures = verbose.output.match(/✗ \S+/g) ?? [];
    expect(failures.length).toBeGreaterThan(1);
    expect(verbose.output.match(/Observed:/g)).toHaveLength(failures.length);
    expect(brief.output.match(/✗ \S+/g)).toEqual(failures);
    expect(brief.output.match(/Observed:/g)).toHaveLength(1);
    expect(brief.output.trimEnd().split('\n').length).toBeLessThanOrEqual(80);
    const [story] = JSON.parse(json.output).scenarios[0].result.handlers.stories;
    expect(story.item).toEqual({ post: expect.any(Number) });
    expect(story.steps).toContainEqual(expect.objectContaining({ isFolded: true }));
  });

  it('`grade` runs the handlers, and tells the story of a public scenario only', async () => {
    const rules = await readFile(join(dir, 'challenge.yaml'), 'utf8');
    await writeFile(join(dir, 'challenge.yaml'), rules.replace('[launch]', '[launch, covert]'));
    const covert =
      'title: Covert, about: It is covert., why: It is covert., private: true, load: 0.05, seconds: 1';
    await appendFile(join(dir, 'scenarios.yaml'), `covert: { ${covert} }\n`);
    const { challenge, references, impostors } = await loadChallenge('likes', dir);
    expect(JSON.stringify(challenge)).not.toContain('covert');
    const good = references[0];
    const racy = impostors[0];
    const files = { 'design.json': JSON.stringify(good) };
    const workspaces = [{ slug: 'challenges/likes', files, kataVersion: 1, revision: 1, updatedAt: 0 }];
    await writeFiles(join(course, 'likers'), {
      'a.json': JSON.stringify({ format: 'lockstep', version: 1, name: 'ada', workspaces }),
      'bob/likes.json': JSON.stringify(racy),
      'cy/likes.json': JSON.stringify({ parts: challenge.start, handlers: good?.handlers }),
    });
    const args = ['--course', course, 'grade', 'likers', '--partial', '--json', '--out', 'likes-out'];
    const { out, err } = await runLockstep(args, { cwd: course });
    expect(err).toContain('will differ from those on its page');
    const rows = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as GradeRow);
    expect(Object.fromEntries(rows.map((row) => [row.submission, row.points]))).toEqual({
      ada: 100,
      bob: 0,
      cy: 0,
    });
    const folder = join(course, 'likes-out/feedback');
    const page = (await readdir(folder)).find((name) => name.startsWith('bob'));
    const feedback = await readFile(join(folder, page ?? ''), 'utf8');
    expect(feedback).toMatch(
      /Private tests: 0 of 1 passed[^]*like, line 6: db.posts.put[^]*id="handlers.ts-6"/,
    );
    expect(feedback).not.toMatch(/covert/i);
  });
});
