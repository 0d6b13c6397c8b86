import { useEffect, useMemo, useState } from 'preact/hooks';
import { useWidget } from '../../figures/parts/use-widget.ts';
import { knobsOf, loads, type LabState } from './knobs.ts';
import type { OwnKata } from '../model/own-kata.ts';
import type { Measured } from '../model/play.ts';
import type { Stage } from './stage.ts';
import { useOwn, type Own } from './use-own.ts';
import { useRun, type Answered } from './use-run.ts';
import { useUndo, type Undoable } from './use-undo.ts';
import { withFirstFull, type Guess } from './verdict.ts';

/** How long each load is shown on the way up, in ms. */
const paceMs = 200;

export interface Lab extends Answered {
  widget: Undoable<ReturnType<typeof knobsOf>>;
  stage: Stage;
  /** The question that is open: what gives way as the load grows, or in an incident. */
  asks: 'load' | 'incident' | undefined;
  guess: Guess | undefined;
  answer: (guess: Guess) => void;
  climbing: boolean;
  own: Own;
}

export interface LabSetting {
  id: string;
  stages: readonly Stage[];
  start: Partial<LabState>;
  /** What the state to begin with measures. */
  first: Measured;
  katas: readonly OwnKata[];
  /** Whether passed katas do their part from the start. */
  allOwn?: boolean | undefined;
}

/** Everything that happens in a figure of a lesson: its state, the runs, and the question before each answer. */
export function useLab({ id, stages, start, first, katas, allOwn }: LabSetting): Lab {
  const knobs = useMemo(() => knobsOf(stages, katas, allOwn), [stages]);
  const [climbing, setClimbing] = useState(false);
  const stop = (): void => setClimbing(false);
  const widget = useUndo(useWidget(id, knobs, { id, ...start }, stop), stop);
  const { state, set } = widget;
  const stage = stages[state.step - 1] as Stage;
  const { design } = stage;
  const incident = design.incidents[state.incident - 1] && state.incident;

  const [guesses, setGuesses] = useState<Readonly<Record<string, Guess>>>({});
  const question = `${String(state.step)} ${String(incident ?? 0)}`;
  const guess = guesses[question];

  const own = useOwn(katas, design, state.own);
  const answered = useRun(
    {
      design,
      load: state.load,
      prices: state.prices,
      own,
      ...(incident && guess && { incident: incident - 1 }),
    },
    first,
  );
  const { measured, busy, failure } = answered;

  useEffect(() => {
    if (busy || incident) return;
    if (!measured.met || failure) {
      setClimbing(false);
      // Whoever has seen it need not be asked.
      if (!guess) setGuesses((now) => ({ ...now, [question]: 'none' }));
    } else if (climbing) {
      const next = loads.find((load) => load > state.load);
      if (next === undefined) {
        setClimbing(false);
        return;
      }
      const timer = setTimeout(() => {
        set({ load: next });
      }, paceMs);
      return () => {
        clearTimeout(timer);
      };
    }
    return undefined;
  }, [busy, measured, failure, climbing, question]);

  return {
    widget: { ...widget, reset: () => (setGuesses({}), widget.reset()) },
    stage,
    ...answered,
    measured: incident ? measured : withFirstFull(design, measured, stage.gives?.part),
    own,
    asks: guess ? undefined : incident ? 'incident' : 'load',
    guess,
    climbing,
    answer: (given) => {
      setGuesses((now) => ({ ...now, [question]: given }));
      if (incident) return;
      widget.change({}); // the whole climb is undone at once
      setClimbing(true);
    },
  };
}
