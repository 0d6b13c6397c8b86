import type { RequestConsole } from '../../requests/request-console.ts';
import {
  serverRuntimes,
  type ServerRuntimeName,
  type RunningServer,
} from '../../requests/server-supervisor.ts';
import type { Workspace } from '../../state/workspace.ts';

const serverLabels: Record<ServerRuntimeName, string> = {
  worker: 'your handler, in a Web Worker',
  webcontainer: 'an HTTP server, in a WebContainer',
};

/** The server's runtime and status, and the button that restarts it. */
export function ServerLine({ workspace, requests }: { workspace: Workspace; requests: RequestConsole }) {
  const running = requests.running.value;
  const isHttp = requests.place.value === 'webcontainer';
  const isReady = workspace.runtimes.status.value.webcontainer === 'ready';
  return (
    <div class="server-line">
      {workspace.runtimes.hasContainer && <ServerChooser requests={requests} isReady={isReady} />}
      <span class="soft" role="status">
        {isHttp && !isReady
          ? 'WebContainer is not available, so a Web Worker handles requests.'
          : stateOf(running)}
      </span>
      {(running ?? (isHttp && isReady)) && (
        <button type="button" class="link" onClick={requests.restart}>
          {running ? 'Restart' : 'Start'}
        </button>
      )}
    </div>
  );
}

function ServerChooser({ requests: { place }, isReady }: { requests: RequestConsole; isReady: boolean }) {
  return (
    <label>
      Served by{' '}
      <select
        value={place.value}
        onChange={(event) => (place.value = event.currentTarget.value as ServerRuntimeName)}
      >
        {serverRuntimes.map((name) => (
          <option key={name} value={name} disabled={name === 'webcontainer' && !isReady}>
            {serverLabels[name]}
          </option>
        ))}
      </select>
    </label>
  );
}

function stateOf(running: RunningServer | undefined): string {
  if (!running) return 'Your server starts with the first request.';
  if (running.place === 'webcontainer') return 'Your server is running.';
  return `Your server is running at ${running.baseUrl}. It keeps its data until you change the code or restart it.`;
}
