import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Challenge } from '../../../challenge/schema.ts';
import type { Measurement } from '../../../engine/measure.ts';
import { describeFolding, foldStory } from '../../../handlers/story/story-text.ts';
import type { HandlerStory, StoryStep } from '../../../model/handler-findings.ts';
import { invariantToExplain } from '../../../model/reruns.ts';
import { InlineCode } from '../../../../shared/ui/inline-code.tsx';
import { message } from '../findings.tsx';
import { ReportDialog } from '../report-dialog.tsx';
import { Reruns } from './reruns.tsx';
import { StoryPlayer } from './story-player.tsx';

interface StoryPanelProps {
  challenge: Challenge;
  story: HandlerStory;
  result: Measurement;
  /** Receives the line of the current step, in the code that was run. */
  onStep: (line: number | undefined) => void;
}

/** A failure: what was expected, what happened, its trace, and what it depends on. */
export function StoryPanel({ challenge, story, result, onStep }: StoryPanelProps) {
  const { cause } = story;
  const storyIndex = result.handlers?.stories.indexOf(story) ?? -1;
  const violation = result.violations.find((each) => each.story === storyIndex);
  const invariant = challenge.handlers?.invariants[violation?.invariant ?? ''];
  const testCase = result.handlers?.search?.failedIn;
  const explained = invariantToExplain(result, storyIndex);

  const [showsAll, setShowsAll] = useState(false);
  const [isEnlarged, setEnlarged] = useState(false);
  const [chosenStep, chooseStep] = useState<StoryStep>();
  const shown = useMemo(() => (showsAll ? story : foldStory(story)), [story, showsAll]);
  const chosenIndex = chosenStep ? shown.steps.indexOf(chosenStep) : -1;
  const position = chosenIndex < 0 ? shown.decisive : chosenIndex;
  const step = shown.steps[position];
  useEffect(() => {
    onStep(step?.line);
    return () => onStep(undefined);
  }, [step]);

  const folding = describeFolding(story);
  /** `option` goes beside the button that unfolds the trace. */
  const renderTrace = (option?: ComponentChildren) => (
    <>
      <p class="story-title">
        {invariant && <b>Observed: </b>}
        {message(story.title, story.line)}
      </p>
      {cause && (
        <p>
          <b>Fault:</b> {message(cause.text, cause.line)}
        </p>
      )}
      <div class="story-options">
        <p>
          {folding !== undefined && (
            <>
              <InlineCode text={showsAll ? `All ${story.steps.length} steps are shown.` : folding} />{' '}
              <button type="button" class="line-link" onClick={() => setShowsAll(!showsAll)}>
                {showsAll ? 'Show fewer' : 'Show all'}
              </button>
            </>
          )}
        </p>
        {option}
      </div>
      <StoryPlayer story={shown} position={position} onMove={(index) => chooseStep(shown.steps[index])} />
    </>
  );
  return (
    <>
      <section class="story is-fitted">
        {testCase !== undefined && (
          <p>
            <b>Test case:</b> {testCase}
          </p>
        )}
        {invariant && (
          <p>
            <b>Expected:</b> {message(invariant)}
          </p>
        )}
        {renderTrace(
          <button type="button" class="line-link" onClick={() => setEnlarged(true)}>
            Enlarge<span class="visually-hidden"> the trace</span>
          </button>,
        )}
        {isEnlarged && (
          <ReportDialog title="Trace" className="story-window" onClose={() => setEnlarged(false)}>
            <div class="story is-fitted">{renderTrace()}</div>
          </ReportDialog>
        )}
      </section>
      {explained !== undefined && <Reruns story={story} invariant={explained} />}
    </>
  );
}
