import { useEffect, useMemo, useState } from 'preact/hooks';
import { useWidget } from '../../figures/parts/use-widget.ts';
import { figureKnobs, loadStops, type LabState } from './knobs.ts';
import type { LabKata } from '../model/lab-kata.ts';
import type { Measurement } from '../engine/figure-api.ts';
import type { PreparedStep } from './prepare-steps.ts';
import { useLearnerKatas, type LearnerKatas } from './use-learner-katas.ts';
import { useRun, type MeasurementState } from './runner/use-run.ts';
import { useUndo, type Undoable } from './use-undo.ts';
import { withKnownBottleneck, type Guess } from './results/verdict.ts';

/** How long each load is shown during a ramp. */
const rampStepMs = 200;

export interface Lab extends MeasurementState {
  widget: Undoable<ReturnType<typeof figureKnobs>>;
  currentStep: PreparedStep;
  /** The selected incident, counted from 1, or 0 if this step does not have it. */
  incident: number;
  /** Whether the run includes that incident, whose victim is no bottleneck. */
  hasIncident: boolean;
  /** What the reader is asked to predict: the bottleneck or the limit under growing load, or an incident's outcome. */
  question: 'bottleneck' | 'limit' | 'outcome' | undefined;
  guess: Guess | undefined;
  answer: (guess: Guess) => void;
  /** Both count from 1 and set the step's own load: that of an earlier ramp may be above its limit. */
  selectStep: (step: number) => void;
  selectIncident: (incident: number) => void;
  ramping: boolean;
  own: LearnerKatas;
}

export interface LabProps {
  id: string;
  stages: readonly PreparedStep[];
  start: Partial<LabState>;
  /** The measurement of the initial state, computed at build time. */
  first: Measurement;
  /** By step: whether the diagram already shows the bottleneck, so that asking for it would teach nothing. */
  evident?: readonly boolean[];
  katas: readonly LabKata[];
  /** Whether the code of passed katas runs by default. */
  allOwn?: boolean | undefined;
}

/** The state of a lesson's figure: its settings, its runs, and the question that precedes each result. */
export function useLab({ id, stages, start, first, evident, katas, allOwn }: LabProps): Lab {
  const knobs = useMemo(() => figureKnobs(stages, katas, allOwn), [stages]);
  const [ramping, setRamping] = useState(false);
  const stop = (): void => setRamping(false);
  const widget = useUndo(useWidget(id, knobs, { id, ...start }, stop), stop);
  const { state, set } = widget;
  const currentStep = stages[state.step - 1] as PreparedStep;
  const { design } = currentStep;
  const incident = design.incidents[state.incident - 1] ? state.incident : 0;

  const [guesses, setGuesses] = useState<Readonly<Record<string, Guess>>>({});
  const guessKey = `${String(state.step)} ${String(incident)}`;
  const guess = guesses[guessKey];

  const own = useLearnerKatas(katas, design, state.own);
  const runState = useRun(
    {
      design,
      load: state.load,
      prices: state.prices,
      own,
      ...(incident && guess && { incident: incident - 1 }),
    },
    first,
  );
  const { measured, busy, failure } = runState;

  useEffect(() => {
    if (busy || incident) return;
    if (!measured.met || failure) {
      stop();
      // A reader who has already seen the failure is not asked to predict it.
      if (!guess) setGuesses((previous) => ({ ...previous, [guessKey]: 'none' }));
    } else if (ramping) {
      const next = loadStops.find((load) => load > state.load);
      if (next === undefined) return stop();
      const timer = setTimeout(() => set({ load: next }), rampStepMs);
      return () => clearTimeout(timer);
    }
    return undefined;
  }, [busy, measured, failure, ramping, guessKey]);

  const loadQuestion = currentStep.gives && !evident?.[state.step - 1] ? 'bottleneck' : 'limit';
  return {
    widget: {
      ...widget,
      reset: () => {
        setGuesses({});
        widget.reset();
      },
    },
    currentStep,
    incident,
    hasIncident: incident > 0 && guess !== undefined,
    ...runState,
    measured: incident ? measured : withKnownBottleneck(design, measured, currentStep.gives?.part),
    own,
    question: guess ? undefined : incident ? 'outcome' : loadQuestion,
    guess,
    ramping,
    answer: (given) => {
      setGuesses((previous) => ({ ...previous, [guessKey]: given }));
      if (incident) return;
      widget.change({}); // makes the whole ramp one undo step
      setRamping(true);
    },
    selectStep: (step) => {
      const next = stages[step - 1] as PreparedStep;
      // An incident that both steps have stays selected, so that the reader can compare them.
      const title = design.incidents[state.incident - 1]?.title;
      const same = next.design.incidents.findIndex((other) => other.title === title);
      widget.change({ step, load: next.load, incident: same + 1 });
    },
    selectIncident: (chosen) => widget.change({ incident: chosen, load: currentStep.load }),
  };
}
