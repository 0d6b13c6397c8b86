import { duration, percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, effectiveTtl, countStale, expiryTimes, resolvers, type State } from './change-model.ts';
import { PropagationPlot } from './propagation-plot.tsx';
import './widget.css';

const formatSeconds = (value: number) => duration(value, 3);
const formatMinutes = (value: number) => formatSeconds(value * 60);

/** DNS propagation: how long a hundred resolvers keep returning the old address after a change. */
export function DnsChange(props: Start<typeof knobs>) {
  const widget = useWidget('dns-change', knobs, props);
  const { state, bind } = widget;
  const expiries = expiryTimes(state);
  const summary = summarise(state, expiries);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('ttlS')} label="Normal TTL" print={formatSeconds} />
        <Knob
          of={bind('aheadMin')}
          label="TTL lowered in advance"
          print={(ahead) => (ahead === 0 ? 'no' : `${formatMinutes(ahead)} before`)}
        />
        <Knob of={bind('lowS')} label="Lowered to" print={formatSeconds} />
        <Knob
          of={bind('stubborn')}
          label="Resolvers ignoring the TTL"
          print={(share) => percent(share / 100)}
        />
        <Knob of={bind('afterMin')} label="Time since the change" print={formatMinutes} />
      </Knobs>
      <ResolverGrid expiries={expiries} afterS={state.afterMin * 60} />
      <PropagationPlot state={state} expiries={expiries} description={summary} />
      <Readouts
        values={[
          ['resolvers with the old address', percent(countStale(expiries, state.afterMin * 60) / resolvers)],
          ['queries per resolver per hour', queriesPerHour(state)],
        ]}
      />
      <FigureSummary>{summary}</FigureSummary>
    </WidgetFrame>
  );
}

/** Queries per hour from one resolver to the authoritative server, before and after the TTL is lowered. */
function queriesPerHour(state: State): string {
  const [usual, low] = [state.ttlS, effectiveTtl(state)].map((ttl) => rounded(3600 / ttl));
  return usual === low ? `${usual}` : `${usual} → ${low}`;
}

/** One mark per resolver: a ring has the old address, a disc the new one. */
function ResolverGrid({ expiries, afterS }: { expiries: readonly number[]; afterS: number }) {
  const old = countStale(expiries, afterS);
  return (
    <div>
      <p
        class="dns-resolvers"
        role="img"
        aria-label={`${old} of ${resolvers} resolvers have the old address`}
      >
        {expiries.map((end, index) => (
          <i key={index} class={end > afterS ? 'is-old' : undefined} />
        ))}
      </p>
      <p class="figure-key">Each mark is a resolver. Ring: has the old address · disc: has the new one.</p>
    </div>
  );
}

function summarise(state: State, expiries: readonly number[]): string {
  const { ttlS, aheadMin, stubborn, afterMin } = state;
  const old = countStale(expiries, afterMin * 60);
  const when = afterMin === 0 ? 'At the change' : `${formatMinutes(afterMin)} after the change`;
  const compliantS = Math.max(ttlS - aheadMin * 60, effectiveTtl(state));
  const opening = `${when}, ${old} of ${resolvers} resolvers return the old address. Those that honour the TTL do so for up to ${formatSeconds(compliantS)}`;
  const rest =
    stubborn === 0 ? '.' : `; the ${percent(stubborn / 100)} that ignore it do so for up to a day.`;
  if (ttlS <= state.lowS) return `${opening}${rest}`;
  const isEarly = aheadMin * 60 >= ttlS - effectiveTtl(state) && aheadMin > 0;
  return isEarly
    ? `${opening}${rest} The TTL was lowered early enough for the records cached with the old TTL to expire in time.`
    : `${opening}${rest} To reduce the delay from ${formatSeconds(compliantS)} to ${formatSeconds(state.lowS)}, lower the TTL at least ${formatSeconds(ttlS)} before the change.`;
}
