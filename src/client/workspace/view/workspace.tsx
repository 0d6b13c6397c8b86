import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { codeRange } from '../layout/layout.ts';
import { readPageData } from '../page-data.ts';
import { mount } from '../page/mount.tsx';
import { removePrinted } from '../page/printed.ts';
import { openWorkspace, type Workspace } from '../state/workspace.ts';
import { Announcer } from './announcer.tsx';
import { Banners } from './banners.tsx';
import { ContainerNote } from './container-note.tsx';
import { Dialogs } from './dialogs/dialogs.tsx';
import { EditorPane } from './editor-pane.tsx';
import { Results } from './results/results.tsx';
import { Splitter } from './splitter.tsx';
import { StatusBar } from './status-bar.tsx';
import { Toolbar } from './toolbar.tsx';

/** The kata page's tool: code and results, beside the brief that the page brings. */
export function Tool() {
  const [workspace, setWorkspace] = useState<Workspace>();
  useEffect(() => {
    void openWorkspace(readPageData()).then(setWorkspace);
  }, []);
  // In one step with what it replaces: no click falls between the two.
  useLayoutEffect(() => (workspace ? mount(workspace) : undefined), [workspace]);
  return workspace ? <WorkspacePanes workspace={workspace} /> : null;
}

function WorkspacePanes({ workspace }: { workspace: Workspace }) {
  useLayoutEffect(removePrinted, []);
  return (
    <div class="tool">
      <section class="code" id="pane-code" aria-label="Code">
        <Banners workspace={workspace} />
        <Toolbar workspace={workspace} />
        <EditorPane workspace={workspace} />
        <ContainerNote runtimes={workspace.runtimes} />
        <StatusBar workspace={workspace} />
      </section>
      <Splitter
        label="Height of the code pane"
        orientation="horizontal"
        share={workspace.layout.codePercent}
        initial={58}
        range={codeRange}
        controls="pane-code"
        frame=".tool"
      />
      <Results workspace={workspace} />
      <Announcer workspace={workspace} />
      <Dialogs workspace={workspace} />
    </div>
  );
}
