import { Fragment } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useLazy } from '../../../../../shared/browser/loading/use-lazy.ts';
import type { Workspace } from '../../state/workspace.ts';
import type { OpenPort } from '../../terminal/ports.ts';
import type { KeptFiles, ShellScreen, TerminalSession } from '../../terminal/terminal-session.ts';
import { LinkButton } from '../../../../../shared/ui/buttons.tsx';
import { fetchFolder } from '../../state/files/download-project.ts';

/** The terminal of a running WebContainer. It loads when its tab is first shown, and keeps running while hidden. */
export function ShellView({ workspace, kept }: { workspace: Workspace; kept: KeptFiles }) {
  const { runtimes, layout } = workspace;
  const [session, setSession] = useState<TerminalSession>();
  const [problem, setProblem] = useState<string>();
  const { loaded, error = problem } = useLazy(
    'The terminal',
    () =>
      Promise.all([import('../../terminal/terminal-session.ts'), fetchFolder(workspace.data, 'typescript')]),
    layout.isVisible('terminal'),
  );
  useEffect(() => {
    if (!loaded) return undefined;
    const [{ openSession }, generated] = loaded;
    const container = runtimes.container.openForShell(() => opened.saveFiles());
    if (!container) return undefined;
    const controller = new AbortController();
    const opened: TerminalSession = openSession({
      container,
      generated,
      kept,
      workspace,
      ended: controller.signal,
    });
    setSession(opened);
    return () => controller.abort();
  }, [workspace, runtimes, loaded, kept]);
  return (
    <>
      <div class="terminal-hint" role="status">
        {error ?? (session ? <Commands session={session} /> : 'Loading the terminal…')}
      </div>
      {session && kept.tree && (
        <p class="terminal-hint">
          The WebContainer was restarted to end its processes. Your files are kept, except installed packages.
        </p>
      )}
      {session && (
        <Shells
          session={session}
          onProblem={setProblem}
          onRestart={() => void runtimes.container.restart()}
        />
      )}
    </>
  );
}

function Commands({ session }: { session: TerminalSession }) {
  return (
    <>
      <dl class="terminal-commands">
        {session.commands.map(({ command, purpose }) => (
          <Fragment key={command}>
            <dt>{command}</dt>
            <dd>{purpose}</dd>
          </Fragment>
        ))}
      </dl>
      <p>
        Only the hidden tests decide whether a stage has passed. Only the .ts files and JSON data in this
        folder are saved.
      </p>
    </>
  );
}

interface ShellsProps {
  session: TerminalSession;
  onProblem: (message: string) => void;
}

/** One shell or two, as for a server and its client, with the preview and their controls. */
function Shells({ session, onProblem, onRestart }: ShellsProps & { onRestart: () => void }) {
  const [hasSecond, setHasSecond] = useState(false);
  const [isForScreenReader, setForScreenReader] = useState(false);
  const first = useShell({ session, onProblem }, true, isForScreenReader);
  const second = useShell({ session, onProblem }, hasSecond, isForScreenReader);
  useEffect(() => second.shell?.focus(), [second.shell]);
  return (
    <>
      <div class="terminal-screen">
        <div ref={first.host} />
      </div>
      {hasSecond && (
        <div class="terminal-screen" role="group" aria-label="Second terminal">
          <div ref={second.host} />
        </div>
      )}
      {session.ports.value.length > 0 && <PortPreview ports={session.ports.value} />}
      <div class="bar status-bar">
        <span class="soft leave-hint">Esc, then Tab to leave the terminal</span>
        <label class="switch">
          <input
            type="checkbox"
            onChange={({ currentTarget }) => setForScreenReader(currentTarget.checked)}
          />
          Screen reader mode
        </label>
        <LinkButton onClick={() => setHasSecond(!hasSecond)}>
          {hasSecond ? 'Close the second terminal' : 'Second terminal'}
        </LinkButton>
        <LinkButton onClick={onRestart}>Restart and end all processes</LinkButton>
        {session.hasReport.value && (
          <LinkButton onClick={() => void session.openReport()}>Open the report</LinkButton>
        )}
      </div>
    </>
  );
}

/** Runs a shell in `host` while it `isOpen`. */
function useShell({ session, onProblem }: ShellsProps, isOpen: boolean, isForScreenReader: boolean) {
  const host = useRef<HTMLDivElement>(null);
  const [shell, setShell] = useState<ShellScreen>();
  useEffect(() => {
    if (!isOpen || !host.current) return setShell(undefined);
    const controller = new AbortController();
    session.openShell(host.current, controller.signal).then(
      (opened) => {
        setShell(opened);
        // The button that had the focus is gone, or the tab was clicked. With the keyboard, the focus stays on the tabs.
        if (document.activeElement?.matches('body, #tab-terminal:not(:focus-visible)')) opened.focus();
        return opened.start();
      },
      (caught: Error) => {
        if (!controller.signal.aborted) onProblem(`The terminal could not be started. ${caught.message}`);
      },
    );
    return () => controller.abort();
  }, [session, isOpen]);
  useEffect(() => shell?.setScreenReaderMode(isForScreenReader), [shell, isForScreenReader]);
  return { host, shell };
}

/** Shows a server in the container. It is a frame, because a WebContainer's URL does not work in a separate tab. */
function PortPreview({ ports }: { ports: readonly OpenPort[] }) {
  const newest = ports.findLast(({ isAnnounced }) => isAnnounced)?.port;
  const [chosen, setChosen] = useState(newest);
  const [loads, setLoads] = useState(0);
  useEffect(() => setChosen(newest), [newest]);
  const url = ports.find(({ port }) => port === chosen)?.url;
  return (
    <div class="terminal-preview">
      <label class="runtime">
        Preview{' '}
        <select
          value={url ? chosen : 0}
          onChange={({ currentTarget }) => setChosen(Number(currentTarget.value))}
        >
          <option value={0}>None</option>
          {ports.map(({ port }) => (
            <option key={port} value={port}>
              Port {port}
            </option>
          ))}
        </select>
      </label>
      {url && <LinkButton onClick={() => setLoads(loads + 1)}>Reload</LinkButton>}
      {url && <iframe key={loads} src={url} title={`The server on port ${chosen}`} />}
    </div>
  );
}
