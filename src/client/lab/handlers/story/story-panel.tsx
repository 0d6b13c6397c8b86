import { useState } from 'preact/hooks';
import { InlineCode } from '../../../ui/inline-code.tsx';
import { Button } from '../../../../figures/parts/button.tsx';
import { Scrubber } from '../../../../figures/parts/scrubber.tsx';
import type { Challenge } from '../../../../lab/challenge/schema.ts';
import type { Measurement } from '../../../../lab/engine/measure.ts';
import type { HandlerStory } from '../../../../lab/model/handler-findings.ts';
import { message } from '../findings.tsx';
import { FaultSign, WriteSign } from './step-lanes.tsx';
import { actorOf, compareRow, findLastWrite, summariseStep } from './story-layout.ts';
import { StoryPicture } from './story-picture.tsx';

interface StoryPanelProps {
  challenge: Challenge;
  story: HandlerStory;
  result: Measurement;
  /** The index of the current step, and where its line is in the code now. */
  position: number;
  line: number | undefined;
  onMove: (position: number) => void;
}

/** A request that is retried can meet the same fault many times. The picture has them all. */
const maxListedFaults = 2;

interface KeyStep {
  index: number;
  kind: 'Fault' | 'Last write';
  text: string;
}

/** The steps that are named above the picture, because they can be far from the decisive one. */
function keyStepsOf({ steps, decisive }: HandlerStory): KeyStep[] {
  const faults = steps.flatMap((step, index): KeyStep[] =>
    step.isFault ? [{ index, kind: 'Fault', text: summariseStep(step) }] : [],
  );
  const listed = faults.slice(0, maxListedFaults);
  const write = findLastWrite(steps);
  const writer = write && steps[write.index];
  if (!write || !writer || write.index === decisive) return listed;
  const place = writer.line === undefined ? '' : `, line ${String(writer.line)}`;
  const text = `${actorOf(writer)}${place}: ${compareRow(write.row).effect} \`${write.row.name}\``;
  return [...listed, { index: write.index, kind: 'Last write', text }];
}

/** A story: the invariant that it breaks, its faults, its picture, and the controls that step through it. */
export function StoryPanel(props: StoryPanelProps) {
  const { challenge, story, result, position, line, onMove } = props;
  const { steps } = story;
  const storyIndex = result.handlers?.stories.indexOf(story) ?? -1;
  const violation = result.violations.find((each) => each.story === storyIndex);
  const invariant = challenge.handlers?.invariants[violation?.invariant ?? ''];
  const keySteps = keyStepsOf(story);

  const describe = (index: number): string => {
    const step = steps[index];
    const summary = step ? summariseStep(step).replaceAll('`', '') : '';
    return `Step ${String(index + 1)} of ${String(steps.length)}. ${summary}`;
  };
  const clamp = (index: number): number => Math.min(steps.length - 1, Math.max(0, index));
  // The list and the slider announce their own steps.
  const [announcement, announce] = useState('');
  const moveByButton = (index: number): void => {
    onMove(clamp(index));
    announce(describe(clamp(index)));
  };

  return (
    <section class="story">
      <div>
        {invariant && (
          <p>
            <b class="story-broken">Broken invariant:</b> {message(invariant)}
          </p>
        )}
        <p class="story-title">{message(story.title, story.line)}</p>
      </div>
      {keySteps.length > 0 && (
        <ul class="story-key-steps" aria-label="Key steps">
          {keySteps.map(({ index, kind, text }) => (
            <li key={index}>
              {kind === 'Fault' ? <FaultSign /> : <WriteSign />}
              <span>
                <button type="button" class="line-link" onClick={() => moveByButton(index)}>
                  {kind} in step {index + 1}
                </button>{' '}
                <InlineCode text={text} />
              </span>
            </li>
          ))}
        </ul>
      )}
      <StoryPicture story={story} position={position} onMove={(index) => onMove(clamp(index))} />
      <div class="story-controls">
        <Button label="Previous step" onPress={() => moveByButton(position - 1)}>
          Previous
        </Button>
        <Button label="Next step" onPress={() => moveByButton(position + 1)}>
          Next
        </Button>
        <Scrubber
          label="Step"
          last={steps.length - 1}
          position={position}
          words={describe(position)}
          onMove={onMove}
        />
        <span>
          {position + 1} of {steps.length}
        </span>
        <span>
          {line !== undefined && (
            <button type="button" class="line-link" data-line={line}>
              Edit line {line}
            </button>
          )}
        </span>
        <span class="visually-hidden" role="status">
          {announcement}
        </span>
      </div>
    </section>
  );
}
