import type { HttpRequest, HttpResponse } from '../../../../domain/http.ts';
import type { Location } from '../../../../domain/report.ts';
import type { Answer } from '../../../../grading/core/serve.ts';
import { canBeOpened, nextOf } from '../../requests/follow.ts';
import type { Exchange } from '../../requests/log.ts';
import type { RequestConsole } from '../../requests/request-console.ts';
import { remarkOn, requestLine, sizeOf, statusLine } from '../../requests/words.ts';
import { duration } from '../../verdict/words.ts';
import { ConsoleLines } from '../console-lines.tsx';
import { FailureView } from '../failure-view.tsx';
import { Mark } from '../mark.tsx';
import { MessageView } from './message-view.tsx';

interface ExchangeProps {
  exchange: Exchange;
  requests: RequestConsole;
  isNewest: boolean;
  onReveal: (location: Location) => void;
}

/** A request and its answer: a line, and all of it for the newest or on demand. */
export function ExchangeView({ exchange, requests, isNewest, onReveal }: ExchangeProps) {
  const { request, answer } = exchange;
  return (
    <details open={isNewest}>
      <summary class="exchange-line">
        <code>{requestLine(request)}</code>
        <Outcome answer={answer} />
      </summary>
      {answer && (
        <>
          {answer.failure && <FailureView failure={answer.failure} onReveal={onReveal} />}
          {answer.response && <Response request={request} response={answer.response} />}
          <Dropped names={answer.dropped ?? []} />
          <ConsoleLines lines={answer.lines} />
        </>
      )}
      <Asked request={request} />
      <p class="exchange-actions">
        <NextStep exchange={exchange} onFollow={() => requests.follow(exchange)} />
        <button type="button" class="link" onClick={() => requests.sendAgain(exchange)}>
          Send again
        </button>
        <button type="button" class="link" onClick={() => requests.edit(request)}>
          Edit
        </button>
      </p>
    </details>
  );
}

function Outcome({ answer }: { answer: Answer | undefined }) {
  if (!answer) return <span class="exchange-status soft">waiting…</span>;
  const { response, failure, durationMs } = answer;
  return (
    <>
      <span class="exchange-status">
        {failure && (
          <span class="outcome" data-outcome="failed">
            <Mark of={failure.kind === 'timeout' ? 'timeout' : 'crashed'} /> {response ? '' : 'no answer'}
          </span>
        )}
        {response && statusLine(response)}
      </span>
      <span class="test-time">{duration(durationMs)}</span>
    </>
  );
}

function Response({ request, response }: { request: HttpRequest; response: HttpResponse }) {
  const remark = remarkOn(request, response);
  const empty = response.bytes === 0 ? 'No body.' : undefined;
  return (
    <>
      <MessageView headers={response.headers} body={response.body ?? ''} />
      {response.body === undefined && <p class="soft">The body ({sizeOf(response)}) is not text.</p>}
      {empty && <p class="soft">{empty}</p>}
      {remark && <p class="soft">{remark}</p>}
    </>
  );
}

function Dropped({ names }: { names: readonly string[] }) {
  if (names.length === 0) return null;
  return (
    <p class="soft">
      Browsers do not allow {names.map((name) => `${name}`).join(' and ')} in a Request, so your handler did
      not see it. A real server would.
    </p>
  );
}

function Asked({ request }: { request: HttpRequest }) {
  if (request.headers.length === 0 && request.body === '') return null;
  return (
    <details class="asked">
      <summary class="soft">What was sent</summary>
      <MessageView headers={request.headers} body={request.body} />
    </details>
  );
}

function NextStep({ exchange, onFollow }: { exchange: Exchange; onFollow: () => void }) {
  const { request, answer, baseUrl } = exchange;
  const next = answer?.response && nextOf(request, answer.response, baseUrl);
  if (!next) return null;
  if ('request' in next) {
    return (
      <button type="button" class="link" onClick={onFollow}>
        Follow to {next.request.target}
      </button>
    );
  }
  if (!canBeOpened(next.outside)) return <span class="soft">Browsers cannot open {next.outside}</span>;
  return (
    <a href={next.outside} target="_blank" rel="noopener noreferrer">
      Open the address it leads to
    </a>
  );
}
