import type { ComponentChildren } from 'preact';
import { counted, exact } from '../../../figures/parts/quantity.ts';
import { describeActivity } from '../../model/analysis/blame.ts';
import type { Design } from '../../model/design.ts';
import type { DataResult, WriteStory, TimelineEntry } from '../../model/findings.ts';
import type { SimulationResult } from '../../model/result.ts';
import { formatMs, formatShare, summaryRows } from './labels.ts';
import { MetricsTable, ColumnHeads, type MetricRow } from './metrics-table.tsx';
import './run-views.css';

interface RunMetricsProps {
  design: Design;
  result: SimulationResult;
  /** Shown first. */
  children?: ComponentChildren;
}

/** All the metrics of a run, as tables. */
export function RunMetrics({ design, result, children }: RunMetricsProps) {
  const { data, stability } = result;
  const { worstWindow, recovered, recoveryMs } = stability;
  const stabilityRows: MetricRow[] = [
    ['worst window', `${formatMs(worstWindow.atMs)} to ${formatMs(worstWindow.atMs + worstWindow.forMs)}`],
    ['its error rate', formatShare(worstWindow.errors)],
    ['its p99 latency', formatMs(worstWindow.p99Ms)],
    ['recovery time', recoveryMs > 0 && (recovered ? formatMs(recoveryMs) : 'did not recover')],
  ];
  return (
    <div class="de-form run-analysis">
      {children}
      <Operations {...result} />
      <MetricsTable caption="Requests" rows={summaryRows(design, result)} />
      {data.acknowledged + data.stale > 0 && <MetricsTable caption="Data" rows={dataRows(data)} />}
      <MetricsTable caption="Stability" rows={stabilityRows} />
    </div>
  );
}

interface FindingsProps {
  design: Design;
  result: SimulationResult;
  /** The element for a title. A figure uses `strong`, to stay out of its page's outline. */
  heading: 'h3' | 'strong';
}

/** The writes that went wrong, where failed and slow requests spent their time, and the events of a run. */
export function Findings(props: FindingsProps) {
  const { result, heading } = props;
  const story = (problem: WriteStory['problem']) => {
    const found = result.explanation.stories.find((each) => each.problem === problem);
    return found && <Steps {...found} heading={heading} title={storyTitles[problem]} />;
  };
  return (
    <>
      {story('lost')}
      {story('duplicate')}
      <TimeSpent {...props} group="failed" />
      <TimeSpent {...props} group="slow" />
      {story('stale')}
      <Steps heading={heading} title="Events" steps={result.happenings} />
    </>
  );
}

const storyTitles: Record<WriteStory['problem'], string> = {
  lost: 'A lost write, step by step',
  stale: 'A stale read, step by step',
  duplicate: 'A duplicate write, step by step',
};

interface StepsProps extends Pick<FindingsProps, 'heading'> {
  title: string;
  operation?: string;
  steps: readonly TimelineEntry[];
}

function Steps({ heading: Title, title, operation, steps }: StepsProps) {
  if (steps.length === 0) return null;
  return (
    <section>
      <Title>
        {title}
        {operation !== undefined && ` (${operation})`}
      </Title>
      <ol class="run-steps" aria-label={title}>
        {steps.map(({ atMs, text }, index) => (
          <li key={index}>
            {/* The steps of one write can be a millisecond apart. */}
            <span>{(atMs / 1_000).toFixed(3)} s</span> {text}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Smaller shares of the time are not listed. */
const minShare = 0.01;

function TimeSpent({ heading: Title, design, result, group }: FindingsProps & { group: 'failed' | 'slow' }) {
  const breakdown = result.explanation[group];
  const spans = breakdown.spans.filter(({ share }) => share >= minShare);
  if (breakdown.requests === 0 || spans.length === 0) return null;
  return (
    <section>
      <Title>Where {group} requests spent their time</Title>
      <p>
        {counted(breakdown.requests, 'request')}, with a mean duration of {formatMs(breakdown.meanMs)}.
      </p>
      <ul class="run-spans">
        {spans.map(({ part, activity, ms, share }) => (
          <li key={`${part} ${activity}`}>
            <span>{describeActivity(design, part, activity)}</span> <span>{formatMs(ms)}</span>
            <i style={{ width: `${String(100 * share)}%` }} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Operations({ operations, handlers }: Pick<SimulationResult, 'operations' | 'handlers'>) {
  const rows = Object.entries(operations);
  if (rows.length === 0) return null;
  return (
    <table class="lab-details">
      <caption>Operations</caption>
      <ColumnHeads titles={['name', 'p99', 'errors', ...(handlers ? [] : ['degraded', 'lost', 'stale'])]} />
      <tbody>
        {rows.map(([name, { good, latencyMs, errors, degraded, data }]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{good > 0 ? formatMs(latencyMs.p99) : '–'}</td>
            <td>{formatShare(errors)}</td>
            {!handlers &&
              [formatShare(degraded), exact(data.lost), exact(data.stale)].map((text, index) => (
                <td key={index}>{text}</td>
              ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const dataRows = (data: DataResult): MetricRow[] => [
  ['acknowledged writes', exact(data.acknowledged)],
  ['stored', exact(data.stored)],
  ['still in flight', data.pending > 0 && exact(data.pending)],
  ['dead letters', data.deadLetters > 0 && exact(data.deadLetters)],
  ['lost', exact(data.lost)],
  ['applied more than once', exact(data.duplicates)],
  ['stale reads', `${exact(data.stale)} of ${exact(data.reads)}`],
  ['p99 staleness', data.stale > 0 && formatMs(data.staleMs.p99)],
  ['read-your-writes violations', data.ownReads > 0 && `${exact(data.ownStale)} of ${exact(data.ownReads)}`],
];
