import type { ReadonlySignal } from '@preact/signals';
import type { MessageRecord } from './trace.ts';

/** How long a lost message stays visible, in virtual ms. */
const LOST_VISIBLE_MS = 60;

const isVisible = ({ sentAt, arrivesAt, lostAt }: MessageRecord, time: number): boolean =>
  sentAt <= time && time < (lostAt === undefined ? arrivesAt : lostAt + LOST_VISIBLE_MS);

/** A message's position, from 0 at the client to 1 at the server. */
const positionOf = ({ sentAt, arrivesAt, lostAt, isUp }: MessageRecord, time: number): number => {
  const progress = (Math.min(time, lostAt ?? time) - sentAt) / (arrivesAt - sentAt);
  return isUp ? progress : 1 - progress;
};

interface WireProps {
  name: string;
  people: readonly string[];
  flights: readonly MessageRecord[];
  time: ReadonlySignal<number>;
  isOnline: boolean;
}

/** One client's connection to the server, with the messages on it. */
export function Wire({ name, people, flights, time, isOnline }: WireProps) {
  const now = time.value;
  const visible = flights.filter((message) => isVisible(message, now));
  return (
    <div class={isOnline ? 'ot-wire' : 'ot-wire is-cut'}>
      <ul aria-label={`Between ${name} and the server`}>
        {visible.map((message) => (
          <li
            key={`${message.sentAt} ${message.isUp} ${message.label}`}
            class={message.lostAt === undefined ? '' : 'is-lost'}
            data-way={message.isUp ? 'up' : 'down'}
            data-author={message.author}
            style={{ '--way': positionOf(message, now).toFixed(3) }}
          >
            <span class="visually-hidden">{message.isUp ? 'to the server: ' : `to ${name}: `}</span>
            {message.lostAt !== undefined && <b>✕ lost </b>}
            {message.author !== undefined && !message.isUp && <i>{people[message.author]} </i>}
            {message.label}
          </li>
        ))}
      </ul>
    </div>
  );
}
