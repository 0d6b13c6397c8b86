/** What runs in the sandbox: the whole engine, beside the learner's code (`build/lab-scene.ts`). */
import type { LearnerCode } from '../model/learner-code.ts';
import { play, type Measured, type RunConfig } from '../model/play-run.ts';

/** Fewer than in the house's own engine: the sandbox stops what takes two seconds, and it is not to blame the learner for ours. */
const requests = 10_000;

/** Loads a kata once. What that throws is kept until the kata is needed, where the engine expects it. */
function deferErrors<T>(load: () => T): () => T {
  try {
    const exported = load();
    return () => exported;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

/** Runs a design in which the learner's katas do their part; `parts` loads each. What throws is a fault of the design. */
export function playOwn(run: RunConfig, parts: Readonly<Record<string, () => LearnerCode>>): Measured {
  const own: LearnerCode = {};
  for (const { slug, gives } of run.own ?? []) {
    const load = deferErrors(() => parts[slug]?.() as Required<LearnerCode>);
    if (gives.includes('memory')) own.memory = (options) => load().memory(options);
    if (gives.includes('ring')) own.ring = () => load().ring();
    if (gives.includes('limiter')) own.limiter = (options) => load().limiter(options);
    if (gives.includes('queue')) own.queue = (options) => load().queue(options);
  }
  return play({ requests, ...run }, Object.fromEntries(Object.keys(run.design.parts).map((id) => [id, own])));
}
