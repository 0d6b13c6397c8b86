import { useId } from 'preact/hooks';
import { hasBody, methods, type Draft } from '../../requests/draft.ts';
import type { RequestConsole } from '../../requests/request-console.ts';
import { Words } from '../words.tsx';

/** Where a request is written. Enter in the path, or Control and Enter anywhere, sends it. */
export function RequestForm({ requests }: { requests: RequestConsole }) {
  const draft = requests.draft.value;
  const change = (part: Partial<Draft>) => (requests.draft.value = { ...requests.draft.peek(), ...part });
  const press = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    requests.send();
  };
  return (
    <form
      class="request-form"
      aria-label="Request"
      data-own-keys
      onKeyDown={press}
      onSubmit={(event) => {
        event.preventDefault();
        requests.send();
      }}
    >
      <Prepared requests={requests} />
      <div class="request-line">
        <Method method={draft.method} onChange={(method) => change({ method })} />
        <input
          class="field"
          aria-label="Path"
          value={draft.target}
          spellcheck={false}
          autocomplete="off"
          autocapitalize="off"
          onInput={(event) => change({ target: event.currentTarget.value })}
        />
        <button type="submit" class="button button-main">
          Send
        </button>
      </div>
      <Text label="Headers" text={draft.headers} onChange={(headers) => change({ headers })} />
      {hasBody(draft.method) && <Text label="Body" text={draft.body} onChange={(body) => change({ body })} />}
      {requests.problem.value && (
        <p class="trouble" role="alert">
          <Words text={requests.problem.value} />
        </p>
      )}
    </form>
  );
}

function Prepared({ requests }: { requests: RequestConsole }) {
  return (
    <p class="prepared">
      <span class="soft">Start from</span>
      {requests.prepared.map((request) => (
        <button key={request.title} type="button" class="link" onClick={() => requests.edit(request)}>
          {request.title}
        </button>
      ))}
    </p>
  );
}

function Method({ method, onChange }: { method: string; onChange: (method: string) => void }) {
  const known = methods.some((one) => one === method) ? methods : [...methods, method];
  return (
    <select
      class="field"
      aria-label="Method"
      value={method}
      onChange={(event) => onChange(event.currentTarget.value)}
    >
      {known.map((one) => (
        <option key={one}>{one}</option>
      ))}
    </select>
  );
}

const rowsOf = (text: string): number => Math.min(12, text.split('\n').length);

function Text({ label, text, onChange }: { label: string; text: string; onChange: (text: string) => void }) {
  const id = useId();
  return (
    <>
      <label class="failure-label" for={id}>
        {label}
      </label>
      <textarea
        id={id}
        class="field"
        rows={rowsOf(text)}
        value={text}
        spellcheck={false}
        autocomplete="off"
        autocapitalize="off"
        onInput={(event) => onChange(event.currentTarget.value)}
      />
    </>
  );
}
