import { InlineCode } from '../../ui/inline-code.tsx';
import { Button } from '../../../figures/parts/button.tsx';
import { Readouts } from '../../../figures/parts/readouts.tsx';
import type { Design } from '../../../lab/model/design.ts';
import { formatMs, formatRate, formatShare } from '../results/labels.ts';
import { explainVerdict, formatDollars, verdict } from '../results/verdict.ts';
import type { ShownRun } from './editor-props.ts';

interface RunSummaryProps {
  run: ShownRun;
  design: Design;
  /** Why the design cannot run yet. */
  unfinished: string | undefined;
}

/** The verdict of a run and its main metrics. */
export function RunSummary({ run, design, unfinished }: RunSummaryProps) {
  const problem = unfinished ?? run.failure;
  const measured = problem === undefined ? run.measured : undefined;
  const met = measured?.met ? run.met : undefined;
  const { formatCost = formatDollars, costLabel = 'monthly cost' } = run;
  return (
    <div class="de-summary">
      {run.title !== undefined && (
        <p class="de-run-title">
          <span>{run.title}</span>
          {run.alternative && (
            <Button label={`Show: ${run.alternative.label}`} onPress={run.alternative.run}>
              {run.alternative.label}
            </Button>
          )}
          {run.onExplain && measured?.met === false && <Button onPress={run.onExplain}>Explain</Button>}
        </p>
      )}
      <p class="de-verdict" aria-live={run.busy ? 'off' : 'polite'}>
        {measured ? (
          <>
            <strong class={measured.met && !met?.isFailure ? 'is-met' : 'is-missed'}>
              {met?.verdict ?? verdict(design, measured)}
            </strong>{' '}
            <InlineCode
              text={explainVerdict(
                { ...measured, violations: measured.violations.slice(0, 1) },
                run.busy ? 0 : (run.load ?? 0),
              )}
            />
            {met?.next && ` ${met.next}`}
            {measured.missed.length > 1 && ` Analysis lists ${String(measured.missed.length - 1)} more.`}
          </>
        ) : problem === undefined ? (
          'Simulating…'
        ) : (
          <strong class="is-missed">
            <InlineCode text={problem} />
          </strong>
        )}
      </p>
      {!measured && run.progress !== undefined && <progress aria-label="Simulation" value={run.progress} />}
      {measured && measured.moments.length > 0 && (
        <Readouts
          values={[
            ['goodput', formatRate(measured.goodput)],
            ['p99', measured.latencyMs.max > 0 ? formatMs(measured.latencyMs.p99) : '–'],
            ['error rate', formatShare(measured.errors)],
            [costLabel, formatCost(measured.cost)],
          ]}
        />
      )}
    </div>
  );
}
