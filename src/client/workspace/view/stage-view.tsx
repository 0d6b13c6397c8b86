import type { ComponentChildren } from 'preact';
import type { Location, StageReport, TestReport } from '../../../domain/report.ts';
import type { Access } from '../verdict/stages.ts';
import { duration, stageSummary } from '../verdict/words.ts';
import { ConsoleLines } from './console-lines.tsx';
import { FailureView } from './failure-view.tsx';
import { Mark } from './mark.tsx';
import { TestsView } from './tests-view.tsx';

interface StageProps {
  title: string;
  report?: StageReport;
  /** Given for stages of the kata, not for the learner's own test files. */
  access?: Access;
  onReveal: (location: Location) => void;
  /** What helps with a failure: it stands beside the first one. */
  help?: ComponentChildren;
  onOnly?: (test: TestReport) => void;
}

const accessWords: Record<Access, string> = {
  passed: 'passed before',
  open: 'open',
  locked: 'locked: pass the previous stage first',
};

/** One stage: its name, where it stands and, once they have run, its tests. A stage of the kata that passed is folded. */
export function StageView({ title, report, access, onReveal, help, onOnly }: StageProps) {
  const standing = report?.state ?? access ?? 'pending';
  const head = (
    <h3 class="stage-head">
      <Mark of={standing} />
      <span class="stage-title">{title}</span>
      <span class="stage-note">
        {report ? stageSummary(report) : access && accessWords[access]}
        {report?.durationMs !== undefined && <span class="test-time">{duration(report.durationMs)}</span>}
      </span>
    </h3>
  );
  if (!report) {
    return (
      <li class="stage-result" data-standing={standing}>
        {head}
      </li>
    );
  }
  return (
    <li class="stage-result" data-standing={standing}>
      <details open={access === undefined || report.state !== 'passed'}>
        <summary>{head}</summary>
        <StageDetails report={report} onReveal={onReveal} help={help} onOnly={onOnly} />
      </details>
    </li>
  );
}

function StageDetails({
  report,
  onReveal,
  help,
  onOnly,
}: Pick<StageProps, 'onReveal' | 'help' | 'onOnly'> & { report: StageReport }) {
  return (
    <>
      {report.failures.map((failure, index) => (
        <FailureView key={index} failure={failure} onReveal={onReveal} />
      ))}
      <ConsoleLines lines={report.console} />
      <TestsView stage={report} onReveal={onReveal} help={help} onOnly={onOnly} />
    </>
  );
}
