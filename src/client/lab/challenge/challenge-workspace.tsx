import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { countStages } from '../../../domain/course/challenge.ts';
import type { Reference, Scenario } from '../../../lab/challenge/schema.ts';
import type { HandlerStory } from '../../../lab/model/handler-findings.ts';
import { appliesTo } from '../../../lab/model/lab-kata.ts';
import { DesignEditor } from '../editor/design-editor.tsx';
import { inspectSheet } from '../editor/sheet/inspect.ts';
import type { Sheet } from '../editor/sheet/sheet-link.ts';
import type { HandlerKit } from '../handlers/kit.ts';
import { LearnerCodePicker } from '../learner-code-picker.tsx';
import { useLearnerKatas } from '../use-learner-katas.ts';
import { restrictionOf, sheetOf, withPhysics } from './challenge-sheet.ts';
import { DesignHistory } from './design-history.tsx';
import { Notice } from '../../ui/notice.tsx';
import { MarkNotice, Marks } from './notices.tsx';
import type { ChallengePage } from './page-data.ts';
import { SolutionPanel } from './solution-panel.tsx';
import { useDesignFiles } from './use-design-files.tsx';
import { useNextQuestion } from './use-next-question.ts';
import { decidingStory, useOpenStory } from './use-open-story.ts';
import { useSettled, type SavedDesign } from './use-saved-design.ts';
import { useOpening, useShownRun } from './use-shown-run.ts';
import { fingerprintsOf, headingWithoutVerdict, useSubmission } from './use-submission.ts';
import { headingOf, VerdictPanel } from './verdict-panel.tsx';
import '../lab-figure.css';
import './challenge.css';

interface ChallengeWorkspaceProps {
  page: ChallengePage;
  kit: HandlerKit | undefined;
  saved: SavedDesign;
  /** Returns to the first part of a review or an incident. */
  onInvestigate?: () => void;
  /** In a mock interview. Submit then judges only the stages that have been asked, and there is no solution. */
  interviewer?: { clock: ComponentChildren; question: ComponentChildren };
  /** The brief. */
  children: ComponentChildren;
}

