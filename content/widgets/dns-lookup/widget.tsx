import { Button, Controls } from '../../../src/figures/parts/button.tsx';
import { Exchange, type Message, type Party } from '../../../src/figures/parts/exchange.tsx';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { held, knobs, lookUp, passed, type LookUp, type Sent, type Who } from './model.ts';
import { minutes, ms, seconds, sentence } from './say.ts';

/** A DNS lookup, message by message: which servers are queried, what is cached, and for how long. */
export function DnsLookup(start: Start<typeof knobs>) {
  const widget = useWidget('dns-lookup', knobs, start);
  const { state, bind, set } = widget;
  const look = lookUp(state);
  const last = look.sent.length;
  const done = Math.min(state.at, last);
  const said = sentence(state, look, done);
  const isWrong = done === last && look.told !== look.now;
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob
          of={bind('askMin')}
          label="This buyer comes"
          print={(at) => (at === 0 ? 'first' : `${minutes(at)} later`)}
        />
        <Knob of={bind('ttlS')} label="Time to live" print={seconds} />
        <Knob of={bind('moveMin')} label="The shop moves after" print={minutes} />
        <Knob of={bind('resolverMs')} label="Round trip to resolver" print={ms} />
        <Knob of={bind('serverMs')} label="Round trip to servers" print={ms} />
      </Knobs>
      <Exchange
        parties={partiesOf(look, done)}
        messages={look.sent.map((one) => messageOf(one, look))}
        done={done}
        room={longest}
      />
      <Controls>
        <Button main disabled={done === last} onPress={() => set({ at: done + 1 })}>
          Step
        </Button>
        <Button disabled={done === 0} onPress={() => set({ at: done - 1 })}>
          Back
        </Button>
        <Button disabled={done === last} onPress={() => set({ at: longest })}>
          Skip to the end
        </Button>
      </Controls>
      <Readouts
        values={[
          ['messages so far', done],
          ['time so far', ms(passed(look.sent.slice(0, done), state))],
        ]}
      />
      <Said>{isWrong ? <strong>{said}</strong> : said}</Said>
    </WidgetFrame>
  );
}

/** The number of messages in a lookup with cold caches. */
const longest = 8;
const columns: readonly Who[] = ['browser', 'resolver', 'root', 'tld', 'shop'];
const names: Readonly<Record<Who, string>> = {
  browser: 'browser',
  resolver: 'resolver',
  root: 'root',
  tld: '.example',
  shop: 'shop',
};

function partiesOf(look: LookUp, done: number): Party[] {
  const holding = { ...held(look, done), shop: look.now };
  return columns.map((who) => {
    const holds = who === 'root' || who === 'tld' ? '' : (holding[who] ?? '–');
    return { name: names[who], holds, wrong: holds === 'old' && look.now === 'new' ? 'stale' : undefined };
  });
}

function messageOf(sent: Sent, { now }: LookUp): Message {
  const ends = { from: columns.indexOf(sent.from), to: columns.indexOf(sent.to) };
  if (sent.says === 'question') return { ...ends, label: 'www?' };
  if (sent.says === 'ask') return { ...ends, label: `ask ${names[sent.whom]}` };
  return {
    ...ends,
    label: `${sent.address} address, ${seconds(sent.goodForS)}`,
    wrong: sent.address !== now,
  };
}
