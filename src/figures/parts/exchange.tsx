import './exchange.css';

/** A participant. `holds` is the value that it currently stores. */
export interface Party {
  name: string;
  holds?: string | undefined;
  /** A short description of what is wrong with that value. */
  wrong?: string | undefined;
}

/** A message between two parties, given by index. A local action has `from` equal to `to`. */
export interface Message {
  from: number;
  to: number;
  label: string;
  wrong?: boolean;
}

interface ExchangeProps {
  parties: readonly Party[];
  messages: readonly Message[];
  /** The number of messages sent so far. Later ones are visible only when JavaScript is disabled. */
  done: number;
  /** Reserves space for this many messages, so that the content below does not shift. */
  room?: number;
}

/** A sequence diagram: a column for each party with its stored value, and the messages below. */
export function Exchange({ parties, messages, done, room = 0 }: ExchangeProps) {
  return (
    <div class="exchange" style={{ '--parties': parties.length, '--room': room }}>
      <ul class={`exchange-parties${parties.length > 4 ? ' is-many' : ''}`} aria-label="Stored state">
        {parties.map(({ name, holds, wrong }) => (
          <li key={name} class={wrong ? 'is-wrong' : undefined}>
            <span>{name}</span>
            {holds !== undefined && (
              <>
                <strong>{holds}</strong>
                <small>{wrong ?? ''}</small>
              </>
            )}
          </li>
        ))}
      </ul>
      <ol class="exchange-messages" aria-label="Messages and events">
        {messages.map((message, index) => (
          <MessageRow
            key={index}
            message={message}
            parties={parties}
            is={index < done - 1 ? 'past' : index === done - 1 ? 'last' : 'later'}
          />
        ))}
      </ol>
    </div>
  );
}

interface MessageRowProps {
  message: Message;
  parties: readonly Party[];
  is: 'past' | 'last' | 'later';
}

function MessageRow({ message: { from, to, label, wrong }, parties, is }: MessageRowProps) {
  const first = Math.min(from, to);
  const last = Math.max(from, to);
  const span = last - first + 1;
  const direction = from === to ? 'self' : from < to ? 'right' : 'left';
  const towards = from === to ? '' : ` to ${parties[to]?.name ?? ''}`;
  return (
    <li class={`is-${is}${wrong ? ' is-wrong' : ''}`}>
      <span class="visually-hidden">{`${parties[from]?.name ?? ''}${towards}: `}</span>
      <span
        class={`exchange-arrow is-${direction}`}
        style={{ gridColumn: `${first + 1} / span ${span}`, '--half': `${50 / span}%` }}
      >
        <span>{label}</span>
      </span>
    </li>
  );
}
