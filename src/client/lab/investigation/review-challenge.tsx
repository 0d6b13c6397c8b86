import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { InlineCode } from '../../ui/inline-code.tsx';
import { Button } from '../../../figures/parts/button.tsx';
import { duration } from '../../../lab/challenge/describe.ts';
import { refutePrediction } from '../../../lab/challenge/investigation.ts';
import { faultRules } from '../../../lab/handlers/search/faults.ts';
import type { FaultKind } from '../../../lab/handlers/workload.ts';
import type { HandlerStory, FaultMove, StoryStep, Survey } from '../../../lab/model/handler-findings.ts';
import { ChallengeEditor, type ChallengeEditorProps } from '../challenge/challenge-editor.tsx';
import type { InvestigationProps } from '../challenge/page-data.ts';
import { kit } from '../handlers/kit.ts';
import { actorOf } from '../handlers/story/story-layout.ts';
import { StoryPicture } from '../handlers/story/story-picture.tsx';
import { AnswerNote, Choices, InvestigationPage, Outcome } from './investigation-page.tsx';

/** A review: the learner breaks a pull request, and then repairs it in the editor. */
export function ReviewChallenge(props: ChallengeEditorProps) {
  return <ChallengeEditor {...props} kit={kit} Investigation={ReviewPage} />;
}

function ReviewPage(props: InvestigationProps) {
  return (
    <InvestigationPage {...props} loadSimulator={kit.loadRunner}>
      {({ scenario, result }) => {
        const survey = result.handlers?.search?.survey;
        return (
          survey && <PredictionForm {...props} survey={survey} pauseMs={scenario.explore?.pauseMs ?? 0} />
        );
      }}
    </InvestigationPage>
  );
}

interface PredictionFormProps extends InvestigationProps {
  survey: Survey;
  pauseMs: number;
}

function nameOfCall(step: StoryStep): string {
  const method = step.code?.split('(')[0] ?? step.note ?? '';
  const place = step.line === undefined ? '' : `, line ${String(step.line)}`;
  return `${actorOf(step)}: ${method}${place}`;
}

function PredictionForm(props: PredictionFormProps) {
  const { page, survey, pauseMs, onAnswer, onRepair } = props;
  const { story, moves } = survey;
  const invariants = page.challenge.handlers?.invariants ?? {};
  const movesAt = (step: StoryStep | undefined): FaultMove[] =>
    moves.filter(({ call }) => call === step?.call);
  const [position, setPosition] = useState(() => story.steps.findIndex((step) => movesAt(step).length > 0));
  const [fault, setFault] = useState<string>();
  const [invariant, setInvariant] = useState<string>();
  const [played, setPlayed] = useState<{ move: FaultMove; refutation: string | undefined }>();
  const offered = movesAt(story.steps[position]);

  const callPicker = useRef<HTMLSelectElement>(null);
  useLayoutEffect(() => {
    const isTryingAgain = !played && fault !== undefined;
    if (isTryingAgain) callPicker.current?.focus();
  }, [played]);

  const describe = (kind: string): string => faultRules[kind as FaultKind].describe(duration(pauseMs));
  const play = (event: Event): void => {
    event.preventDefault();
    const move = offered.find((each) => each.fault === fault);
    const step = story.steps[position];
    if (!move || !step) return;
    const prediction = { call: move.call, fault, invariant };
    const refutation = refutePrediction(survey, prediction);
    setPlayed({ move, refutation });
    const text = `${nameOfCall(step)}. ${describe(move.fault)} Breaks: ${invariants[invariant ?? ''] ?? ''}`;
    onAnswer?.(prediction, { text, isRight: refutation === undefined });
  };

  if (played) {
    const { move, refutation } = played;
    const isRight = refutation === undefined;
    return (
      <div class="investigation-main">
        <Outcome
          title={isRight ? 'You broke it, as you predicted' : 'Not as you predicted'}
          isRight={isRight}
        >
          <p>
            {refutation} {move.broken.length > 0 && <InlineCode text={move.story.title} />}
          </p>
          <p class="investigation-actions">
            {isRight && (
              <Button main onPress={onRepair}>
                Now fix it
              </Button>
            )}
            <Button main={!isRight} onPress={() => setPlayed(undefined)}>
              {isRight ? 'Try another fault' : 'Try again'}
            </Button>
          </p>
        </Outcome>
        <Replay story={move.story} />
      </div>
    );
  }

  return (
    <form class="investigation-main" onSubmit={play}>
      <h2>Break it</h2>
      <p>
        <strong>{story.title}.</strong> This is what happens if nothing goes wrong. Select a call, and then
        choose below the trace what goes wrong.
      </p>
      <Steps story={story} position={position} onMove={setPosition} />
      <label class="investigation-call">
        1. Which call?
        <select
          ref={callPicker}
          required
          value={offered.length > 0 ? position : ''}
          onChange={({ currentTarget }) => setPosition(Number(currentTarget.value))}
        >
          <option value="" disabled>
            Choose a call that a handler makes
          </option>
          {story.steps.map(
            (step, index) =>
              movesAt(step).length > 0 && (
                <option key={index} value={index}>
                  {nameOfCall(step)}
                </option>
              ),
          )}
        </select>
      </label>
      <Choices
        name="fault"
        legend="2. What goes wrong there? The choices depend on the call."
        options={offered.map((move) => [move.fault, describe(move.fault)])}
        chosen={fault}
        onChoose={setFault}
      />
      <Choices
        name="invariant"
        legend="3. Which invariant (a rule that must always hold) breaks?"
        options={Object.entries(invariants)}
        chosen={invariant}
        onChoose={setInvariant}
      />
      <AnswerNote {...props} />
      <div class="investigation-submit">
        <button type="submit" class="button button-main">
          Run it with this fault
        </button>
      </div>
    </form>
  );
}

function Replay({ story }: { story: HandlerStory }) {
  const [position, setPosition] = useState(story.decisive);
  return <Steps story={story} position={position} onMove={setPosition} />;
}

interface StepsProps {
  story: HandlerStory;
  position: number;
  onMove: (position: number) => void;
}

/** A whole story. The line of the current step is marked in the pull request, which the build has rendered. */
function Steps({ story, position, onMove }: StepsProps) {
  const line = story.steps[position]?.line;
  useEffect(() => {
    const element = document.querySelector(`.pull-request [data-number="${String(line)}"]`);
    element?.classList.add('is-current');
    return () => element?.classList.remove('is-current');
  }, [line]);
  const move = (index: number): void => {
    if (story.steps[index]) onMove(index);
  };
  return (
    <div class="story">
      <StoryPicture story={story} position={position} onMove={move} isWhole />
    </div>
  );
}
