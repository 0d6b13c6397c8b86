import { useMemo } from 'preact/hooks';
import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { usePlayer } from 'lockstep/figures/parts/player.ts';
import { duration, percent } from 'lockstep/figures/parts/quantity.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useInSight } from 'lockstep/figures/parts/use-in-sight.ts';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, simulatePolicy, policies, queuesAt, type PolicyResult, type Policy } from './model.ts';
import { summariseMoment, summarise } from './summary.ts';
import './widget.css';

const formatPercent = (value: number) => percent(value / 100);
const formatSeconds = (value: number) => duration(value, 2);

interface DisplayProps {
  /** Shows only this policy instead of all four. */
  only?: Policy;
}

/** Four load-balancing policies side by side, with the same arrivals: queue lengths and latencies. */
export function LoadBalancing({ only, ...props }: Start<typeof knobs> & DisplayProps) {
  const widget = useWidget('load-balancing', knobs, props);
  const { state, bind, set } = widget;
  const { load, servers, slow, weak, at } = state;
  const results = useMemo(
    () => (only ? [only] : policies).map((policy) => simulatePolicy(policy, { load, servers, slow, weak })),
    [only, load, servers, slow, weak],
  );
  const now = ((results[0]?.seconds ?? 0) * at) / 100;
  const queues = results.map((result) => queuesAt(result, at));
  const maxQueue = Math.max(10, ...queues.flat());
  const player = usePlayer(() => {
    set({ at: Math.min(100, at + 0.5) });
    return at < 99.5;
  }, 250);
  const host = useInSight<HTMLDivElement>(player.pause);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={bind('load')} label="Load" print={formatPercent} />
        <Knob of={bind('slow')} label="Requests that take 2 s" print={formatPercent} />
        {!only && <Knob of={bind('servers')} label="Servers" />}
        {!only && <Knob of={bind('weak')} label="Servers at half speed" />}
      </Knobs>
      <div class="balancers" ref={host}>
        {results.map((result, index) => (
          <PolicyPanel
            key={result.policy}
            result={result}
            counts={queues[index] ?? []}
            maxQueue={maxQueue}
            weak={weak}
          />
        ))}
      </div>
      <p class="figure-key">
        Each bar is a server. Its height shows the number of requests that are queued or in progress.
      </p>
      <Controls>
        <Knobs>
          <Knob of={bind('at')} label="Time" print={() => `${now.toFixed(1)}\u00a0s`} />
        </Knobs>
        <Button onPress={player.playing.value ? player.pause : player.play} disabled={at >= 100}>
          {player.playing.value ? 'Pause' : 'Play'}
        </Button>
      </Controls>
      <FigureSummary quiet={player.playing.value}>
        {only ? summariseMoment(queues[0] ?? []) : summarise(results)}
      </FigureSummary>
    </WidgetFrame>
  );
}

interface PolicyPanelProps {
  result: PolicyResult;
  counts: readonly number[];
  /** The longest queue in any panel, so that all panels share one scale. */
  maxQueue: number;
  weak: number;
}

function PolicyPanel({ result: { policy, median, p99 }, counts, maxQueue, weak }: PolicyPanelProps) {
  return (
    <div role="group" aria-label={policy}>
      <p class="balancer-name">{policy}</p>
      <div class="balancer-servers" role="img" aria-label={`Requests at each server: ${counts.join(', ')}`}>
        {counts.map((count, server) => (
          <span key={server} class={server < weak ? 'is-weak' : undefined}>
            <i
              class={count > 1 ? 'is-waiting' : undefined}
              style={{ height: count > 0 ? `max(4px, ${(count / maxQueue) * 100}%)` : 0 }}
            />
          </span>
        ))}
      </div>
      <dl>
        <dt>longest queue</dt>
        <dd>{Math.max(...counts)}</dd>
        <dt>median latency</dt>
        <dd>{formatSeconds(median)}</dd>
        <dt>p99 latency</dt>
        <dd>{formatSeconds(p99)}</dd>
      </dl>
    </div>
  );
}
