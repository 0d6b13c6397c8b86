import type { ComponentProps } from 'preact';
import { useState } from 'preact/hooks';
import type { Goal } from '../../../../domain/kata/goals.ts';
import type { TestReport } from '../../../../domain/report.ts';
import { goalProgress, isMet } from '../../../../grading/verdict/format.ts';
import { StatusIcon } from './status-icon.tsx';
import { TestsView } from './tests-view.tsx';

type Actions = Omit<ComponentProps<typeof TestsView>, 'state' | 'tests'>;

/** A stage's edge tests as goals. Each shows its progress, and expands to its tests. */
export function GoalsView({ goals, ...actions }: { goals: readonly Goal<TestReport>[] } & Actions) {
  return (
    <ul class="tests">
      {goals.map((goal) => (
        <GoalView key={goal.title} goal={goal} open={goals.length === 1} {...actions} />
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
          <StatusIcon of={isMet(goal) ? 'passed' : 'open'} />
          <span class="test-title">{goal.title}</span>
          <span class="stage-note">{goalProgress(goal)}</span>
        </summary>
        {isOpen && <TestsView state="failed" tests={goal.tests} {...actions} />}
      </details>
    </li>
  );
}
