import { hueOf } from '../../../src/figures/timeline/ballot.ts';
import type { NodeNow } from '../../../src/figures/timeline/snapshot.ts';
import { lastOf, seenLog, termAt, type SeenLog } from './seen.ts';
import './logs.css';

/** The number of entries that fit side by side on a phone. */
const SHOWN = 10;

const stateOf = (seen: SeenLog, index: number): 'committed' | 'open' | 'snapshot' | 'none' => {
  if (index <= seen.snapshot) return 'snapshot';
  if (index > lastOf(seen)) return 'none';
  return index <= seen.commit ? 'committed' : 'open';
};

/** The tail of every log, one per row, aligned by index. */
export function Logs({ nodes }: { nodes: readonly NodeNow[] }) {
  const logs = nodes.map(({ id, state }) => ({ id, seen: seenLog(state) }));
  const last = Math.max(SHOWN, ...logs.map(({ seen }) => (seen ? lastOf(seen) : 0)));
  const columns = Array.from({ length: SHOWN }, (_, i) => last - SHOWN + 1 + i);
  return (
    <div class="logs" role="group" aria-label="The end of each log">
      <p class="logs-row" aria-hidden="true">
        <span />
        {columns.map((index) => (
          <span key={index} class="logs-index">
            {index}
          </span>
        ))}
      </p>
      {logs.map(({ id, seen }) => (
        <p key={id} class="logs-row" role="img" aria-label={tell(id, seen)}>
          <span>{id}</span>
          {columns.map((index) => {
            const term = seen && termAt(seen, index);
            return (
              <span
                key={index}
                class={`logs-entry ${hueOf(term)}`}
                data-is={seen ? stateOf(seen, index) : 'none'}
              >
                {term}
              </span>
            );
          })}
        </p>
      ))}
    </div>
  );
}

const tell = (id: string, seen: SeenLog | undefined): string =>
  seen ? `${id}: ${lastOf(seen)} entries, ${seen.commit} committed` : `${id}: nothing to be seen`;
