import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { BarTable } from 'lockstep/figures/parts/bar-table.tsx';
import { Button, Controls } from 'lockstep/figures/parts/button.tsx';
import { usePlayer } from 'lockstep/figures/parts/player.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import { formatClock, knobs, stepAt, scheduleSteps, type State } from './model.ts';
import './timer.css';

/** The steps of a design interview, with a timer. Once started, it stays on screen while the reader scrolls. */
export function InterviewTimer(props: Start<typeof knobs>) {
  const widget = useWidget('interview-timer', knobs, props);
  const { state, bind, set } = widget;
  const end = state.minutes * 60;
  const at = Math.min(state.at, end);
  const current = stepAt(state);

  // Uses the system clock, because browsers throttle timers in background tabs while the interview continues.
  const countedUntil = useRef(0);
  const { playing, play, pause } = usePlayer(() => {
    const seconds = Math.floor((Date.now() - countedUntil.current) / 1000);
    countedUntil.current += seconds * 1000;
    const next = Math.min(at + seconds, end);
    if (next !== at) set({ at: next });
    return next < end;
  }, 250);
  const begin = () => {
    countedUntil.current = Date.now();
    play();
  };

  const reset = () => {
    pause();
    widget.reset();
  };
  const controls = (
    <>
      <Button main disabled={!current} onPress={playing.value ? pause : begin}>
        {playing.value ? 'Pause' : at > 0 ? 'Resume' : 'Start the timer'}
      </Button>
      <Button disabled={!current} onPress={() => set({ at: at + (current?.remainingS ?? 0) })}>
        Next step
      </Button>
    </>
  );
  const [clock, isClockVisible] = useVisibility();

  return (
    <>
      <WidgetFrame of={{ ...widget, reset }}>
        <Knobs>
          <Knob of={bind('minutes')} label="Minutes for the design" />
        </Knobs>
        <StepTable minutes={state.minutes} at={at} current={current?.index} />
        <Controls>{controls}</Controls>
        <div ref={clock}>
          <Readouts
            values={[
              ['Elapsed', formatClock(at)],
              ['Left in this step', formatClock(current?.remainingS ?? 0)],
            ]}
          />
        </div>
        <FigureSummary>{summarise(state)}</FigureSummary>
      </WidgetFrame>
      {(playing.value || at > 0) && !isClockVisible && (
        <section class="timer-dock" aria-label="Interview timer">
          <p role="timer">
            <strong>{formatClock(at)}</strong>{' '}
            {current
              ? `${scheduleSteps(state.minutes)[current.index]?.name}: ${formatClock(current.remainingS)} left`
              : 'Time is up'}
          </p>
          <Controls>
            {controls}
            <Button onPress={reset}>Stop</Button>
          </Controls>
        </section>
      )}
    </>
  );
}

/** A ref, and whether its element is in the viewport. */
function useVisibility(): [RefObject<HTMLDivElement>, boolean] {
  const element = useRef<HTMLDivElement>(null);
  const [isVisible, setVisible] = useState(true);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setVisible(entries.at(-1)?.isIntersecting ?? true),
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return [element, isVisible];
}

function StepTable({ minutes, at, current }: { minutes: number; at: number; current: number | undefined }) {
  const steps = scheduleSteps(minutes);
  const longest = Math.max(...steps.map(({ from, to }) => to - from));
  return (
    <BarTable
      caption="The steps of the interview and their minutes"
      heads={['Step', 'Minutes', 'From–to']}
      rows={steps.map(({ name, from, to }, index) => {
        const spent = Math.max(0, Math.min(at / 60, to) - from);
        return {
          name,
          cells: [String(to - from), `${from}–${to}`],
          bars: [
            { share: spent / longest, hue: 'own' },
            { share: (to - from - spent) / longest, hue: 'soft' },
          ],
          strong: index === current,
        };
      })}
    />
  );
}

/** Changes only when the step does, so that screen readers announce it once per step. */
function summarise(state: State): string {
  const current = stepAt(state);
  const step = current && scheduleSteps(state.minutes)[current.index];
  return step
    ? `${step.name}: ${step.to - step.from} minutes, until minute ${step.to}. By then, you should have ${step.goal}.`
    : 'Time is up. Say in one sentence what you would do next, and stop.';
}
