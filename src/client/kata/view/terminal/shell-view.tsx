import { useEffect, useRef, useState } from 'preact/hooks';
import { folderPaths } from '../../../../domain/kata/folder.ts';
import { useLazy } from '../../../../browser/loading/use-lazy.ts';
import type { Workspace } from '../../state/workspace.ts';
import type { TerminalSession } from '../../terminal/terminal-session.ts';

/** The terminal of a running WebContainer. It loads when its tab is first shown, and keeps running while hidden. */
export function ShellView({ workspace }: { workspace: Workspace }) {
  const host = useRef<HTMLDivElement>(null);
  const [session, setSession] = useState<TerminalSession>();
  const [problem, setProblem] = useState<string>();
  const { loaded, error = problem } = useLazy(
    'The terminal',
    () => Promise.all([import('../../terminal/terminal-session.ts'), workspace.generatedFiles()]),
    workspace.layout.isVisible('terminal'),
  );
  useEffect(() => {
    const container = loaded && workspace.runtimes.openForShell();
    if (!container || !host.current) return undefined;
    const [{ openSession }, generated] = loaded;
    const controller = new AbortController();
    openSession({ host: host.current, container, generated, workspace, ended: controller.signal }).then(
      (opened) => {
        setSession(opened);
        // The Start button had the focus, and is gone.
        if (document.activeElement === document.body) opened.focus();
        return opened.restart();
      },
      (caught: Error) => setProblem(`The terminal could not be started. ${caught.message}`),
    );
    return () => controller.abort();
  }, [workspace, loaded]);
  return (
    <>
      <p class="terminal-hint" role="status">
        {error ??
          (session ? (
            <>
              <code>node {folderPaths.launcher} test</code> runs the hidden tests. Only .ts files in this
              folder are saved.
            </>
          ) : (
            'Loading the terminal…'
          ))}
      </p>
      <div class="terminal-screen">
        <div ref={host} />
      </div>
      {session && <PortPreview ports={session.ports.value} />}
      {session && <Controls session={session} />}
    </>
  );
}

function Controls({ session }: { session: TerminalSession }) {
  return (
    <div class="bar status-bar">
      <span class="soft leave-hint">Esc, then Tab to leave the terminal</span>
      <label class="switch">
        <input
          type="checkbox"
          onChange={({ currentTarget }) => session.setScreenReaderMode(currentTarget.checked)}
        />
        Screen reader mode
      </label>
      <button type="button" class="link" onClick={() => void session.restart().then(session.focus)}>
        Restart
      </button>
      {session.hasReport.value && (
        <button type="button" class="link" onClick={() => void session.openReport()}>
          Open the report
        </button>
      )}
    </div>
  );
}

/** Shows a server in the container. It is a frame, because a WebContainer's URL does not work in a separate tab. */
function PortPreview({ ports }: { ports: ReadonlyMap<number, string> }) {
  const [chosen, setChosen] = useState(0);
  if (ports.size === 0) return null;
  const url = ports.get(chosen);
  return (
    <div class="terminal-preview preview">
      <label class="runtime">
        Preview
        <select
          value={url ? chosen : 0}
          onChange={({ currentTarget }) => setChosen(Number(currentTarget.value))}
        >
          <option value={0}>None</option>
          {[...ports.keys()].map((port) => (
            <option key={port} value={port}>
              Port {port}
            </option>
          ))}
        </select>
      </label>
      {url && <iframe src={url} title={`The server on port ${chosen}`} />}
    </div>
  );
}
