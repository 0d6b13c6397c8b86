import type { ComponentChild } from 'preact';
import type { Stage } from '../../../lab/challenge/schema.ts';
import { message } from './findings.tsx';

/** The stages of the interview, with `more` of each. The first that is not passed is open. */
export function stageList(stages: readonly Stage[], passed: number, more?: (stage: Stage) => ComponentChild) {
  const states = stages.map((_, index) => (index < passed ? 'passed' : index === passed ? 'current' : ''));
  // Once all are passed, the cost is what is left to improve.
  const open = stages[passed] ?? (more && stages.find(({ scenarios }) => scenarios.includes('normal')));
  const items = stages.map((stage, index) => (
    <details key={`${stage.id} ${String(passed)}`} data-state={states[index]} open={stage === open}>
      <summary>
        <b>{index + 1}</b> <strong>{stage.title}</strong>{' '}
        <span>{index === passed ? 'not passed yet' : states[index]}</span>
      </summary>
      <p>{message(stage.about)}</p>
      {more?.(stage)}
    </details>
  ));
  return <div class="stages">{items}</div>;
}
