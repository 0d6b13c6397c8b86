import type { RequestConsole } from '../../requests/request-console.ts';
import type { Workspace } from '../../state/workspace.ts';
import { FailureView } from '../results/failure-view.tsx';
import { ExchangeView } from './exchange-view.tsx';
import { Preview } from './preview.tsx';
import { RequestForm } from './request-form.tsx';
import { ServerLine } from './server-line.tsx';

interface PaneProps {
  workspace: Workspace;
  requests: RequestConsole;
}

export function RequestsPane({ workspace, requests }: PaneProps) {
  return (
    <>
      <h2 class="visually-hidden">Requests</h2>
      <ServerLine workspace={workspace} requests={requests} />
      <RequestForm requests={requests} />
      <Preview requests={requests} />
      <Entries workspace={workspace} requests={requests} />
      <div class="visually-hidden" role="log" aria-label="Responses">
        {requests.log.announcements.value.map((text, index) => (
          <p key={index}>{text}</p>
        ))}
      </div>
    </>
  );
}

function Entries({ workspace, requests }: PaneProps) {
  const entries = requests.log.entries.value;
  const newest = entries.find(({ kind }) => kind === 'exchange');
  return (
    <ol class="exchanges" aria-label="Requests and responses, newest first">
      {entries.map((entry) => (
        <li key={entry.id} class={entry.kind}>
          {entry.kind === 'exchange' ? (
            <ExchangeView
              exchange={entry}
              requests={requests}
              isNewest={entry === newest}
              onReveal={workspace.reveal}
            />
          ) : (
            <>
              <p class="soft">{entry.text}</p>
              {entry.failure && <FailureView failure={entry.failure} onReveal={workspace.reveal} />}
            </>
          )}
        </li>
      ))}
    </ol>
  );
}
