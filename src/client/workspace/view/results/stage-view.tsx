import type { ComponentChildren } from 'preact';
import type { SourceLocation, StageReport, TestReport } from '../../../../domain/report.ts';
import type { StageAccess } from '../../verdict/stages.ts';
import { formatDuration, stageSummary } from '../../verdict/format.ts';
import { ConsoleLines } from './console-lines.tsx';
import { FailureView } from './failure-view.tsx';
import { StatusIcon } from './status-icon.tsx';
import { TestsView } from './tests-view.tsx';

interface StageProps {
  title: string;
  report?: StageReport;
  /** Set for the kata's stages, but not for the learner's test files. */
  access?: StageAccess;
  onReveal: (location: SourceLocation) => void;
  /** Shown beside the first failure. */
  help?: ComponentChildren;
  onRunOnly?: (test: TestReport) => void;
}

const accessLabels: Record<StageAccess, string> = {
  passed: 'passed before',
  open: 'open',
  locked: 'locked: pass the previous stage first',
};

/** A stage's title, status and tests. A passed stage of the kata is collapsed. */
export function StageView({ title, report, access, onReveal, help, onRunOnly }: StageProps) {
  const status = report?.state ?? access ?? 'pending';
  const head = (
    <h3 class="stage-head">
      <StatusIcon of={status} />
      <span class="stage-title">{title}</span>
      <span class="stage-note">
        {report ? stageSummary(report) : access && accessLabels[access]}
        {report?.durationMs !== undefined && (
          <span class="test-time">{formatDuration(report.durationMs)}</span>
        )}
      </span>
    </h3>
  );
  if (!report) {
    return (
      <li class="stage-result" data-standing={status}>
        {head}
      </li>
    );
  }
  return (
    <li class="stage-result" data-standing={status}>
      <details open={access === undefined || report.state !== 'passed'}>
        <summary>{head}</summary>
        <StageDetails report={report} onReveal={onReveal} help={help} onRunOnly={onRunOnly} />
      </details>
    </li>
  );
}

function StageDetails({
  report,
  onReveal,
  help,
  onRunOnly,
}: Pick<StageProps, 'onReveal' | 'help' | 'onRunOnly'> & { report: StageReport }) {
  return (
    <>
      {report.failures.map((failure, index) => (
        <FailureView key={index} failure={failure} onReveal={onReveal} />
      ))}
      <ConsoleLines lines={report.console} />
      <TestsView stage={report} onReveal={onReveal} help={help} onRunOnly={onRunOnly} />
    </>
  );
}
