import { duration, percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { Readouts, Said } from '../../../src/figures/parts/readouts.tsx';
import { useWidget, type Start } from '../../../src/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from '../../../src/figures/parts/widget.tsx';
import { knobs, lastLife, oldAt, oldUntil, resolvers, type State } from './change-model.ts';
import { Course } from './course.tsx';
import './widget.css';

const seconds = (value: number) => duration(value, 3);
const minutes = (value: number) => seconds(value * 60);

/** DNS propagation: how long a hundred resolvers keep returning the old address after a change. */
export function DnsChange(start: Start<typeof knobs>) {
  const widget = useWidget('dns-change', knobs, start);
  const { state, bind } = widget;
  const until = oldUntil(state);
  const said = sentence(state, until);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('ttlS')} label="Usual time to live" print={seconds} />
        <Knob
          of={bind('aheadMin')}
          label="Lowered beforehand"
          print={(ahead) => (ahead === 0 ? 'no' : `${minutes(ahead)} before`)}
        />
        <Knob of={bind('lowS')} label="Lowered to" print={seconds} />
        <Knob
          of={bind('stubborn')}
          label="Resolvers that ignore it"
          print={(share) => percent(share / 100)}
        />
        <Knob of={bind('afterMin')} label="Time since the change" print={minutes} />
      </Knobs>
      <Those until={until} afterS={state.afterMin * 60} />
      <Course state={state} until={until} says={said} />
      <Readouts
        values={[
          ['resolvers with the old address', percent(oldAt(until, state.afterMin * 60) / resolvers)],
          ['queries per hour from each', questions(state)],
        ]}
      />
      <Said>{said}</Said>
    </WidgetFrame>
  );
}

/** Queries per hour from one resolver to the authoritative server, before and after the TTL is lowered. */
function questions(state: State): string {
  const [usual, low] = [state.ttlS, lastLife(state)].map((life) => rounded(3600 / life));
  return usual === low ? `${usual}` : `${usual} → ${low}`;
}

/** One mark per resolver: a ring has the old address, a disc the new one. */
function Those({ until, afterS }: { until: readonly number[]; afterS: number }) {
  const old = oldAt(until, afterS);
  return (
    <div>
      <p
        class="dns-resolvers"
        role="img"
        aria-label={`${old} of ${resolvers} resolvers have the old address`}
      >
        {until.map((end, index) => (
          <i key={index} class={end > afterS ? 'is-old' : undefined} />
        ))}
      </p>
      <p class="figure-key">Each mark is a resolver. Ring: has the old address · disc: has the new one.</p>
    </div>
  );
}

function sentence(state: State, until: readonly number[]): string {
  const { ttlS, aheadMin, stubborn, afterMin } = state;
  const old = oldAt(until, afterMin * 60);
  const when = afterMin === 0 ? 'At the change' : `${minutes(afterMin)} after the change`;
  const obedient = Math.max(ttlS - aheadMin * 60, lastLife(state));
  const most = `${when}, ${old} of ${resolvers} resolvers send people to the old address. Those that respect the time to live do so for up to ${seconds(obedient)}`;
  const rest = stubborn === 0 ? '.' : `; the ${percent(stubborn / 100)} that ignore it, for up to a day.`;
  if (ttlS <= state.lowS) return `${most}${rest}`;
  const isEarly = aheadMin * 60 >= ttlS - lastLife(state) && aheadMin > 0;
  return isEarly
    ? `${most}${rest} The time to live was lowered early enough for all long-lived copies to expire in time.`
    : `${most}${rest} To get from ${seconds(obedient)} to ${seconds(state.lowS)}, lower the time to live at least ${seconds(ttlS)} before the change.`;
}
