import { print } from '../../kit/stories/print.ts';
import { hueOf, roleOf, termOf } from './ballot.ts';
import type { Drawing } from './geometry.ts';
import { snapshot } from './snapshot.ts';

/** The row labels: each node's ID and its state after the event at index `place`. */
export function Names({ model, geometry: { top, row }, place }: Drawing & { place: number }) {
  return (
    <ol class="tl-names" aria-hidden="true" style={{ paddingTop: `${top}px` }}>
      {snapshot(model.trace, place).map(({ id, is, state }) => {
        const term = termOf(state);
        return (
          <li key={id} style={{ height: `${row}px` }} class={hueOf(term)}>
            <strong>{id}</strong>
            <span>
              {is === 'up'
                ? (roleOf(state) ?? (state === undefined || state === null ? '' : print(state)))
                : is}
            </span>
            {term !== undefined && <span class="tl-term">{`term ${term}`}</span>}
          </li>
        );
      })}
    </ol>
  );
}
