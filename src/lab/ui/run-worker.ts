/** The Worker beside a figure: runs one design at a time, so that the page keeps moving. */
import type { Played } from '../../grading/core/scene.ts';
import type { Design } from '../model/design.ts';
import { findLimit } from '../model/limit.ts';
import { play, lengthOf, type Measured, type Run } from '../model/play-run.ts';
import type { Limit } from '../model/result.ts';

/** Asks for the limit of a design, up to a load. */
export interface Search {
  design: Design;
  highest: number;
}

addEventListener('message', ({ data }: MessageEvent<Run | Search>) => postMessage(answer(data)));

function answer(task: Run | Search): Played<Measured | Limit> {
  try {
    return {
      trace:
        'highest' in task
          ? findLimit(task.design, { highest: task.highest, ...lengthOf(task.design.faults) })
          : play(task),
    };
  } catch (error) {
    return { failure: { kind: 'error', message: error instanceof Error ? error.message : String(error) } };
  }
}
