import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { Exchange, type Message, type Party } from 'lockstep/figures/parts/exchange.tsx';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  cachedAddresses,
  knobs,
  resolve,
  elapsedMs,
  type Lookup,
  type DnsMessage,
  type Participant,
} from './model.ts';
import { formatMinutes, formatMs, formatSeconds, summarise } from './summary.ts';

/** A DNS lookup, message by message: which servers are queried, what is cached, and for how long. */
export function DnsLookup(props: Start<typeof knobs>) {
  const widget = useWidget('dns-lookup', knobs, props);
  const { state, bind, set } = widget;
  const lookup = resolve(state);
  const last = lookup.messages.length;
  const done = Math.min(state.at, last);
  const summary = summarise(state, lookup, done);
  const isStale = done === last && lookup.received !== lookup.current;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob
          of={bind('askMin')}
          label="This buyer arrives"
          print={(at) => (at === 0 ? 'first' : `${formatMinutes(at)} later`)}
        />
        <Knob of={bind('ttlS')} label="Time to live" print={formatSeconds} />
        <Knob of={bind('moveMin')} label="Address changes after" print={formatMinutes} />
        <Knob of={bind('resolverMs')} label="Round trip to resolver" print={formatMs} />
        <Knob of={bind('serverMs')} label="Round trip to servers" print={formatMs} />
      </Knobs>
      <Exchange
        parties={buildParties(lookup, done)}
        messages={lookup.messages.map((message) => toExchangeMessage(message, lookup))}
        done={done}
        room={maxMessages}
      />
      <Controls>
        <Button main disabled={done === last} onPress={() => set({ at: done + 1 })}>
          Step
        </Button>
        <Button disabled={done === 0} onPress={() => set({ at: done - 1 })}>
          Back
        </Button>
        <Button disabled={done === last} onPress={() => set({ at: maxMessages })}>
          Skip to the end
        </Button>
      </Controls>
      <Readouts
        values={[
          ['messages so far', done],
          ['time so far', formatMs(elapsedMs(lookup.messages.slice(0, done), state))],
        ]}
      />
      <FigureSummary>{isStale ? <strong>{summary}</strong> : summary}</FigureSummary>
    </WidgetFrame>
  );
}

/** The number of messages in a lookup with cold caches. */
const maxMessages = 8;
const columns: readonly Participant[] = ['browser', 'resolver', 'root', 'tld', 'shop'];
const names: Readonly<Record<Participant, string>> = {
  browser: 'browser',
  resolver: 'resolver',
  root: 'root',
  tld: '.example',
  shop: 'shop',
};

function buildParties(lookup: Lookup, done: number): Party[] {
  const addresses = { ...cachedAddresses(lookup, done), shop: lookup.current };
  return columns.map((participant) => {
    const holds = participant === 'root' || participant === 'tld' ? '' : (addresses[participant] ?? '–');
    return {
      name: names[participant],
      holds,
      wrong: holds === 'old' && lookup.current === 'new' ? 'stale' : undefined,
    };
  });
}

function toExchangeMessage(message: DnsMessage, { current }: Lookup): Message {
  const ends = { from: columns.indexOf(message.from), to: columns.indexOf(message.to) };
  if (message.kind === 'query') return { ...ends, label: 'www?' };
  if (message.kind === 'referral') return { ...ends, label: `ask ${names[message.referTo]}` };
  return {
    ...ends,
    label: `${message.address} address, ${formatSeconds(message.remainingTtlS)}`,
    wrong: message.address !== current,
  };
}
