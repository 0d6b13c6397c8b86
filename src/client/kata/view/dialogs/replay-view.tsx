import { signal } from '@preact/signals';
import type { Failure } from '../../../../domain/report.ts';
import { useLazy } from '../../../../browser/loading/use-lazy.ts';
import { InlineCode } from '../../../ui/inline-code.tsx';
import type { KataStepsRequest } from '../../state/step-recorder.ts';

/** The failure to replay. It is kept here, so that the replay stays open while the results change. */
export const replayedFailure = signal<(Failure & { steps: KataStepsRequest | undefined }) | undefined>();

/** The replay of a failed simulation. Its code is loaded only when it is needed. */
export function ReplayView({ onStepInto }: { onStepInto: (request: KataStepsRequest) => void }) {
  const { loaded, error } = useLazy(
    'The replay',
    () => import('../../../../figures/timeline/trace-figure.tsx'),
  );
  const { message = '', trace = '', steps } = replayedFailure.value ?? {};
  return (
    <>
      <p class="replayed-failure">
        <InlineCode text={message} />
      </p>
      {error && <p class="soft">{error}</p>}
      {loaded && (
        <loaded.TraceOfJson json={trace} onStepInto={steps && ((event) => onStepInto({ ...steps, event }))} />
      )}
    </>
  );
}
