import { diskCount, stripesOf, type Cell, type Stripe } from './layout.ts';
import { fateOf, readingOf, type State } from './model.ts';
import { nameOf } from './say.ts';
import './widget.css';

interface DisksProps {
  state: State;
  onPress: (disk: number) => void;
  /** Called when a block is clicked. Keyboard users have the slider below instead. */
  onRead: (block: number) => void;
}

/** The first stripes, with one column per disk under a button that fails it. */
export function Disks({ state, onPress, onRead }: DisksProps) {
  const disks = Array.from({ length: diskCount(state.level) }, (_, index) => index + 1);
  const isDead = (disk: number) => state.dead.includes(disk);
  return (
    <div>
      <table class="raid">
        <caption class="visually-hidden">The first stripes, a column for each disk</caption>
        <thead>
          <tr>
            {disks.map((disk) => (
              <th key={disk} scope="col">
                <button type="button" aria-pressed={isDead(disk)} onClick={() => onPress(disk)}>
                  <span class="visually-hidden">Kill </span>
                  <span>disk {disk}</span>
                  <small>{isDead(disk) ? 'dead' : 'works'}</small>
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {stripesOf(state.level).map((stripe, index) => (
            <Row key={index} stripe={stripe} state={state} onRead={onRead} />
          ))}
        </tbody>
      </table>
      <p class="figure-key">
        <span class="needs-script">Press a disk to kill it, a block to read it. </span>P, Q: parity of the row
        · dashed: on a dead disk, but can be rebuilt · crossed out: lost · bold and filled: read to get the
        chosen block
      </p>
    </div>
  );
}

function Row({ stripe, state, onRead }: { stripe: Stripe; state: State; onRead: (block: number) => void }) {
  return (
    <tr>
      {stripe.map((cell) => (
        <td
          key={cell.disk}
          class={lookOf(cell, stripe, state)}
          onClick={() => cell.kind === 'data' && onRead(cell.block)}
        >
          <span>
            {nameOf(cell)}
            <span class="visually-hidden">{inWords[fateOf(stripe, cell.disk, state)]}</span>
          </span>
        </td>
      ))}
    </tr>
  );
}

const inWords = { there: '', rebuilt: ', can be rebuilt', lost: ', lost' };

function lookOf(cell: Cell, stripe: Stripe, state: State): string {
  const { block, sources } = readingOf(state);
  const isSource = sources.some((source) => source.disk === cell.disk && nameOf(source) === nameOf(cell));
  const isAsked = cell.kind === 'data' && cell.block === block;
  return [
    `is-${cell.kind === 'data' ? 'data' : 'parity'}`,
    `is-${fateOf(stripe, cell.disk, state)}`,
    isSource ? 'is-source' : '',
    isAsked ? 'is-asked' : '',
  ]
    .filter((name) => name !== '')
    .join(' ');
}
