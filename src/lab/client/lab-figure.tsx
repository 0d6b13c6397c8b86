import { useState } from 'preact/hooks';
import { Button, Controls } from '../../figures/parts/button.tsx';
import { PauseButton, useMotion } from '../../figures/parts/motion.tsx';
import { exact } from '../../figures/parts/quantity.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../figures/parts/widget.tsx';
import { MetricsTable } from './results/metrics-table.tsx';
import { LearnerCodePicker } from './learner-code-picker.tsx';
import { appliesTo } from '../model/lab-kata.ts';
import { LinkNotices } from './link-notices.tsx';
import { Diagram } from './diagram/diagram.tsx';
import type { PreparedStep } from './prepare-steps.ts';
import { sheetAddress } from './editor/sheet/sheet-address.ts';
import { Findings } from './results/run-analysis.tsx';
import { RunPlots } from './results/run-plots.tsx';
import { ResultPanel } from './results/result-panel.tsx';
import { componentRows, titleOf } from './results/labels.ts';
import { useLab, type Lab, type LabProps } from './use-lab.ts';
import type { Measurement } from '../engine/figure-api.ts';
import type { IntervalResult } from '../model/result.ts';
import { outcomeOf, outcomes, type GuessedOutcome } from './results/verdict.ts';
import './lab-figure.css';

/**
 * The figure in a lesson: the reader makes a prediction, raises the load or runs an incident, and moves to the
 * step that fixes what failed.
 */
export function LabFigure(props: LabProps) {
  const { stages } = props;
  const lab = useLab(props);
  const motion = useMotion();
  const { widget, currentStep, measured, question, answer, hasIncident, busy, own } = lab;
  const { design, layout } = currentStep;
  const { load, incident } = widget.state;
  const [picked, pick] = useState<string>();
  const component = design.parts[picked ?? ''];
  const result = measured.parts[picked ?? ''];
  // A position of the scrubber belongs to one run.
  const [scrubbed, scrub] = useState<{ of: Measurement['moments']; moment: number | undefined }>();
  const moment = scrubbed?.of === measured.moments ? scrubbed.moment : undefined;
  const isEventful = design.faults.length > 0 || hasIncident || !measured.met;
  const maxHeight = Math.max(...stages.map(({ layout: { height } }) => height));
  return (
    <WidgetFrame of={{ ...widget, isSimple: false }}>
      <LinkNotices
        misfits={widget.misfits}
        missing={own.missing}
        lacksIncident={incident > design.incidents.length}
      />
      <div class={motion.isMoving ? 'lab is-moving' : 'lab'} ref={motion.host}>
        <div class="lab-drawn" style={{ '--highest': `${String(maxHeight)}px` }}>
          <Diagram
            design={design}
            layout={layout}
            load={load}
            measured={lab.failure ? undefined : during(measured, measured.moments[moment ?? -1])}
            isOwn={(component) => own.running.some((kata) => appliesTo(kata, component))}
            label={
              question === 'bottleneck'
                ? 'Which component is the bottleneck? Select one'
                : 'Components and their utilisation'
            }
            picked={picked}
            onPick={(id) => {
              if (question === 'bottleneck') answer({ part: id });
              else pick(id === picked ? undefined : id);
            }}
          />
        </div>
        <div class="lab-load">
          <Knobs>
            <Knob of={widget.bind('load')} label="Load" print={(times) => `×${exact(times)}`} />
          </Knobs>
          <PauseButton motion={motion} />
        </div>
        <Steps lab={lab} stages={stages} />
        <Question lab={lab} />
        <ResultPanel lab={lab} />
        {picked !== undefined && component && result && (
          <MetricsTable caption={titleOf(design, picked)} rows={componentRows(component, result)} />
        )}
        <StepNotes lab={lab} />
        {!lab.failure && (isEventful || measured.explanation.stories.length > 0) && (
          <div class={busy ? 'lab-run is-busy' : 'lab-run'}>
            {isEventful && (
              <RunPlots
                design={design}
                result={measured}
                component={picked}
                moment={moment}
                onMoment={(chosen) => scrub({ of: measured.moments, moment: chosen })}
              />
            )}
            <details open={outcomeOf(measured) === 'corrupts'}>
              <summary>Explanation</summary>
              <div class="run-analysis">
                <Findings design={design} result={measured} heading="strong" />
              </div>
            </details>
          </div>
        )}
      </div>
    </WidgetFrame>
  );
}

/** A measurement with the utilisation, backlogs and rates of one of its intervals. */
function during(measured: Measurement, interval: IntervalResult | undefined): Measurement {
  if (!interval) return measured;
  const { busy, queue, callRates } = interval;
  const parts: Measurement['parts'] = {};
  for (const [id, part] of Object.entries(measured.parts))
    parts[id] = { ...part, busy: busy[id] ?? 0, queue: queue[id] ?? 0, callRates: callRates?.[id] ?? [] };
  return { ...measured, parts };
}

/** The choices of design and incident. They are next to the diagram, so that a phone shows what they change. */
function Steps({ lab, stages }: { lab: Lab; stages: readonly PreparedStep[] }) {
  const { widget, currentStep, incident } = lab;
  const { step } = widget.state;
  const { incidents } = currentStep.design;
  return (
    <div class="lab-steps">
      {stages.length > 1 && (
        <Choice
          label="Design"
          options={stages.map(({ title }, index) => [String(index + 1), title] as const)}
          value={String(step)}
          onChange={(id) => lab.selectStep(Number(id))}
        />
      )}
      {incidents.length > 0 && (
        <Choice
          label="Incident"
          options={[
            ['0', 'none'],
            ...incidents.map(({ title }, index) => [String(index + 1), title] as const),
          ]}
          value={String(incident)}
          onChange={(id) => lab.selectIncident(Number(id))}
        />
      )}
      <p>{incidents[incident - 1]?.about ?? currentStep.about}</p>
    </div>
  );
}

/** The ways to go further with a step: with the learner's own code, or in the editor. */
function StepNotes({ lab: { widget, currentStep, incident, own } }: { lab: Lab }) {
  const linkState = { ...widget.state, own: own.running.map(({ slug }) => slug) };
  return (
    <div class="lab-steps">
      <LearnerCodePicker own={own} onChange={(chosen) => widget.change({ own: chosen })} />
      <p class="figure-key needs-script">
        <a href={sheetAddress(currentStep, linkState, incident)}>Open this design in the editor</a>
      </p>
    </div>
  );
}

const questions = {
  bottleneck: ['As the load grows, which component is the bottleneck?', 'Select it in the diagram.'],
  limit: ['How much load can this design handle?', 'Estimate it, then check.'],
  outcome: ['What will happen?', ''],
} as const;

/** Asks for a prediction before the figure shows the result. */
function Question({ lab: { question, answer } }: { lab: Lab }) {
  if (!question) return null;
  const [text, instruction] = questions[question];
  return (
    <div class="lab-question needs-script" role="group" aria-label="Your prediction">
      <p>
        <strong>{text}</strong> {instruction}
      </p>
      <Controls>
        {question === 'outcome' &&
          (Object.keys(outcomes) as GuessedOutcome[]).map((outcome) => (
            <Button key={outcome} onPress={() => answer({ outcome })}>
              {outcomes[outcome]}
            </Button>
          ))}
        <Button onPress={() => answer('none')}>
          {question === 'limit' ? 'Raise the load' : 'Just show me'}
        </Button>
      </Controls>
    </div>
  );
}
