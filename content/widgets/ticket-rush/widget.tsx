import { Crowd } from 'lockstep/figures/parts/crowd.tsx';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { knobs, sampleSize, servedOfSample, shops } from './model.ts';

/** Two shops with the same features and different capacities, under a load that the reader raises. */
export function TicketRush(props: Start<typeof knobs>) {
  const widget = useWidget('ticket-rush', knobs, props);
  const { rate } = widget.state;
  const overloaded = shops.find(({ capacity }) => capacity < rate);
  return (
    <WidgetFrame of={widget}>
      <Knobs>
        <Knob of={widget.bind('rate')} label="Seat maps per second" />
      </Knobs>
      {shops.map(({ name, capacity }) => {
        const served = servedOfSample(rate, capacity);
        return (
          <Crowd
            key={name}
            groups={[
              { name: `Of ${sampleSize} requests, ${name} serves`, count: served, hue: 'own' },
              { name: `${name} fails`, count: sampleSize - served, hue: 'other', look: 'cross' },
            ]}
          />
        );
      })}
      <FigureSummary>
        {overloaded
          ? `${overloaded.name} can handle only ${overloaded.capacity} seat maps per second. At best, it now serves ${servedOfSample(rate, overloaded.capacity)} of every ${sampleSize}.`
          : `Both shops serve ${sampleSize} of every ${sampleSize} requests. At this load, they look the same.`}
      </FigureSummary>
    </WidgetFrame>
  );
}
