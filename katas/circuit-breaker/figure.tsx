import { useState } from 'preact/hooks';
import type { Source } from 'lockstep/figures/live/source.ts';
import { useScene } from 'lockstep/figures/live/use-scene.ts';
import { Waiting } from 'lockstep/figures/live/waiting.tsx';
import { Controls } from 'lockstep/figures/parts/button.tsx';
import { Select } from 'lockstep/figures/parts/fields.tsx';
import { Lanes, type Lane, type Moment } from 'lockstep/figures/parts/lanes.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { durationMs, outage, type Input, type Trace } from './figure/trace.ts';

export const caption =
  'A dot is a successful call, a ring is a failed or rejected one, and a cross is a mistake. How many calls reach the service while it is down?';

const breaker = 'The breaker opens for 500 ms when 2 of 4 calls fail.';
const scenarios = [
  { id: 'retries', title: 'Retries (stage 1)', about: 'The backoff limit grows from 200 to 800 ms.' },
  { id: 'outage', title: 'An outage (stage 2)', about: breaker },
  {
    id: 'late',
    title: 'A late success (stage 3)',
    about: `${breaker} The first call finishes during a probe.`,
  },
  { id: 'lost', title: 'A lost probe (stage 3)', about: `${breaker} The first probe never reports.` },
];

/** The calls to a service over time, around an outage. */
export function Figure({ source }: { source: Source<Input, Trace> }) {
  const [scenario, setScenario] = useState<Input['scenario']>('retries');
  const scene = useScene(source, { scenario });
  const about = scenarios.find(({ id }) => id === scenario)?.about ?? '';
  return (
    <div class="figure-body">
      <Controls>
        <Select
          label="Scenario"
          options={scenarios}
          value={scenario}
          onChange={(id) => setScenario(id as Input['scenario'])}
        />
      </Controls>
      {scene.trace ? <Calls trace={scene.trace} about={about} /> : <Waiting scene={scene} />}
    </div>
  );
}

function momentOf({ at, result, wrong }: Trace['calls'][number]): Moment {
  if (wrong) return { at, hue: 'other', look: 'cross' };
  return result === 'success'
    ? { at, hue: 'own' }
    : { at, hue: result === 'failure' ? 'ink' : 'soft', look: 'ring' };
}

function Calls({ trace: { lanes, calls, broken }, about }: { trace: Trace; about: string }) {
  const callLanes = lanes.map((name): Lane => {
    const own = calls.filter(({ lane, at }) => lane === name && at <= durationMs);
    return {
      name,
      spans: own.map(({ at, end = at }) => ({ from: at, to: end, hue: 'ink', look: 'dashed' })),
      moments: own.map(momentOf),
    };
  });
  const count = (result: string) => calls.filter((call) => call.result === result).length;
  const counts = `Calls: ${count('success')} successful, ${count('failure')} during the outage, ${count('rejected')} rejected.`;
  const wrong = calls.find((call) => call.wrong)?.wrong;
  return (
    <>
      <Lanes
        time={{ name: 'time (ms)', min: 0, max: durationMs }}
        lanes={[{ name: 'outage', spans: [{ ...outage, hue: 'soft' }] }, ...callLanes]}
        height={1.7}
        says={`The service is down from ${outage.from} to ${outage.to} ms. ${counts}`}
      />
      <FigureSummary>
        {about} {counts}
        {wrong && <strong> First mistake: {wrong}.</strong>}
        {broken !== undefined && <strong> The run stopped: {broken}.</strong>}
      </FigureSummary>
    </>
  );
}
