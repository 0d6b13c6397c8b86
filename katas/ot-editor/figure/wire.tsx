import type { ReadonlySignal } from '@preact/signals';
import type { Flight } from './trace.ts';

/** How long a lost message stays visible, in virtual ms. */
const LOST_FOR = 60;

const isSeen = ({ sentAt, arrivesAt, lostAt }: Flight, time: number): boolean =>
  sentAt <= time && time < (lostAt === undefined ? arrivesAt : lostAt + LOST_FOR);

/** A message's position, from 0 at the client to 1 at the server. */
const placeOf = ({ sentAt, arrivesAt, lostAt, isUp }: Flight, time: number): number => {
  const way = (Math.min(time, lostAt ?? time) - sentAt) / (arrivesAt - sentAt);
  return isUp ? way : 1 - way;
};

interface WireProps {
  name: string;
  people: readonly string[];
  flights: readonly Flight[];
  time: ReadonlySignal<number>;
  isOnline: boolean;
}

/** One client's connection to the server, with the messages on it. */
export function Wire({ name, people, flights, time, isOnline }: WireProps) {
  const now = time.value;
  const seen = flights.filter((flight) => isSeen(flight, now));
  return (
    <div class={isOnline ? 'ot-wire' : 'ot-wire is-cut'}>
      <ul aria-label={`Between ${name} and the server`}>
        {seen.map((flight) => (
          <li
            key={`${flight.sentAt} ${flight.isUp} ${flight.label}`}
            class={flight.lostAt === undefined ? '' : 'is-lost'}
            data-way={flight.isUp ? 'up' : 'down'}
            data-author={flight.author}
            style={{ '--way': placeOf(flight, now).toFixed(3) }}
          >
            <span class="visually-hidden">{flight.isUp ? 'to the server: ' : `to ${name}: `}</span>
            {flight.lostAt !== undefined && <b>✕ lost </b>}
            {flight.author !== undefined && !flight.isUp && <i>{people[flight.author]} </i>}
            {flight.label}
          </li>
        ))}
      </ul>
    </div>
  );
}
