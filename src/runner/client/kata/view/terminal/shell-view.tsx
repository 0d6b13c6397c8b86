import { useEffect, useRef, useState } from 'preact/hooks';
import { folderPaths } from '../../../../../shared/domain/kata/folder.ts';
import { useLazy } from '../../../../../shared/browser/loading/use-lazy.ts';
import type { Workspace } from '../../state/workspace.ts';
import type { OpenPort } from '../../terminal/ports.ts';
import type { ShellScreen, TerminalSession } from '../../terminal/terminal-session.ts';
import { LinkButton } from '../../../../../shared/ui/buttons.tsx';
import { fetchFolder } from '../../state/files/download-project.ts';

/** The terminal of a running WebContainer. It loads when its tab is first shown, and keeps running while hidden. */
export function ShellView({ workspace, isVisible }: { workspace: Workspace; isVisible: boolean }) {
  const [session, setSession] = useState<TerminalSession>();
  const [problem, setProblem] = useState<string>();
  const { loaded, error = problem } = useLazy(
    'The terminal',
    () =>
      Promise.all([import('../../terminal/terminal-session.ts'), fetchFolder(workspace.data, 'typescript')]),
    isVisible,
  );
  useEffect(() => {
    const container = loaded && workspace.runtimes.openForShell();
    if (!container) return undefined;
    const [{ openSession }, generated] = loaded;
    const controller = new AbortController();
    setSession(openSession({ container, generated, workspace, ended: controller.signal }));
    return () => controller.abort();
  }, [workspace, loaded]);
  return (
    <>
      <p class="terminal-hint" role="status">
        {error ??
          (session ? (
            <>
              <code>node {folderPaths.launcher} test</code> runs the hidden tests, but only Submit decides
              whether a stage has passed. Only .ts files in this folder are saved.
            </>
          ) : (
            'Loading the terminal…'
          ))}
      </p>
      {session && <Shells session={session} onProblem={setProblem} />}
    </>
  );
}

interface ShellsProps {
  session: TerminalSession;
  onProblem: (message: string) => void;
}

/** One shell or two, as for a server and its client, with the preview and their controls. */
function Shells({ session, onProblem }: ShellsProps) {
  const [hasSecond, setHasSecond] = useState(false);
  const [isForScreenReader, setForScreenReader] = useState(false);
  const first = useShell({ session, onProblem }, true, isForScreenReader);
  const second = useShell({ session, onProblem }, hasSecond, isForScreenReader);
  useEffect(() => second.shell?.focus(), [second.shell]);
  const restart = (): void => {
    setHasSecond(false);
    void first.shell?.restart().then(first.shell.focus);
  };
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
        <LinkButton onClick={restart}>Restart</LinkButton>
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
        // The Start button had the focus, and is gone.
        if (document.activeElement === document.body) opened.focus();
        return opened.restart();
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
