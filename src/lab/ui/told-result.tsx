import type { ComponentChildren } from 'preact';
import { Readouts, Said } from '../../figures/parts/readouts.tsx';
import type { Design } from '../model/design.ts';
import type { Measured } from '../model/play.ts';
import { Details } from './details.tsx';
import { ms, objectiveOf, perSecond, share, totalsOf } from './labels.ts';
import { price, reasons, reply, verdict, type Guess } from './verdict.ts';

interface ToldProps {
  design: Design;
  measured: Measured;
  /** The load that was asked for. */
  load: number;
  guess?: Guess | undefined;
  failure: string | undefined;
  /** Whether a newer answer is on its way. */
  busy: boolean;
  /** While it changes by itself, it is not spoken. */
  quiet: boolean;
  /** In words, once the reader may know it. */
  limit?: string | undefined;
  /** More that can be unfolded. */
  children: ComponentChildren;
}

/** What was measured: whether the objective holds, and the numbers behind it. */
export function Told({ design, measured, load, guess, failure, busy, quiet, limit, children }: ToldProps) {
  const { goodput, latencyMs, errors, cost, met } = measured;
  return (
    <div class={busy ? 'lab-told is-busy' : 'lab-told'}>
      <Said quiet={quiet || busy}>
        {failure !== undefined ? (
          <strong class="lab-missed">{failure}</strong>
        ) : (
          <>
            {reply(design, measured, guess)}
            <strong class={met ? 'lab-met' : 'lab-missed'}>{verdict(design, measured)}</strong>{' '}
            {reasons(design, measured, busy ? measured.load : load)}
          </>
        )}
      </Said>
      {failure === undefined && (
        <Readouts
          values={[
            ['answered in time', perSecond(goodput)],
            ['p99', latencyMs.max > 0 ? ms(latencyMs.p99) : '–'],
            ['failed', share(errors)],
            ['a month', price(cost)],
          ]}
        />
      )}
      <p class="figure-key">Objective: {objectiveOf(design.objective)}.</p>
      {limit && <p class="lab-limit">{limit}</p>}
      <div class="lab-more">
        {failure === undefined && (
          <details>
            <summary>All numbers</summary>
            <Details caption="Requests" rows={totalsOf(design, measured)} />
          </details>
        )}
        {children}
      </div>
    </div>
  );
}
