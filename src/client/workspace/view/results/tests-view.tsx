import type { ComponentChildren } from 'preact';
import type { Location, StageReport, TestReport } from '../../../../domain/report.ts';
import { groupFailures, isFailed } from '../../verdict/failure-groups.ts';
import { TestView } from './test-view.tsx';

interface TestsProps {
  stage: StageReport;
  onReveal: (location: Location) => void;
  help?: ComponentChildren;
  onRunOnly?: ((test: TestReport) => void) | undefined;
}

/**
 * The tests of a stage: as they run, while they run, with the first failure open. Once it has failed, the failure that tells most directly is open and
 * comes first, followed by those that fail in the same way, by the other failures, and by what did not fail.
 */
export function TestsView({ stage: { state, tests }, onReveal, help, onRunOnly }: TestsProps) {
  const list = (some: readonly TestReport[], open?: TestReport) =>
    some.map((test) => (
      <TestView
        key={`${test.id} ${test === open}`}
        test={test}
        open={test === open}
        onReveal={onReveal}
        onRunOnly={onRunOnly}
      />
    ));
  if (state !== 'failed') return <ul class="tests">{list(tests, tests.find(isFailed))}</ul>;
  const groups = groupFailures(tests.filter(isFailed));
  const withOutcome = (outcome: TestReport['outcome']) => tests.filter((test) => test.outcome === outcome);
  return (
    <>
      <ul class="tests">
        {groups.length === 0 && help && <li class="test">{help}</li>}
        {groups.map(({ lead, others }, index) => [
          ...list([lead], groups[0]?.lead),
          index === 0 && help && (
            <li key="help" class="test">
              {help}
            </li>
          ),
          others.length > 0 && (
            <li key={`${lead.id} others`} class="test">
              <Collapsible tests={others} label={`${others.length} more ${fail(others)} in the same way`}>
                {list(others)}
              </Collapsible>
            </li>
          ),
        ])}
        {list(withOutcome('lost'))}
      </ul>
      <Collapsible tests={withOutcome('passed')} label={`${withOutcome('passed').length} passed`}>
        {list(withOutcome('passed'))}
      </Collapsible>
      <ul class="tests">{list(withOutcome('skipped'))}</ul>
    </>
  );
}

const fail = ({ length }: readonly TestReport[]): string => (length === 1 ? 'fails' : 'fail');

/** So many titles are read at a glance; more are folded. */
const maxExpanded = 5;

interface CollapsibleProps {
  tests: readonly TestReport[];
  label: string;
  children: ComponentChildren;
}

function Collapsible({ tests, label, children }: CollapsibleProps) {
  if (tests.length === 0) return null;
  return (
    <details class="folded" open={tests.length <= maxExpanded}>
      <summary>{label}</summary>
      <ul class="tests">{children}</ul>
    </details>
  );
}
