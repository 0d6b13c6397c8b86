import { nodesOf, describeFault, type Fault } from '../../kit/sim/fault.ts';
import { Button } from '../parts/button.tsx';
import type { Choices } from './choices.ts';
import { acts, afflictionOf, isInForce, type Act } from './input.ts';

/** The button labels for each action and for its inverse. */
const words: Readonly<Record<Act, readonly [act: string, undo?: string]>> = {
  crash: ['Crash', 'Restart'],
  pause: ['Pause node', 'Resume node'],
  slow: ['Slow down', 'Full speed'],
  partition: ['Cut off'],
  silence: ['Drop what they send'],
  deafen: ['Drop what they receive'],
};

/** Buttons that inject a fault into the selected nodes, or heal it. */
export function Acts({ choices }: { choices: Choices }) {
  const now = choices.settledAt.value;
  const { chosen, input } = choices;
  const none = chosen.value.length === 0;
  const suffering = (act: Act, node: string) =>
    input.value.faults.filter(
      (fault) => fault.kind === afflictionOf(act) && nodesOf(fault).includes(node) && isInForce(fault, now),
    );
  const toUndo = (act: Act): Fault[] | undefined => {
    const found = chosen.value.map((node) => suffering(act, node));
    return !none && found.every((faults) => faults.length > 0) ? found.flat() : undefined;
  };
  return (
    <div class="cl-acts" role="group" aria-label="What to do with the chosen nodes">
      <p class="cl-hint">{none ? 'Choose nodes in the picture, then:' : `${chosen.value.join(', ')}:`}</p>
      {acts.map((act) => {
        const undo = words[act][1] === undefined ? undefined : toUndo(act);
        return (
          <Button
            key={act}
            disabled={none}
            onPress={() => (undo ? choices.heal((fault) => undo.includes(fault)) : choices.act(act))}
          >
            {words[act][undo ? 1 : 0]}
          </Button>
        );
      })}
    </div>
  );
}

/** Lists the active and scheduled faults, each with a button that heals it. */
export function Faults({ choices }: { choices: Choices }) {
  const now = choices.settledAt.value;
  const { faults } = choices.input.value;
  const shown = faults
    .filter((fault) => isInForce(fault, now) || fault.at > now)
    .toSorted((a, b) => a.at - b.at);
  if (shown.length === 0) return <p class="cl-hint">No faults now.</p>;
  return (
    <ul class="cl-faults" aria-label="What is wrong">
      {shown.map((fault, i) => (
        <li key={i}>
          <span>
            {fault.at > now ? 'At' : 'Since'} {fault.at} ms: {describeFault(fault)}
          </span>
          <Button
            label={`Heal: ${describeFault(fault)}`}
            onPress={() => choices.heal((other) => other === fault)}
          >
            Heal
          </Button>
        </li>
      ))}
      {shown.length > 1 && (
        <li>
          <span />
          <Button onPress={() => choices.heal((fault) => shown.includes(fault))}>Heal all</Button>
        </li>
      )}
    </ul>
  );
}
