import { useLayoutEffect, useState } from 'preact/hooks';
import type { Scenario } from '../../../lab/challenge/schema.ts';
import type { Measurement } from '../../../lab/engine/measure.ts';
import type { HandlerStory } from '../../../lab/model/handler-findings.ts';
import type { OpenStory } from '../handlers/story/story-panel.tsx';
import { failedScenario } from './use-shown-run.ts';
import type { Submission } from './use-submission.ts';

interface StoryState {
  opened: OpenStory | undefined;
  /** The index of the current step. */
  position: number;
  move: (position: number) => void;
  open: (story: OpenStory) => void;
  openOfVerdict: (scenario: Scenario, result: Measurement, story: HandlerStory) => void;
  /** Returns to the tab that lists the story. */
  close: () => void;
}

/** The story that explains why a run failed. The diagram explains a lack of capacity better than one slow request does. */
export function decidingStory({ violations, handlers }: Measurement): HandlerStory | undefined {
  const rule = violations[0]?.rule;
  const story = handlers?.stories[0];
  const isAboutCode = rule === 'invariant' || rule === 'threw';
  return isAboutCode && story?.steps.length ? story : undefined;
}

/** The story in the tab `story`. A failed verdict opens its own. */
export function useOpenStory(
  submission: Submission | undefined,
  tab: string,
  setTab: (id: string) => void,
): StoryState {
  const [opened, setOpened] = useState<OpenStory>();
  const [position, move] = useState(0);
  const [focus, setFocus] = useState<{ id: string }>();
  useLayoutEffect(() => focus && document.getElementById(focus.id)?.focus(), [focus]);

  const load = (next: OpenStory | undefined): void => {
    setOpened(next);
    move(next?.story.decisive ?? 0);
  };
  const open = (next: OpenStory): void => {
    load(next);
    setTab('story');
    setFocus({ id: 'story-title' });
  };
  const ofVerdict = (scenario: Scenario, result: Measurement, story: HandlerStory): OpenStory => ({
    story,
    result,
    scenario,
    handlers: submission?.sheet.handlers,
    isOfVerdict: true,
  });

  useLayoutEffect(() => {
    const scenario = failedScenario(submission);
    const result = submission?.finished.find(({ id }) => id === scenario?.id)?.result;
    const story = result && decidingStory(result);
    load(scenario && story && ofVerdict(scenario, result, story));
    if (!story && tab === 'story') setTab('verdict');
    // A learner who has turned to something else in the meantime is not interrupted.
    if (!story || tab !== 'verdict') return;
    setTab('story');
    if (document.activeElement?.closest('#de-panel-verdict')) setFocus({ id: 'story-title' });
  }, [submission?.verdict]);

  return {
    opened,
    position,
    move,
    open,
    openOfVerdict: (scenario, result, story) => open(ofVerdict(scenario, result, story)),
    close() {
      const origin = opened?.isOfVerdict ? 'verdict' : 'analysis';
      setTab(origin);
      setFocus({ id: `de-panel-${origin}` });
    },
  };
}
