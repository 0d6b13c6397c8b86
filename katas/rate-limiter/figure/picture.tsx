import { countFrom, second } from './rule.ts';
import { length } from './streams.ts';

export interface Row {
  name: string;
  allowed: readonly boolean[];
  /** The index of the first wrong decision. */
  wrong?: number | undefined;
}

interface Props {
  times: readonly number[];
  rows: readonly Row[];
  /** The start of the frame, in ms. */
  from: number;
  /** The maximum number of requests allowed in any second. */
  most: number;
}

const percent = (ms: number): string => `${(100 * ms) / length}%`;

/**
 * Three seconds of requests, with a row per limiter: a bar for an allowed request, a short tick for a
 * rejected one, and a one-second frame across all rows. Hidden from screen readers, which get the counts as
 * text.
 */
export function Picture({ times, rows, from, most }: Props) {
  return (
    <div class="rate-picture" aria-hidden="true">
      {rows.map(({ name, allowed, wrong }) => {
        const count = countFrom(from, times, allowed);
        return (
          <div key={name} class="rate-row">
            <p>
              <span>{name}</span>
              <b class={count > most ? 'is-over' : undefined}>
                {count} in the frame{count > most && ', too many'}
              </b>
            </p>
            <div class="rate-track">
              {allowed.map((isAllowed, place) => (
                <i
                  key={place}
                  class={`${isAllowed ? 'is-allowed' : 'is-refused'}${place === wrong ? ' is-wrong' : ''}`}
                  style={{ left: percent(times[place] as number) }}
                />
              ))}
              <span class="rate-frame" style={{ left: percent(from), width: percent(second) }} />
            </div>
          </div>
        );
      })}
      <p class="rate-axis">
        {[0, 1, 2, 3].map((at) => (
          <span key={at}>{at} s</span>
        ))}
      </p>
    </div>
  );
}
