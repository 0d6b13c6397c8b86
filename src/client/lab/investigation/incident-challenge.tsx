import { useState } from 'preact/hooks';
import { InlineCode } from '../../ui/inline-code.tsx';
import { Button } from '../../../figures/parts/button.tsx';
import { refuteDiagnosis, type Diagnosis } from '../../../lab/challenge/investigation.ts';
import type { Simulate } from '../../../lab/challenge/judge.ts';
import type { Incident } from '../../../lab/challenge/schema.ts';
import type { Measurement } from '../../../lab/engine/measure.ts';
import type { Design } from '../../../lab/model/design.ts';
import { ChallengeEditor, type ChallengeEditorProps } from '../challenge/challenge-editor.tsx';
import type { InvestigationProps } from '../challenge/page-data.ts';
import { createSimulator } from '../challenge/simulate-in-workers.ts';
import { titleOf } from '../results/labels.ts';
import { loadWorker } from '../runner/worker-runner.ts';
import { Dashboard } from './dashboard.tsx';
import { Choices, InvestigationPage, Outcome } from './investigation-page.tsx';

/** An incident: the learner names its cause, and then repairs the design in the editor. */
export function IncidentChallenge(props: ChallengeEditorProps) {
  return <ChallengeEditor {...props} Investigation={IncidentPage} />;
}

async function loadSimulator(): Promise<Simulate<Measurement>> {
  await loadWorker();
  const withKatas = createSimulator();
  return withKatas(undefined);
}

function IncidentPage(props: InvestigationProps) {
  return (
    <InvestigationPage {...props} loadSimulator={loadSimulator}>
      {({ scenario: { incident }, design, result }) => (
        <>
          <Dashboard challenge={props.page.challenge} design={design} result={result} />
          {incident && <DiagnosisForm {...props} incident={incident} design={design} />}
        </>
      )}
    </InvestigationPage>
  );
}

interface DiagnosisFormProps extends InvestigationProps {
  incident: Incident;
  design: Design;
}

function DiagnosisForm({ incident, design, onAnswer, onRepair }: DiagnosisFormProps) {
  const [diagnosis, setDiagnosis] = useState<Partial<Diagnosis>>({});
  const [isChecked, setChecked] = useState(false);
  const refutation = refuteDiagnosis(incident, diagnosis);
  const isRight = refutation === undefined;
  const choose = (change: Partial<Diagnosis>): void => {
    setDiagnosis({ ...diagnosis, ...change });
    setChecked(false);
  };
  const check = (event: Event): void => {
    event.preventDefault();
    setChecked(true);
    if (isRight) onAnswer?.(diagnosis);
  };
  // An author tends to write the right cause first.
  const causes = Object.entries(incident.causes).sort(([, a], [, b]) => a.text.localeCompare(b.text, 'en'));

  return (
    <form class="investigation-diagnosis" onSubmit={check}>
      <h2>Your diagnosis</h2>
      <Choices
        name="component"
        legend="1. Where did the trouble start: whose behaviour changed first?"
        options={Object.keys(design.parts).map((id) => [id, titleOf(design, id)])}
        chosen={diagnosis.component}
        onChoose={(component) => choose({ component })}
      />
      <Choices
        name="cause"
        legend="2. What is the mechanism?"
        options={causes.map(([id, { text }]) => [id, text])}
        chosen={diagnosis.cause}
        onChoose={(cause) => choose({ cause })}
      />
      {isChecked ? (
        <Outcome title={isRight ? 'That is the cause' : 'That does not fit the evidence'} isRight={isRight}>
          <p>
            <InlineCode text={refutation ?? incident.causes[incident.cause]?.evidence ?? ''} />
          </p>
          {isRight && (
            <Button main onPress={onRepair}>
              Now repair it
            </Button>
          )}
        </Outcome>
      ) : (
        <div class="investigation-submit">
          <button type="submit" class="button button-main">
            Check the diagnosis
          </button>
        </div>
      )}
    </form>
  );
}
