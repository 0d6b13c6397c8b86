import type { ReadonlySignal } from '@preact/signals';
import { Slider } from '../../../src/figures/parts/fields.tsx';
import { TextBox } from '../../../src/figures/parts/text-box.tsx';
import type { Choices } from './choices.ts';
import type { Desk, Flight } from './trace.ts';
import { Wire } from './wire.tsx';

/** The maximum one-way delay, in ms. */
const MOST = 400;

interface SeatProps {
  who: number;
  people: readonly string[];
  desk: Desk;
  /** A short label for what is wrong with the text. */
  alarm: string | undefined;
  flights: readonly Flight[];
  time: ReadonlySignal<number>;
  isAhead: boolean;
  act: Choices['act'];
}

/** One user's connection, text box, pending edits and network controls. */
export function Seat({ who, people, desk, alarm, flights, time, isAhead, act }: SeatProps) {
  const name = people[who] ?? '';
  return (
    <div class="ot-seat" role="group" data-author={who} aria-label={name}>
      <Wire name={name} people={people} flights={flights} time={time} isOnline={desk.isOnline} />
      <div class={alarm !== undefined ? 'ot-desk is-wrong' : 'ot-desk'}>
        <p class="ot-head">
          <strong>{name}</strong>
          {alarm !== undefined && <em>✕ {alarm}</em>}
          <span>revision {desk.revision}</span>
        </p>
        <TextBox
          label={`${name}’s text`}
          class="ot-text"
          text={desk.text}
          isAhead={isAhead}
          onEdit={(edit) => act({ does: 'edit', who, ...edit })}
        />
        <UnderWay desk={desk} />
        <div class="ot-connection needs-script">
          <Slider
            label="Delay, ms"
            min={10}
            max={MOST}
            value={desk.delay}
            onChange={(ms) => act({ does: 'delay', who, ms })}
          />
          <label class="figure-field">
            <input
              type="checkbox"
              role="switch"
              checked={!desk.isOnline}
              onChange={({ currentTarget }) =>
                act({ does: 'connect', who, isOnline: !currentTarget.checked })
              }
            />
            <span>Offline</span>
          </label>
        </div>
      </div>
    </div>
  );
}

function UnderWay({ desk: { inFlight, waiting } }: { desk: Desk }) {
  return (
    <dl class="ot-under-way">
      <div>
        <dt>In flight</dt>
        <dd>{inFlight ?? '–'}</dd>
      </div>
      <div>
        <dt>Waiting</dt>
        <dd>{waiting === 0 ? '–' : waiting === 1 ? '1 edit' : `${waiting} edits`}</dd>
      </div>
    </dl>
  );
}
