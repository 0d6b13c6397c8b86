import { Button, Controls } from '../../figures/parts/button.tsx';
import type { Lab } from './use-lab.ts';

/** What gives way? Asked before it is shown; the answer is a part in the picture. */
export function Question({ lab: { question, answer, currentStep, widget } }: { lab: Lab }) {
  const incident = currentStep.design.incidents[widget.state.incident - 1];
  return (
    <div class="lab-question needs-script" role="group" aria-label="Before you see it">
      <p>
        {question === 'incident' && incident ? incident.about : 'The load grows.'}{' '}
        <strong>What gives way{question === 'load' && ' first'}?</strong> Pick a part in the picture.
      </p>
      <Controls>
        {question === 'incident' && (
          <Button
            onPress={() => {
              answer('nothing');
            }}
          >
            Nothing: it holds
          </Button>
        )}
        <Button
          onPress={() => {
            answer('none');
          }}
        >
          Just show me
        </Button>
      </Controls>
    </div>
  );
}
