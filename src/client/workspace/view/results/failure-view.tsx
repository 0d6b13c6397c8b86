import type { Failure, SourceLocation } from '../../../../domain/report.ts';
import { useLazy } from '../../../loading/use-lazy.ts';
import { failureText } from '../../verdict/format.ts';
import { diffLines, type DiffLine } from '../../verdict/diff.ts';
import { CopyButton } from '../copy-button.tsx';
import { InlineCode } from '../inline-code.tsx';

interface FailureProps {
  failure: Failure;
  onReveal: (location: SourceLocation) => void;
}

/** A failure: the calls made, the expected and received values, why it matters, and its location. */
export function FailureView({ failure, onReveal }: FailureProps) {
  const { message, story, expected, received, why, location, trace } = failure;
  return (
    <div class="failure">
      <p class="failure-message">
        <InlineCode text={message} />
      </p>
      {trace !== undefined && <TraceView json={trace} />}
      {story && story.length > 0 && <Story steps={story} folded={trace !== undefined} />}
      {expected !== undefined && received !== undefined && (
        <DiffView expected={expected} received={received} />
      )}
      {expected !== undefined && received === undefined && <Value label="Expected" text={expected} />}
      {expected === undefined && received !== undefined && <Value label="Received" text={received} />}
      {why && (
        <p class="failure-why">
          <InlineCode text={why} />
        </p>
      )}
      <p class="failure-ways">
        {location && (
          <button type="button" class="link" onClick={() => onReveal(location)}>
            {location.method === undefined ? 'Show' : `Show ${location.method}, the last call:`}{' '}
            {location.file}, line {location.line}
          </button>
        )}
        <CopyButton text={() => failureText(failure)} what="message" />
      </p>
    </div>
  );
}

/** The test's steps. They are collapsed if a timeline shows them too. */
function Story({ steps, folded }: { steps: readonly string[]; folded: boolean }) {
  const list = (
    <ol class="story">
      {steps.map((step, index) => (
        <li key={index}>
          <code>{step}</code>
        </li>
      ))}
    </ol>
  );
  if (folded) {
    return (
      <details>
        <summary class="failure-label">What the test did, in {steps.length} steps</summary>
        {list}
      </details>
    );
  }
  return (
    <>
      <p class="failure-label">What the test did</p>
      {list}
    </>
  );
}

function Value({ label, text }: { label: string; text: string }) {
  return (
    <>
      <p class="failure-label">{label}</p>
      <pre class="value">{text}</pre>
    </>
  );
}

/** The trace of a failed simulation. The timeline's code is loaded only when it is needed. */
function TraceView({ json }: { json: string }) {
  const { loaded, error } = useLazy(
    'The timeline',
    () => import('../../../../figures/timeline/trace-figure.tsx'),
  );
  if (error) return <p class="soft">{error}</p>;
  return loaded ? <loaded.TraceOfJson json={json} /> : null;
}

const names: Record<DiffLine['side'], string> = {
  both: '',
  expected: 'expected',
  received: 'received',
};

/** A line-by-line diff of the expected and received values. */
function DiffView({ expected, received }: { expected: string; received: string }) {
  return (
    <table class="difference">
      <caption class="visually-hidden">Expected and received</caption>
      <tbody>
        {diffLines(expected, received).map(({ side, segments }, index, lines) => (
          <tr key={index} data-side={side}>
            <th scope="row">
              {lines[index - 1]?.side === side ? (
                <span class="visually-hidden">{names[side]}</span>
              ) : (
                names[side]
              )}
            </th>
            <td>
              <code>
                {segments.map(({ text, differs }, piece) =>
                  differs ? <mark key={piece}>{text}</mark> : text,
                )}
              </code>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
