import type { Parts } from '../../../../lab/challenge/schema.ts';
import { enterPhase, phaseOfStage, type Attempt, type Decision } from '../../../../lab/interview/attempt.ts';
import { askStage, basisAfter, changeDecision, type Basis } from '../../../../lab/interview/decisions.ts';
import { shuffleFor } from '../../../../lab/interview/script.ts';
import { keepMachines } from '../../../../lab/interview/sizes.ts';
import { isSound, type Approach, type WhiteboardQuestion } from '../../../../lab/interview/whiteboard.ts';
import { sheetOf } from '../../challenge/challenge-sheet.ts';
import type { SavedDesign } from '../../challenge/use-saved-design.ts';
import type { InterviewPage } from '../page-data.ts';
import type { ChangeAttempt, Interview } from '../use-interview.ts';

/** The current question of an interview at the whiteboard, and what the learner can do in it. */
export interface Board {
  page: InterviewPage;
  /** The canvas: first the sketch, and then the selected approach with the learner's sizes. */
  saved: SavedDesign;
  attempt: Attempt;
  onChange: ChangeAttempt;
  index: number;
  /** Such as “Question 2 of 4: Scale it”. */
  heading: string;
  isLast: boolean;
  /** With its approaches in the order of this attempt. */
  question: WhiteboardQuestion;
  decision: Decision;
  basis: Basis;
  selected: Approach | undefined;
  change: (change: Partial<Decision>) => void;
  finishSketch: () => void;
  select: (approach: Approach) => void;
  takeInterviewersSizes: () => void;
  /** Asks the next question, or ends the interview after the last one. */
  goOn: () => void;
}

/** Undefined unless the attempt is at the whiteboard. */
export function openBoard(
  page: InterviewPage,
  interview: Interview,
  attempt: Attempt,
  questions: readonly WhiteboardQuestion[],
): Board | undefined {
  const { challenge } = page;
  const { saved } = interview;
  const { decisions = [] } = attempt;
  const stages = challenge.handlers?.stages ?? [];
  const index = decisions.length - 1;
  const question = questions[index];
  const decision = decisions[index];
  if (!question || !decision) return undefined;

  const basisOf = (at: number): Basis => {
    const asked = questions[at - 1];
    const decided = decisions[at - 1];
    const following = asked && decided && basisAfter(asked, decided);
    return following ?? { parts: challenge.start };
  };
  const { approaches } = question;
  const basis = basisOf(index);
  const selected = approaches.find(({ id }) => id === decision.selected);
  const isLast = index === questions.length - 1;
  const onChange = interview.changerOf(attempt);
  const change: Board['change'] = (fields) => onChange((before) => changeDecision(before, index, fields));
  const draw = (parts: Parts): void => saved.edit(sheetOf(challenge, parts));

  return {
    page,
    saved,
    attempt,
    onChange,
    index,
    heading: `Question ${String(index + 1)} of ${String(questions.length)}: ${stages[index]?.title ?? ''}`,
    isLast,
    question: { ...question, approaches: shuffleFor(approaches, attempt) },
    decision,
    basis,
    selected,
    change,
    finishSketch() {
      const soundShare = approaches.filter(isSound).length / approaches.length;
      change({ sketch: JSON.stringify(saved.sheet), soundShare });
      onChange((before, now) => enterPhase(before, phaseOfStage(stages, index), now));
    },
    select(approach) {
      // The first sketch is drawn from nothing, so its components mostly have their default sizes.
      const isFirstSketch = index === 0 && !selected;
      const inherited = keepMachines(approach.parts, basis.parts);
      draw(isFirstSketch ? inherited : keepMachines(inherited, saved.sheet.parts));
      change({ selected: approach.id });
    },
    takeInterviewersSizes() {
      if (!selected) return;
      draw(selected.parts);
      change({ hasTakenSizes: true });
    },
    goOn() {
      if (isLast) return interview.end();
      draw(basisOf(index + 1).parts);
      onChange((before, now) => askStage(before, stages, index + 1, now));
    },
  };
}
