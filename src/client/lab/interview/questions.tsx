import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { countStages } from '../../../domain/course/challenge.ts';
import { Button } from '../../../figures/parts/button.tsx';
import { markEstimates } from '../../../lab/interview/assessment.ts';
import { enterPhase, phaseOf, phases, type Attempt } from '../../../lab/interview/attempt.ts';
import { ChallengeWorkspace } from '../challenge/challenge-workspace.tsx';
import { useSettled } from '../challenge/use-saved-design.ts';
import { kit } from '../handlers/kit.ts';
import { InterviewClock } from './interview-clock.tsx';
import type { InterviewPage } from './page-data.ts';
import { quantities } from './preparation.tsx';
import type { Interview } from './use-interview.ts';

interface QuestionsProps {
  page: InterviewPage;
  interview: Interview;
  attempt: Attempt;
  /** The brief. */
  children: ComponentChildren;
}

/** The challenge's workspace, in which the stages arrive one at a time as the interviewer's questions. */
export function Questions({ page, interview, attempt, children }: QuestionsProps) {
  const { saved } = interview;
  const onChange = interview.changerOf(attempt);
  const { stages = [], starter } = page.challenge.handlers ?? {};
  const passed = countStages(saved.marks);

  const hasCode = useSettled(saved.handlers) !== starter;
  const hasTables = Object.values(saved.sheet.parts).some(
    ({ tables }) => Object.keys(tables ?? {}).length > 0,
  );
  const hasLeftDiagram = phaseOf(attempt) === phases.diagram && (hasCode || hasTables);
  useEffect(() => {
    // The tab in which the learner works records it. Two records would conflict.
    if (hasLeftDiagram && !saved.isChangedElsewhere.peek())
      onChange((before, now) => enterPhase(before, phases.dataModel, now));
  }, [hasLeftDiagram]);

  const stage = stages[passed];
  const passedLast = countStages(attempt.answers.at(-1)?.marks ?? []);
  const estimates = markEstimates(attempt).map(({ name, estimate }) => {
    const { title, format } = quantities[name];
    return `${title.toLowerCase()} ${format(estimate)}`;
  });
  const question = (
    <section class="challenge-panel interview-question" aria-labelledby="interview-question">
      {passedLast < passed && (
        <p>Your last submission no longer passes “{stages[passedLast]?.title}”. Repair that first.</p>
      )}
      {passed > 0 && passedLast === passed && (
        <p class="is-passed">You have passed “{stages[passed - 1]?.title}”.</p>
      )}
      <h2 id="interview-question" tabIndex={-1}>
        {stage
          ? `Question ${String(passed + 1)} of ${String(stages.length)}: ${stage.title}`
          : 'No more questions'}
      </h2>
      {stage ? (
        <>
          <blockquote>{kit.message(stage.about)}</blockquote>
          <p class="soft">
            {stage.scenarios.includes('normal') &&
              'These are now the brief’s rates, for which you estimated. '}
            Say your answer aloud, build it, and submit.
          </p>
          {page.stageFacts[passed]?.map(({ title, sentences }) => (
            <p key={title}>
              <strong>{title}.</strong> {kit.message(sentences.join(' '))}
            </p>
          ))}
        </>
      ) : (
        <>
          <blockquote>“To finish, sum up your trade-offs. What would you change next?”</blockquote>
          <Button main onPress={interview.end}>
            End and see the report
          </Button>
        </>
      )}
      <p class="soft">Your estimates: {estimates.join(', ')}.</p>
    </section>
  );
  const clock = <InterviewClock attempt={attempt} onChange={onChange} />;
  // The report has the link to the next step.
  const withoutNext = { ...page, next: [] };
  return (
    <ChallengeWorkspace page={withoutNext} kit={kit} saved={saved} interviewer={{ clock, question }}>
      {children}
    </ChallengeWorkspace>
  );
}
