/** What the lab's simulator tells the sandbox's recorder, `src/grading/steps/handler-recorder.ts`. */

/** One run of a handler, with what a repeat of the simulation must reproduce before its steps are shown. */
export interface AttemptRef {
  number: number;
  handler: string;
  /** The calls that it had made, and whether it and all of them had ended. */
  callCount: number;
  isComplete: boolean;
  digest: number;
}

/** Where the stepper opens: at the call with this index, or else at the end. */
export interface StepTarget {
  attempt: AttemptRef;
  call?: number | undefined;
  /** Set if the handler was stopped in a loop that never waits. */
  isEndless?: boolean;
}
