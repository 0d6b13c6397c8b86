import type { ComponentProps } from 'preact';
import { useState } from 'preact/hooks';
import type { Goal } from '../../../../domain/kata/goals.ts';
import type { TestReport } from '../../../../domain/report.ts';
import { goalProgress, goalStatus, isMet } from '../../../../grading/verdict/format.ts';
import { StatusIcon } from './status-icon.tsx';
import { TestsView } from './tests-view.tsx';

type Actions = Omit<ComponentProps<typeof TestsView>, 'state' | 'tests'>;

interface GoalsProps extends Actions {
  goals: readonly Goal<TestReport>[];
  /** A test whose group starts expanded. */
  lead?: TestReport | undefined;
}

/** A stage's tests by goal or by feature. Each group shows its progress, and expands to its tests. */
export function GoalsView({ goals, lead, ...actions }: GoalsProps) {
  const startsOpen = ({ tests }: Goal<TestReport>): boolean =>
    goals.length === 1 || tests.some((test) => test === lead);
  return (
    <ul class="tests">
      {goals.map((goal) => (
        <GoalView key={goal.title} goal={goal} open={startsOpen(goal)} {...actions} />
      ))}
    </ul>
  );
}

function GoalView({ goal, open, ...actions }: { goal: Goal<TestReport>; open: boolean } & Actions) {
  const [isOpen, setOpen] = useState(open);
  return (
    <li class="test goal">
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary class="test-line">
          <StatusIcon of={goalStatus(goal)} />
          <span class="test-title">{goal.title}</span>
          <span class="stage-note">{goalProgress(goal)}</span>
        </summary>
        {isOpen && <TestsView state={isMet(goal) ? 'passed' : 'failed'} tests={goal.tests} {...actions} />}
      </details>
    </li>
  );
}
