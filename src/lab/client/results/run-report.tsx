import type { ComponentChildren } from 'preact';
import { InlineCode } from '../../../shared/ui/inline-code.tsx';
import { counted } from '../../../figures/parts/quantity.ts';
import { Readouts } from '../../../figures/parts/readouts.tsx';
import type { Measurement } from '../../engine/measure.ts';
import { symptomsOf } from '../../model/analysis/objective.ts';
import { Fold } from './fold.tsx';
import { mainReadouts } from './labels.ts';
import { Overloads, type OverloadsProps } from './overload.tsx';
import { Findings, RunMetrics } from './run-analysis.tsx';
import { blameLabel, withoutStories } from './verdict.ts';
import { RunPlots, type RunPlotsProps } from './run-plots.tsx';
import { Paragraph } from '../prose.tsx';

export interface RunReportProps extends OverloadsProps, RunPlotsProps {
  result: Measurement;
  /** The author's advice. It is general, so it follows what this run shows. */
  hint?: ComponentChildren;
}

/** The result of a run without handlers: the cause of a failure and the graphs, with the rest folded. */
export function RunReport(props: RunReportProps) {
  const { design, result, hint, costWarningOf } = props;
  const isAboutData = !result.met && blameLabel(result) === 'problem';
  const traces = (
    <Fold title="Traces" opens={isAboutData}>
      <div class="de-form run-analysis">
        <Findings design={design} result={result} heading="h3" />
      </div>
    </Fold>
  );
  return (
    <div class="run-report">
      <Overloads result={result} costWarningOf={costWarningOf} />
      <Cause result={result} />
      {hint && <Fold title="Hint">{hint}</Fold>}
      {result.moments.length > 0 && (
        <>
          {isAboutData && traces}
          <Readouts values={mainReadouts(result)} />
          <RunPlots {...props} />
          {!isAboutData && traces}
          <Fold title="Metrics">
            <RunMetrics design={design} result={result} />
          </Fold>
        </>
      )}
    </div>
  );
}

/** An overloaded design misses most objectives for one reason. */
const maxSymptoms = 2;

interface CauseProps {
  result: Measurement;
  /** The call that is to blame. */
  children?: ComponentChildren;
}

/** Why a run missed its objectives, unless `Overloads` says so, and then which ones. */
export function Cause({ result, children }: CauseProps) {
  const missed = withoutStories(result);
  if (missed.length === 0) return null;
  const isOverloaded = result.explanation.overloads !== undefined;
  const cause = result.gives?.how ?? missed[0] ?? '';
  const symptoms = withoutStories({ violations: symptomsOf(result) }).filter((text) => text !== cause);
  const folded = symptoms.slice(maxSymptoms);
  return (
    <>
      {!isOverloaded && (
        <>
          <Paragraph class="run-cause" text={cause} />
          {children}
        </>
      )}
      <Symptoms texts={symptoms.slice(0, maxSymptoms)} />
      {folded.length > 0 && (
        <Fold title={counted(folded.length, 'more missed objective')}>
          <Symptoms texts={folded} />
        </Fold>
      )}
    </>
  );
}

function Symptoms({ texts }: { texts: readonly string[] }) {
  if (texts.length === 0) return null;
  return (
    <ul class="run-symptoms" aria-label="Missed objectives">
      {texts.map((text) => (
        <li key={text}>
          <InlineCode text={text} />
        </li>
      ))}
    </ul>
  );
}
