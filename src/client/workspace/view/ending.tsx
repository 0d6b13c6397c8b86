import { useEffect, useState } from 'preact/hooks';
import type { NextSteps } from '../page-data.ts';
import type { Workspace } from '../state/workspace.ts';
import { dialogs, openDialog } from './dialogs/dialogs.tsx';

/** Below a verdict that passes every stage: what was built, how else it can be done, and where to go on. */
export function CompletionPanel({ workspace: { solution, nextUnsolved, next } }: { workspace: Workspace }) {
  const [kata, setKata] = useState<NextSteps['katas'][number]>();
  useEffect(() => void nextUnsolved().then(setKata), []);
  const { lesson } = next;
  return (
    <section class="ending" aria-label="What next">
      {solution.built && <p class="ending-built">{solution.built}</p>}
      <p class="ending-ways">
        <button type="button" class="button button-main" onClick={() => openDialog(dialogs.solution)}>
          Compare with our solution
        </button>
        {lesson && (
          <span>
            Read next: <a href={lesson.href}>{lesson.title}</a>
          </span>
        )}
        {kata && (
          <span>
            Solve next: <a href={kata.href}>{kata.title}</a>
          </span>
        )}
      </p>
    </section>
  );
}
