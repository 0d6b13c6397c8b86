import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Source } from '../../src/figures/live/source.ts';
import { useScene } from '../../src/figures/live/use-scene.ts';
import { Waiting } from '../../src/figures/live/waiting.tsx';
import { Button, Controls } from '../../src/figures/parts/button.tsx';
import { Slider } from '../../src/figures/parts/fields.tsx';
import { usePlayer } from '../../src/figures/parts/player.ts';
import { Said } from '../../src/figures/parts/readouts.tsx';
import { BirthdayTable } from './figure/birthday-table.tsx';
import { LinksTable } from './figure/links-table.tsx';
import { Cast, Messages } from './figure/messages.tsx';
import { mostMoves, openChoices, type Start } from './figure/model.ts';
import { directionOf, faultsAfter, summaryOf } from './figure/say.ts';
import type { Input, Instance, Move, Trace } from './figure/trace.ts';
import { momentOf, messagesIn, type Moment } from './figure/view.ts';
import './figure/figure.css';

export type { Start };

export const caption =
  'Every request, every call of the store and every answer. Let two visitors come at once, or two links draw one code, and see whether anything is lost.';

/** The path of requests through two instances of the app and their store. `first` is a precomputed initial trace. */
export function Figure({ source, first, ...start }: Start & { source: Source<Input, Trace>; first?: Trace }) {
  const choices = useMemo(() => openChoices(start), []);
  const [moves, letters] = [choices.moves.value, choices.letters.value];
  const scene = useScene(source, { moves, letters }, first);
  const total = messagesIn(scene.trace);
  const position = Math.min(choices.position.value, total);
  const end = useRef(total);
  end.current = total;
  const step = (): boolean => {
    if (choices.position.value < end.current) choices.showUpTo(choices.position.value + 1);
    return choices.position.value < end.current;
  };
  const player = usePlayer(step, 600);
  const show = (next: number) => (player.pause(), choices.showUpTo(next));
  const isNew = useRef(false);
  const act = (move: Move): void => {
    player.pause();
    isNew.current = !matchMedia('(prefers-reduced-motion: reduce)').matches;
    choices.add(move, isNew.current ? total : Infinity);
  };
  // Start playback once the trace for a new move has arrived.
  useEffect(() => {
    if (!isNew.current || position >= total) return;
    isNew.current = false;
    player.play();
  }, [total]);
  const moment = scene.trace && momentOf(scene.trace, position);
  return (
    <div class="figure-body">
      <Moves
        act={act}
        link={choices.link.value}
        links={moment?.links.length ?? 0}
        left={mostMoves - moves.length}
      />
      {moment ? (
        <Picture moment={moment} broken={scene.trace?.broken} quiet={player.playing.value} />
      ) : (
        <Waiting scene={scene} />
      )}
      <Controls>
        <Button disabled={position === 0} onPress={() => show(position - 1)}>
          Back
        </Button>
        <Button main disabled={position >= total} onPress={() => show(position + 1)}>
          Step
        </Button>
        <Button disabled={position >= total} onPress={player.playing.value ? player.pause : player.play}>
          {player.playing.value ? 'Pause' : 'Play'}
        </Button>
        <Button disabled={moves.length === 0} onPress={() => (player.pause(), choices.restart())}>
          Start over
        </Button>
        <Slider label="Message" min={0} max={total} value={position} onChange={show} />
      </Controls>
      <div class="url-tables">
        <LinksTable links={moment?.links ?? []} picked={choices.link.value} onPick={choices.pick} />
        <div>
          <Controls>
            <Slider label="Letters left to chance" min={1} max={3} value={letters} onChange={choices.spell} />
          </Controls>
          <BirthdayTable letters={letters} />
        </div>
      </div>
    </div>
  );
}

function Moves({
  act,
  link,
  links,
  left,
}: {
  act: (move: Move) => void;
  link: number;
  links: number;
  left: number;
}) {
  const none = links === 0 || left <= 0;
  const at = (instance: Instance) => (
    <Button disabled={none} onPress={() => act({ do: 'visit', at: instance, link })}>
      Visit at {instance.toUpperCase()}
    </Button>
  );
  return (
    <>
      <Controls>
        <Button disabled={left <= 0} onPress={() => act({ do: 'shorten' })}>
          Shorten
        </Button>
        {at('a')}
        {at('b')}
        <Button disabled={none} onPress={() => act({ do: 'both-visit', link })}>
          Both at once
        </Button>
        <Button disabled={none} onPress={() => act({ do: 'change', link })}>
          Change
        </Button>
        <Button disabled={none} onPress={() => act({ do: 'delete', link })}>
          Delete
        </Button>
        <Button disabled={left <= 0} onPress={() => act({ do: 'wait' })}>
          Wait 5 s
        </Button>
      </Controls>
      <Controls>
        <Button disabled={left <= 0} onPress={() => act({ do: 'both-shorten' })}>
          Two draw the same code
        </Button>
        <Button disabled={left <= 0} onPress={() => act({ do: 'both-alias' })}>
          Two ask for one alias
        </Button>
        <Button disabled={left <= 0} onPress={() => act({ do: 'until-taken' })}>
          Shorten until a code is taken
        </Button>
      </Controls>
    </>
  );
}

/** The messages of the current step, and a summary of its outcome. */
function Picture({ moment, broken, quiet }: { moment: Moment; broken: string | undefined; quiet: boolean }) {
  const { act, shown, isOver } = moment;
  const last = act?.messages[shown - 1];
  const isWrong = act && isOver && faultsAfter(act).length > 0;
  return (
    <>
      <div class="url-picture">
        <Cast />
        {act && <Messages act={act} shown={shown} />}
      </div>
      <Said quiet={quiet}>
        {!act && 'No link has been made. Shorten a url to begin with.'}
        {act && !isOver && last && `${directionOf(last)}${last.text}`}
        {act && isOver && (isWrong ? <strong>{summaryOf(act)}</strong> : summaryOf(act))}
        {broken !== undefined && <strong> The app threw: {broken}</strong>}
      </Said>
    </>
  );
}