/** The canvas, the code, the brief and the verdict of a challenge. */
export function ChallengeWorkspace(props: ChallengeWorkspaceProps) {
  const { page, kit, saved, onInvestigate, interviewer, children } = props;
  const { challenge } = page;
  const { submission, submit } = useSubmission(page, saved, kit);
  const [tab, setTab] = useState('brief');
  const [replayed, setReplayed] = useState<Scenario>();
  const [reference, setReference] = useState<Reference>();
  const [chosenKatas, setChosenKatas] = useState<readonly string[]>([]);

  const sheet = useMemo(
    () => (reference ? sheetOf(challenge, reference.parts) : saved.sheet),
    [reference, saved.sheet],
  );
  const ownHandlers = useSettled(saved.handlers);
  const handlers = kit && (reference?.handlers ?? ownHandlers);
  const stages = challenge.handlers?.stages ?? [];
  const passed = countStages(saved.marks);
  const maxStages = interviewer && passed + 1;
  const code = useMemo(() => kit?.supportFor(challenge), []);
  const effective = useMemo(() => (written: Sheet) => withPhysics(challenge, written), []);
  const inspection = useMemo(() => inspectSheet(effective(sheet)), [sheet]);
  const own = useLearnerKatas(page.katas, inspection.design, chosenKatas);
  const isSubmitted =
    JSON.stringify([sheet.parts, fingerprintsOf(own), handlers]) ===
    JSON.stringify([submission?.sheet.parts, submission?.own, submission?.sheet.handlers]);
  const isSolved = isSubmitted && submission?.verdict?.state === 'solved';
  const isJudging = submission !== undefined && !submission.verdict;
  const opening = useOpening(page);
  const { run, scenario } = useShownRun({
    page,
    kit,
    sheet,
    inspection,
    handlers,
    own,
    submission: reference ? undefined : submission,
    isSubmitted,
    isPaused: !saved.code || (kit !== undefined && isJudging),
    replayed,
    opening: reference || passed > 0 ? undefined : opening,
  });

  const story = useOpenStory(submission, tab, setTab);
  const isStoryShown = story.opened !== undefined && tab === 'story';
  const storyLine = story.opened?.story.steps[story.position]?.line;
  const lineInCode = kit?.followLine(storyLine, story.opened?.handlers ?? '', handlers ?? '');
  // Typing moves the line, but only a step may scroll to it.
  const current = useMemo(
    () => (isStoryShown ? { line: lineInCode } : undefined),
    [isStoryShown, story.opened, story.position],
  );
  const [jump, setJump] = useState<{ line: number }>();
  const followLink = ({ target }: MouseEvent): void => {
    const line = Number((target as HTMLElement).dataset.line);
    if (line) setJump({ line });
    if (line && document.getElementById('de-panel-code')) setTab('code');
  };
  const mark = run.busy ? undefined : kit?.markOf(run.measured, run.failure, run.failureLine);
  const pane = { challenge, mark, current, jump, parts: sheet.parts, reference: reference?.handlers };
  const openLiveStory = (chosen: HandlerStory): void => {
    if (run.measured) story.open({ story: chosen, result: run.measured, scenario, handlers });
  };
  const explain = (): void => {
    const broken = run.measured && decidingStory(run.measured);
    if (broken) openLiveStory(broken);
    else setTab('analysis');
  };

  const replace: typeof saved.replace = (next, reason) => {
    setReference(undefined);
    saved.replace(next, reason);
  };
  const files = useDesignFiles(challenge, saved, replace);
  const backLabel = challenge.investigation === 'review' ? 'Back to the review' : 'Back to the diagnosis';
  const investigationMenu =
    challenge.investigation && onInvestigate ? [{ label: backLabel, run: onInvestigate }] : [];
  const handInMenu = interviewer ? [] : [{ label: 'Hand in…', run: files.handIn }];
  const onSubmit = (): void => {
    if (!saved.code || isJudging) return;
    setReference(undefined);
    setReplayed(undefined);
    setTab('verdict');
    void submit(own, maxStages);
  };
  useEffect(() => (isJudging ? document.getElementById('verdict-title')?.focus() : undefined), [isJudging]);
  useNextQuestion(maxStages, () => setTab('brief'));
  // An earlier stage can fail again, and the brief then shows that one.
  const passedNow = submission?.verdict?.state === 'failed' ? countStages(submission.verdict.marks) : passed;
  const handlerLayout = isStoryShown ? 'story' : 'code';
  const storyTab = kit &&
    story.opened && {
      id: 'story',
      title: 'Story',
      content: isStoryShown && (
        <kit.StoryPanel
          challenge={challenge}
          opened={story.opened}
          heading={submission && story.opened.isOfVerdict ? headingOf(submission, stages.length) : undefined}
          isOutdated={story.opened.handlers !== handlers}
          position={story.position}
          line={lineInCode}
          onMove={story.move}
          onClose={story.close}
        />
      ),
    };

  return (
    <div class="challenge" onClick={followLink}>
      <DesignEditor
        sheet={sheet}
        onChange={reference ? undefined : saved.edit}
        isLoading={!saved.code}
        historyKey={reference?.name ?? (saved.code ? 'saved design' : 'loading design')}
        history={saved.history}
        effective={effective}
        restriction={restrictionOf(challenge, sheet)}
        code={code}
        run={{ ...run, onExplain: kit && explain }}
        isOwn={(component) => own.running.some((kata) => appliesTo(kata, component))}
        heading={
          <>
            <h1 tabIndex={-1}>{challenge.title}</h1>
            {interviewer?.clock ?? <Marks marks={saved.marks} stages={stages.length} />}
          </>
        }
        actions={
          <>
            <button
              type="button"
              class={challenge.assignment || isSolved ? 'button' : 'button button-main'}
              aria-disabled={!saved.code || isJudging}
              onClick={onSubmit}
            >
              Submit
            </button>
            {challenge.assignment && (
              <button type="button" class="button button-main" onClick={files.handIn}>
                Hand in…
              </button>
            )}
          </>
        }
        menu={[...investigationMenu, ...files.menu, ...handInMenu]}
        codePane={
          kit && (
            <kit.CodePane
              {...pane}
              history={saved.history}
              code={saved.code && saved.handlers}
              onChange={saved.type}
            />
          )
        }
        findings={run.measured && kit?.analysis(run.measured, openLiveStory)}
        runControls={<LearnerCodePicker own={own} onChange={setChosenKatas} />}
        notices={
          <div class="challenge-notices" role="status">
            {files.notices}
            <MarkNotice saved={saved} version={challenge.version} state={submission?.verdict?.state} />
            {reference && (
              <Notice actions={{ 'Back to my design': () => setReference(undefined) }}>
                Reference: {reference.title}
              </Notice>
            )}
            {replayed && (
              <Notice
                actions={{
                  Explain: () => setTab('analysis'),
                  Close: () => setReplayed(undefined),
                }}
              >
                Replay: {replayed.title}
              </Notice>
            )}
          </div>
        }
        tab={tab}
        onTab={setTab}
        layout={kit ? handlerLayout : 'challenge'}
        keepsPanel={isStoryShown || (tab === 'verdict' && submission !== undefined)}
        needsPanel={isJudging || isStoryShown || (kit && tab === 'analysis')}
        tabs={[
          {
            id: 'brief',
            title: 'Brief',
            content: [interviewer?.question ?? kit?.stageList(stages, passedNow), children],
          },
          {
            id: 'verdict',
            title: 'Verdict',
            content: (
              <div class="challenge-panel">
                <VerdictPanel
                  page={page}
                  submission={submission}
                  emptyHeading={headingWithoutVerdict(saved, stages.length)}
                  isOutdated={!reference && !isSubmitted}
                  replayed={replayed}
                  onReplay={setReplayed}
                  onStory={story.openOfVerdict}
                  onInvestigate={onInvestigate}
                  kit={kit}
                  maxStages={maxStages}
                />
                {!interviewer && (
                  <SolutionPanel
                    url={page.solutionUrl}
                    isDebrief={challenge.investigation !== undefined}
                    isSolved={saved.marks.includes('solved')}
                    shown={reference}
                    onShow={setReference}
                  />
                )}
                <DesignHistory
                  challenge={challenge}
                  slug={saved.slug}
                  refreshOn={[submission?.verdict, saved.code?.adopted.value]}
                  onRestore={(restored) => replace(restored, 'restore')}
                />
              </div>
            ),
          },
          ...(storyTab ? [storyTab] : []),
        ]}
      />
    </div>
  );
}
