import { useMemo } from 'preact/hooks';
import { Button } from '../../../../figures/parts/button.tsx';
import type { Challenge } from '../../../../lab/challenge/schema.ts';
import type { Decision } from '../../../../lab/interview/attempt.ts';
import { passingRunOf } from '../../../../lab/interview/decisions.ts';
import { isSound } from '../../../../lab/interview/whiteboard.ts';
import { InlineCode } from '../../../ui/inline-code.tsx';
import { parseDesign } from '../../challenge/challenge-sheet.ts';
import { DesignPicture } from '../design-picture.tsx';
import type { Board } from './board.ts';

/** The screen after a passed question: the sketch beside the working design, and the trade-off of each approach. */
export function Comparison({ board }: { board: Board }) {
  const { page, heading, question, decision } = board;
  const others = question.approaches.filter(({ id }) => id !== passingRunOf(decision)?.approach);
  return (
    <section class="whiteboard-comparison">
      <h2 id="interview-step" tabIndex={-1}>
        {heading}
      </h2>
      <SketchAndDesign challenge={page.challenge} decision={decision} />
      <h3>The other approaches</h3>
      <ul aria-label="The other approaches">
        {others.map((approach) => (
          <li key={approach.id}>
            <p class="soft">
              “<InlineCode text={approach.say} />”
            </p>
            {isSound(approach) ? (
              <strong class="is-passed">It works too.</strong>
            ) : (
              <strong class="is-failed">It fails.</strong>
            )}{' '}
            <InlineCode text={approach.tradeOff} />
          </li>
        ))}
      </ul>
      <p class="interview-footer">
        <Button main onPress={board.goOn}>
          {board.isLast ? 'End and see the report' : 'Next question'}
        </Button>
      </p>
    </section>
  );
}

export function SketchAndDesign({ challenge, decision }: { challenge: Challenge; decision: Decision }) {
  const passed = passingRunOf(decision);
  return (
    <div class="whiteboard-pair">
      <div role="group" aria-label="Your sketch">
        <h3>Your sketch</h3>
        <p class="report-notes">{decision.notes.trim() || 'You took no notes.'}</p>
        <StoredDesign challenge={challenge} file={decision.sketch ?? ''} />
      </div>
      {passed && (
        <div role="group" aria-label="The working design">
          <h3>The working design</h3>
          <div>
            <p class="soft">
              “<InlineCode text={passed.say} />”
            </p>
            <strong>
              {passed.isSound ? 'Trade-off.' : 'It passed with your sizes, but fails with the interviewer’s.'}
            </strong>{' '}
            <InlineCode text={passed.tradeOff} />
          </div>
          <StoredDesign challenge={challenge} file={JSON.stringify({ parts: passed.parts })} />
        </div>
      )}
    </div>
  );
}

export function StoredDesign({ challenge, file }: { challenge: Challenge; file: string }) {
  const sheet = useMemo(() => parseDesign(challenge, file), [file]);
  if (typeof sheet === 'string') return <p>The design can no longer be drawn. {sheet}</p>;
  return (
    <div>
      <DesignPicture challenge={challenge} sheet={sheet} />
      {Object.entries(sheet.notes ?? {}).map(([id, text]) => (
        <p key={id} class="report-notes">
          Note: {text}
        </p>
      ))}
    </div>
  );
}
