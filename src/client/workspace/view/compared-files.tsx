import { useEffect, useRef, useState } from 'preact/hooks';
import { openComparison, type Comparison } from '../../editor/comparison.ts';
import { loadMonaco } from '../../editor/load.ts';
import type { ComparedFile } from '../verdict/compared.ts';
import { Tabs } from './tabs.tsx';
import { useLazy } from '../../loading/use-lazy.ts';

interface ComparedFilesProps {
  /** Tells apart what stands on one page. */
  id: string;
  files: readonly ComparedFile[];
  /** Whose the two versions are. */
  names: { before: string; after: string };
  /** The file to begin with. */
  first?: string;
}

/** Files in two versions, one of them shown, with what differs marked. */
export function ComparedFiles({ id, files, names, first }: ComparedFilesProps) {
  const host = useRef<HTMLDivElement>(null);
  const [comparison, setComparison] = useState<Comparison>();
  const [problem, setProblem] = useState<string>();
  const { loaded, error: trouble = problem } = useLazy('The editor', loadMonaco);
  const [chosen, setChosen] = useState(first);
  const shown = files.find(({ path }) => path === chosen) ?? files[0];
  useEffect(() => {
    if (!loaded) return undefined;
    let ended = false;
    let opened: Comparison | undefined;
    openComparison(host.current as HTMLDivElement, names).then(
      (found) => {
        if (ended) return found.dispose();
        setComparison((opened = found));
      },
      (error: unknown) => setProblem((error as Error).message),
    );
    return () => {
      ended = true;
      opened?.dispose();
    };
  }, [loaded]);
  useEffect(() => {
    if (shown) comparison?.show(shown.before, shown.after);
  }, [comparison, shown?.before, shown?.after]);
  return (
    <div class="compared">
      <div class="bar compared-bar">
        <Tabs
          label="Files that differ"
          tabs={files.map(({ path }) => ({ id: `${id}-${path}`, text: path }))}
          selected={`${id}-${shown?.path ?? ''}`}
          panel={() => `compared-${id}`}
          onSelect={(tab) => setChosen(tab.slice(id.length + 1))}
        />
        <span class="compared-names">
          <span class="is-before">− {names.before}</span> <span class="is-after">+ {names.after}</span>
        </span>
      </div>
      {trouble && <p class="trouble">The code could not be compared. {trouble}</p>}
      <div class="compared-host" id={`compared-${id}`} ref={host} />
    </div>
  );
}
