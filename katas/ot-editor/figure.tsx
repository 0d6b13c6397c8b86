import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { Source } from '../../src/figures/live/source.ts';
import { useScene } from '../../src/figures/live/use-scene.ts';
import { Waiting } from '../../src/figures/live/waiting.tsx';
import { Button, Controls } from '../../src/figures/parts/button.tsx';
import { Select } from '../../src/figures/parts/fields.tsx';
import { wantsLessMotion } from '../../src/figures/parts/player.ts';
import { Said } from '../../src/figures/parts/readouts.tsx';
import { Scrubber } from '../../src/figures/parts/scrubber.tsx';
import { openChoices, type Choices, type Deed, type Start } from './figure/choices.ts';
import { Seat } from './figure/desk.tsx';
import { Diagram } from './figure/diagram.tsx';
import type { Input } from './figure/input.ts';
import { momentAt, SLOWER, usePlay, type Play } from './figure/play.ts';
import { situations } from './figure/situations.ts';
import type { Flaw, Moment, Trace } from './figure/trace.ts';
import './figure/figure.css';

export type { Start };

export const caption =
  'Type into any of the texts, at once or one after the other: your code carries the edits to the others. Time passes ten times slower than in life.';

/** Users editing one text, the server between them, and every message in flight. */
export function Figure({ source, ...start }: Start & { source: Source<Input, Trace> }) {
  const choices = useMemo(() => openChoices(start), []);
  const { input, situation } = choices;
  const scene = useScene(source, input.value);
  const play = usePlay(scene.trace, choices);
  return (
    <div class="figure-body">
      <Controls>
        <Select
          label="Situation"
          options={situations}
          value={situation.value}
          onChange={(id) => (play.pause(), choices.choose(id))}
        />
      </Controls>
      {scene.trace?.moments[0] ? (
        <Played trace={scene.trace} choices={choices} play={play} isAhead={scene.busy} />
      ) : (
        <Nothing scene={scene} />
      )}
    </div>
  );
}

/** Shown while loading, or if the code throws before the first event. */
function Nothing({ scene }: { scene: ReturnType<typeof useScene<Input, Trace>> }) {
  const { broken } = scene.trace ?? {};
  if (broken === undefined) return <Waiting scene={scene} />;
  return <Said>{`Before anybody could write, the code threw ${broken}`}</Said>;
}

interface PlayedProps {
  trace: Trace;
  choices: Choices;
  play: Play;
  isAhead: boolean;
}

function Played({ trace, choices, play, isAhead }: PlayedProps) {
  const { time, input } = choices;
  const place = useMemo(() => computed(() => momentAt(trace, time.value)), [trace]).value;
  const moment = trace.moments[place] as Moment;
  const last = trace.moments.length - 1;
  const flaw = trace.flaw && trace.flaw.place <= place ? trace.flaw : undefined;
  const { people } = input.value;
  // At the end of the run, a new edit starts playback. A reader who paused earlier may want to add several actions.
  const act = (deed: Deed) => {
    choices.act(deed);
    if (place === last && !wantsLessMotion()) play.play();
  };
  const goTo = (at: number) => {
    play.pause();
    choices.goTo(at);
  };
  return (
    <>
      <div class="ot-room">
        <div class="ot-stage" data-people={people.length}>
          <p class={flaw && flaw.who === undefined ? 'ot-server is-wrong' : 'ot-server'}>
            <strong>Server</strong>
            {flaw && flaw.who === undefined && <em>✕ {flaw.label}</em>}
            <span>revision {moment.server.revision}</span>
            <output class="ot-text">{moment.server.text}</output>
          </p>
          {moment.desks.map((desk, who) => (
            <Seat
              key={`${choices.situation.value} ${who}`}
              who={who}
              people={people}
              desk={desk}
              alarm={alarmOf(moment, who, flaw)}
              flights={trace.flights.filter((flight) => flight.who === who)}
              time={time}
              isAhead={isAhead}
              act={act}
            />
          ))}
        </div>
      </div>
      <Told
        moment={moment}
        flaw={flaw}
        broken={place === last ? trace.broken : undefined}
        isQuiet={play.isPlaying}
      />
      <Diagram trace={trace} people={people} time={time} onPick={goTo} />
      <Scrubber
        label="Event"
        last={last}
        position={place}
        words={`${moment.at} ms: ${moment.words}`}
        onMove={(to) => goTo(trace.moments[to]?.at ?? 0)}
      />
      <Buttons play={play} isOver={place === last} choices={choices} />
    </>
  );
}

/** A short label for what is wrong with a user's text. */
const alarmOf = ({ isDiverged, desks, server }: Moment, who: number, flaw?: Flaw): string | undefined => {
  if (flaw?.who === who) return flaw.label;
  return isDiverged && desks[who]?.text !== server.text ? 'not the server’s text' : undefined;
};

interface ToldProps {
  moment: Moment;
  flaw: Flaw | undefined;
  broken: string | undefined;
  isQuiet: boolean;
}

function Told({ moment, flaw, broken, isQuiet }: ToldProps) {
  return (
    <Said quiet={isQuiet}>
      {`${moment.at} ms: ${moment.words}`}
      {moment.wrong !== undefined && <strong class="ot-alarm">{` ✕ ${moment.wrong}`}</strong>}
      {flaw && <strong class="ot-alarm">{` ✕ ${flaw.words}`}</strong>}
      {moment.isDiverged && !flaw && (
        <strong class="ot-alarm">
          {' '}
          ✕ Nothing is on its way any more, and the texts differ. They will not become the same.
        </strong>
      )}
      {broken !== undefined && <strong class="ot-alarm">{` ✕ ${broken}`}</strong>}
    </Said>
  );
}

function Buttons({ play, isOver, choices }: { play: Play; isOver: boolean; choices: Choices }) {
  return (
    <Controls>
      <Button main disabled={isOver && !play.isPlaying} onPress={play.isPlaying ? play.pause : play.play}>
        {play.isPlaying ? 'Pause' : 'Play'}
      </Button>
      <Button disabled={isOver} onPress={() => (play.pause(), play.step())}>
        Step
      </Button>
      <Button onPress={() => (play.pause(), choices.choose(choices.situation.value))}>Start over</Button>
      <span class="ot-speed">{SLOWER} times slower than life</span>
    </Controls>
  );
}
