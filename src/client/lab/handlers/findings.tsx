import { InlineCode } from '../../ui/inline-code.tsx';
import { Button } from '../../../figures/parts/button.tsx';
import { rounded } from '../../../figures/parts/quantity.ts';
import type { Measurement } from '../../../lab/engine/measure.ts';
import type { CallCost, HandlerStory } from '../../../lab/model/handler-findings.ts';
import { describeSearch } from '../../../lab/model/analysis/search-summary.ts';
import { formatMs, formatShare } from '../results/labels.ts';
import { MetricsTable } from '../results/metrics-table.tsx';

/** A sentence with its code as code, and a button for the line that it is about. The page handles the click. */
export function message(text: string, line?: number) {
  return (
    <>
      <InlineCode text={text} />
      {line !== undefined && <> {lineLink(line, 'Go to line')}</>}
    </>
  );
}

const lineLink = (line: number, label: string) => (
  <button type="button" class="line-link" data-line={line}>
    {label} {line}
  </button>
);

/** The call behind a missed objective, and the title of each story, with a button that opens it. */
export function stories({ handlers }: Measurement, onOpen: (story: HandlerStory) => void) {
  return (
    <>
      {handlers?.advice && <p class="story-advice">{message(handlers.advice.text, handlers.advice.line)}</p>}
      {handlers?.stories.map((story) => (
        <div key={story.title} class="story-link">
          <p>{message(story.title, story.line)}</p>
          {story.steps.length > 0 && <Button onPress={() => onOpen(story)}>Show the story</Button>}
        </div>
      ))}
    </>
  );
}

const callRow = ({ handler, line, call, perRun, ms, share, reasons }: CallCost) =>
  [
    [
      message(`\`${call}\` in ${handler}`),
      line !== undefined && <> ({lineLink(line, 'line')})</>,
      reasons.map((text) => <p key={text}>It {message(text)}.</p>),
    ],
    `${rounded(perRun)} × ${formatMs(ms)}\n${formatShare(share)}`,
  ] as const;

/** The stories, what the handlers printed, and what each call costs. */
export function analysis(result: Measurement, onOpen: (story: HandlerStory) => void) {
  const { calls = [], log = [], search } = result.handlers ?? {};
  const caption = 'Calls: number and time in one run of the handler, and share of the callee’s work';
  return (
    <section class="handler-analysis">
      {search && <p>{describeSearch(search)}</p>}
      {stories(result, onOpen)}
      {calls.length > 0 && <MetricsTable caption={caption} rows={calls.map(callRow)} />}
      {log.length > 0 && [<h3 key="title">Console</h3>, <pre key="log">{log.join('\n')}</pre>]}
    </section>
  );
}
