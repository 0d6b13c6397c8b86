import { useState } from 'preact/hooks';
import type { RequestConsole } from '../../requests/request-console.ts';
import type { RunningServer } from '../../requests/server-supervisor.ts';

/** Shows the WebContainer's HTTP server in a frame, which reloads when the server restarts. */
export function Preview({ requests: { place, running } }: { requests: RequestConsole }) {
  const [path, setPath] = useState('/');
  const [loadedPath, setLoadedPath] = useState('/');
  const [loads, setLoads] = useState(0);
  // A frame in a closed `<details>` would still send requests.
  const [isOpen, setOpen] = useState(false);
  if (place.value !== 'webcontainer') return null;
  const server = running.value;
  const load = (event: Event) => {
    event.preventDefault();
    setLoadedPath(path);
    setLoads(loads + 1);
  };
  return (
    <details class="preview" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Preview</summary>
      <form class="request-line" aria-label="Preview" onSubmit={load}>
        <input
          class="field"
          aria-label="Preview path"
          value={path}
          spellcheck={false}
          autocomplete="off"
          onInput={(event) => setPath(event.currentTarget.value)}
        />
        <button type="submit" class="button">
          Load
        </button>
      </form>
      {isOpen && server?.place === 'webcontainer' && <Page key={loads} server={server} path={loadedPath} />}
      {!server && <p class="soft">The server is not running.</p>}
    </details>
  );
}

function Page({ server: { baseUrl }, path }: { server: RunningServer; path: string }) {
  const url = `${baseUrl.replace(/\/$/, '')}${path}`;
  // Not a link: a WebContainer's URL does not work in a separate tab.
  return (
    <>
      <p>{url}</p>
      <iframe src={url} title="Your server’s page" />
    </>
  );
}
