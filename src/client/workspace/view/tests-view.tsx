import type { ComponentChildren } from 'preact';
import type { Location, StageReport, TestReport } from '../../../domain/report.ts';
import { causesOf, isFailed } from '../verdict/causes.ts';
import { TestView } from './test-view.tsx';

interface TestsProps {
  stage: StageReport;
  onReveal: (location: Location) => void;
  help?: ComponentChildren;
  onOnly?: ((test: TestReport) => void) | undefined;
}

/**
 * The tests of a stage: as they run, while they run, with the first failure open. Once it has failed, the failure that tells most directly is open and
 * comes first, followed by those that fail in the same way, by the other failures, and by what did not fail.
 */
export function TestsView({ stage: { state, tests }, onReveal, help, onOnly }: TestsProps) {
  const list = (some: readonly TestReport[], open?: TestReport) =>
    some.map((test) => (
      <TestView
        key={`${test.id} ${test === open}`}
        test={test}
        open={test === open}
        onReveal={onReveal}
        onOnly={onOnly}
      />
    ));
  if (state !== 'failed') return <ul class="tests">{list(tests, tests.find(isFailed))}</ul>;
  const causes = causesOf(tests.filter(isFailed));
  const ended = (outcome: TestReport['outcome']) => tests.filter((test) => test.outcome === outcome);
  return (
    <>
      <ul class="tests">
        {causes.length === 0 && help && <li class="test">{help}</li>}
        {causes.map(({ lead, others }, index) => [
          ...list([lead], causes[0]?.lead),
          index === 0 && help && (
            <li key="help" class="test">
              {help}
            </li>
          ),
          others.length > 0 && (
            <li key={`${lead.id} others`} class="test">
              <Folded tests={others} label={`${others.length} more ${fail(others)} in the same way`}>
                {list(others)}
              </Folded>
            </li>
          ),
        ])}
        {list(ended('lost'))}
      </ul>
      <Folded tests={ended('passed')} label={`${ended('passed').length} passed`}>
        {list(ended('passed'))}
      </Folded>
      <ul class="tests">{list(ended('skipped'))}</ul>
    </>
  );
}

const fail = ({ length }: readonly TestReport[]): string => (length === 1 ? 'fails' : 'fail');

/** So many titles are read at a glance; more are folded. */
const few = 5;

interface FoldedProps {
  tests: readonly TestReport[];
  label: string;
  children: ComponentChildren;
}

function Folded({ tests, label, children }: FoldedProps) {
  if (tests.length === 0) return null;
  return (
    <details class="folded" open={tests.length <= few}>
      <summary>{label}</summary>
      <ul class="tests">{children}</ul>
    </details>
  );
}
