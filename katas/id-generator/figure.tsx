import { useSignal } from '@preact/signals';
import type { Source } from '../../src/figures/live/source.ts';
import { useScene } from '../../src/figures/live/use-scene.ts';
import { Waiting } from '../../src/figures/live/waiting.tsx';
import { Button, Controls } from '../../src/figures/parts/button.tsx';
import { Said } from '../../src/figures/parts/readouts.tsx';
import { IdLayout } from './figure/id-picture.tsx';
import { describeStep } from './figure/describe.ts';
import { StepTable } from './figure/step-table.tsx';
import type { Input, Action, Trace } from './figure/trace.ts';
import './figure/figure.css';

/** The initial state. */
export interface Start {
  machine?: number;
}

export const caption =
  'An id is a time, a machine and a count. The clock has just been set back: the ids of these milliseconds have been made already.';

const initialMoves: readonly Action[] = ['id', 'id', 'later', 'later', 'id', 'back', 'id'];
const maxMoves = 60;

const buttons: readonly { move: Action; name: string }[] = [
  { move: 'id', name: 'Next id' },
  { move: 'fill', name: 'Fill the millisecond' },
  { move: 'later', name: '1 ms later' },
  { move: 'back', name: 'Set the clock back' },
];

/** Lets the reader request IDs and move the generator's clock, and decodes each ID. */
export function Figure({ source, machine = 7 }: Start & { source: Source<Input, Trace> }) {
  const moves = useSignal(initialMoves);
  const scene = useScene(source, { machine, moves: moves.value });
  return (
    <div class="figure-body">
      <Controls>
        {buttons.map(({ move, name }) => (
          <Button
            key={move}
            main={move === 'id'}
            disabled={moves.value.length >= maxMoves}
            onPress={() => void (moves.value = [...moves.value, move])}
          >
            {name}
          </Button>
        ))}
        <Button disabled={moves.value.length === 0} onPress={() => void (moves.value = [])}>
          Start over
        </Button>
      </Controls>
      {scene.trace ? <Results trace={scene.trace} /> : <Waiting scene={scene} />}
    </div>
  );
}

function Results({ trace: { steps, broken } }: { trace: Trace }) {
  const last = steps.at(-1);
  const faultyStep = steps.find(({ fault }) => fault !== undefined);
  return (
    <>
      <IdLayout step={steps.findLast(({ id }) => id !== undefined)} />
      <Said>
        {last ? describeStep(last) : 'No id has been made. The clock shows 100 ms.'}
        {faultyStep && (
          <strong>
            {' '}
            At {faultyStep.clock} ms something went wrong: {faultyStep.fault}
          </strong>
        )}
        {broken !== undefined && <strong> Then the generator threw: {broken}</strong>}
      </Said>
      <StepTable steps={steps} />
    </>
  );
}
