import { describe, expect, it } from 'vitest';
import { kindOfChallenge } from '../../src/domain/course/challenge.ts';
import { sum } from '../../src/domain/sum.ts';
import { admit } from '../../src/lab/challenge/admit.ts';
import { findCoachingPoints } from '../../src/lab/interview/coaching.ts';
import { isUseful, questionLimit, questionsOf } from '../../src/lab/interview/script.ts';
import { isSound, type Approach } from '../../src/lab/interview/whiteboard.ts';
import type { Design } from '../../src/lab/model/design.ts';
import { machineCount } from '../../src/lab/model/kinds.ts';
import { loadChallenges } from '../../src/loaders/challenges/challenges.ts';

const designs = (await loadChallenges()).filter(({ challenge }) => kindOfChallenge(challenge) === 'design');

describe.each(designs)('the interview on $challenge.slug', ({ challenge, interview, references }) => {
  it('opens without a number', () => {
    expect(interview?.opening).toMatch(/^\D+$/);
  });

  it('does not reveal the useful questions by their length', () => {
    const questions = interview ? questionsOf(interview) : [];
    const limit = questionLimit(questions);
    const sorted = questions.toSorted((a, b) => a.ask.length - b.ask.length);
    expect(sorted.slice(limit).some(isUseful), 'the shortest find everything').toBe(true);
    expect(sorted.slice(0, -limit).some(isUseful), 'the longest find everything').toBe(true);
  });

  it.each(references)(
    'finds nothing unused in $name, even before a test has used it',
    ({ parts, handlers = '' }) => {
      const design = admit(challenge, parts).design as Design;
      const points = findCoachingPoints({ challenge, design, handlers, tests: [] });
      for (const { kind, part = '' } of points) {
        const component = design.parts[part];
        const shards = component?.kind === 'database' ? component.shards : 1;
        expect(kind, part).toBe('unreplicated');
        expect(component && machineCount(component)).toBe(shards);
      }
    },
  );
});

describe('the questions for the whiteboard', () => {
  const questions = designs.flatMap(({ whiteboard = [] }) => whiteboard);
  const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  const measures: Record<string, (say: string) => number> = {
    characters: (say) => say.length,
    clauses: (say) => count(say, /[,.:;] /g),
    reasons: (say) => count(say, /\b(so|because|since)\b/gi),
    absolutes: (say) => count(say, /\b(always|never|only|just|simply|every|all)\b/gi),
    conditions: (say) => count(say, /\b(if|unless|when|until)\b/gi),
  };
  const soundShare = (approaches: Approach[]): number =>
    approaches.filter(isSound).length / approaches.length;

  it('exist for every design', () => {
    expect(designs.filter(({ whiteboard }) => !whiteboard).map(({ challenge }) => challenge.slug)).toEqual(
      [],
    );
  });

  it.each(Object.entries(measures))('are not given away by the most or the fewest %s', (_, measure) => {
    for (const extreme of [Math.max, Math.min]) {
      const gains = questions.map(({ approaches }) => {
        const target = extreme(...approaches.map(({ say }) => measure(say)));
        const chosen = approaches.filter(({ say }) => measure(say) === target);
        return soundShare(chosen) - soundShare(approaches);
      });
      // A sign of a wrong approach helps as much as one of a right approach.
      expect(Math.abs(sum(gains)) / questions.length, extreme.name).toBeLessThan(0.1);
    }
  });
});
