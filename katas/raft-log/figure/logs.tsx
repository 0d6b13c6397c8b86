import { hueOf } from 'lockstep/figures/timeline/ballot.ts';
import type { NodeSnapshot } from 'lockstep/figures/timeline/snapshot.ts';
import { lastIndexOf, parseLogState, termAt, type LogState } from './log-state.ts';
import './logs.css';

/** The number of entries that fit side by side on a phone. */
const VISIBLE_ENTRIES = 10;

const entryStatus = (logState: LogState, index: number): 'committed' | 'open' | 'snapshot' | 'none' => {
  if (index <= logState.snapshot) return 'snapshot';
  if (index > lastIndexOf(logState)) return 'none';
  return index <= logState.commit ? 'committed' : 'open';
};

/** The tail of every log, one per row, aligned by index. */
export function Logs({ nodes }: { nodes: readonly NodeSnapshot[] }) {
  const logs = nodes.map(({ id, state }) => ({ id, logState: parseLogState(state) }));
  const last = Math.max(
    VISIBLE_ENTRIES,
    ...logs.map(({ logState }) => (logState ? lastIndexOf(logState) : 0)),
  );
  const columns = Array.from({ length: VISIBLE_ENTRIES }, (_, i) => last - VISIBLE_ENTRIES + 1 + i);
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
      {logs.map(({ id, logState }) => (
        <p key={id} class="logs-row" role="img" aria-label={describeLog(id, logState)}>
          <span>{id}</span>
          {columns.map((index) => {
            const term = logState && termAt(logState, index);
            return (
              <span
                key={index}
                class={`logs-entry ${hueOf(term)}`}
                data-is={logState ? entryStatus(logState, index) : 'none'}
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

const describeLog = (id: string, logState: LogState | undefined): string =>
  logState
    ? `${id}: ${lastIndexOf(logState)} entries, ${logState.commit} committed`
    : `${id}: no log available`;
