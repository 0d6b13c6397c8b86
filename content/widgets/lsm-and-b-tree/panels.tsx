import type { ComponentChildren } from 'preact';
import { useGlide } from 'lockstep/figures/parts/glide.ts';
import { FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { pageSize, type Page } from './b-tree.ts';
import { filesNewestFirst, memtableSize, type SortedFile, type Entry } from './lsm-tree.ts';
import type { Snapshot } from './model.ts';
import { describeLsm, describeTree } from './summary.ts';

interface PanelProps {
  snapshot: Snapshot;
  playing: boolean;
}

/** The B-tree’s cached page, and its pages on disk in key order. */
export function TreePanel({ snapshot, playing }: PanelProps) {
  const { tree, io, operation } = snapshot;
  const { read, written = [], split } = io?.tree ?? {};
  const host = useGlide<HTMLDivElement>();
  const cells = ({ keys }: Page, name: string): KeyCell[] =>
    keys.map((key) => ({ id: `${name}${key}`, key, isCurrentKey: key === operation?.key }));
  const look = ({ id }: Page) => (written.includes(id) ? 'written' : id === read ? 'read' : undefined);
  const note = (page: Page) => look(page) ?? (page.id === split?.[1] ? 'new' : undefined);
  return (
    <Panel name="B-tree: updates in place" description={describeTree(snapshot)} playing={playing}>
      <div class="engine" role="img" aria-label={treeAltText(snapshot)} ref={host}>
        <p>in memory</p>
        <Box
          name={`page ${tree.cached.id}`}
          note={tree.dirty ? 'dirty' : undefined}
          cells={cells(tree.cached, 'm')}
          slots={pageSize}
        />
        <p>on disk</p>
        <div class="engine-disk">
          {tree.disk.map((page) => (
            <Box
              key={page.id}
              name={`page ${page.id}`}
              note={note(page)}
              look={look(page)}
              isStale={page.id === tree.cached.id && tree.dirty}
              cells={cells(page, 'd')}
              slots={pageSize}
            />
          ))}
        </div>
      </div>
    </Panel>
  );
}

/** The memtable, the flushed files and the compacted file. */
export function LsmPanel({ snapshot, playing }: PanelProps) {
  const { lsm, io, operation } = snapshot;
  const { searched = [], found, flushed, compacted = [], compactedInto } = io?.lsm ?? {};
  const host = useGlide<HTMLDivElement>();
  const newest = newestVersions(snapshot);
  const cells = (rows: readonly Entry[], name = ''): KeyCell[] =>
    rows.map((row) => ({
      id: `${name}${row.key}-${row.version}`,
      key: row.key,
      isCurrentKey: row.key === operation?.key,
      isStale: newest.get(row.key) !== row.version,
    }));
  const note = ({ id }: SortedFile) => {
    if (id === flushed?.id || id === compactedInto?.id) return 'written';
    if (!searched.includes(id)) return undefined;
    return found && id === searched.at(-1) ? 'found here' : 'searched';
  };
  const look = (file: SortedFile) => (note(file) === 'written' ? 'written' : note(file) ? 'read' : undefined);
  return (
    <Panel name="LSM tree: writes new files" description={describeLsm(snapshot)} playing={playing}>
      <div class="engine" role="img" aria-label={lsmAltText(snapshot)} ref={host}>
        <p>in memory</p>
        <Box name="memtable" cells={cells(lsm.memtable)} slots={memtableSize} />
        <p>on disk</p>
        <div class="engine-disk">
          {filesNewestFirst(lsm).map((file) => (
            <Box
              key={file.id}
              name={file === lsm.merged ? `file ${file.id}, merged` : `file ${file.id}`}
              note={note(file)}
              look={look(file)}
              cells={cells(file.rows)}
            />
          ))}
          {compacted.map((file) => (
            <Box
              key={file.id}
              name={`file ${file.id}`}
              note="deleted"
              look="gone"
              cells={cells(file.rows, 'gone')}
            />
          ))}
        </div>
      </div>
    </Panel>
  );
}

interface KeyCell {
  /** Identifies the cell during animation. */
  id: string;
  key: number;
  isCurrentKey: boolean;
  /** The key has since been overwritten. */
  isStale?: boolean;
}

interface BoxProps {
  name: string;
  note?: string | undefined;
  look?: 'read' | 'written' | 'gone' | undefined;
  /** The page in memory is newer than this one. */
  isStale?: boolean;
  cells: readonly KeyCell[];
  /** The number of slots to draw, including empty ones. */
  slots?: number;
}

function Box({ name, note, look, isStale = false, cells, slots = 0 }: BoxProps) {
  const empty = Math.max(0, slots - cells.length);
  return (
    <div class={`engine-box${look ? ` is-${look}` : ''}${isStale ? ' is-old' : ''}`}>
      <b>
        {name} {note && <em>{note}</em>}
      </b>
      <span>
        {cells.map(({ id, key, isCurrentKey, isStale: isOverwritten }) => (
          <i
            key={id}
            data-key={id}
            class={`${isCurrentKey ? 'is-asked' : ''} ${isOverwritten ? 'is-past' : ''}`}
          >
            {key}
          </i>
        ))}
        {Array.from({ length: empty }, (_, index) => (
          <i key={`empty${index}`} class="is-empty" />
        ))}
      </span>
    </div>
  );
}

interface FrameProps {
  name: string;
  description: string;
  playing: boolean;
  children: ComponentChildren;
}

function Panel({ name, description, playing, children }: FrameProps) {
  return (
    <div role="group" aria-label={name}>
      <p class="engine-name">{name}</p>
      <FigureSummary quiet={playing}>{description}</FigureSummary>
      {children}
    </div>
  );
}

/** Maps each key to the index of the operation that last wrote it. */
function newestVersions({ lsm }: Snapshot): Map<number, number> {
  const rows = [...lsm.memtable, ...filesNewestFirst(lsm).flatMap((file) => file.rows)];
  return new Map(rows.toSorted((a, b) => a.version - b.version).map(({ key, version }) => [key, version]));
}

const formatKeys = (keys: readonly number[]): string => keys.join(' ') || 'nothing';

const treeAltText = ({ tree: { cached, dirty, disk } }: Snapshot): string =>
  `In memory: page ${cached.id}${dirty ? ', dirty' : ''}, ${formatKeys(cached.keys)}. On disk: ${disk
    .map(({ id, keys }) => `page ${id}, ${formatKeys(keys)}`)
    .join('; ')}.`;

const lsmAltText = ({ lsm }: Snapshot): string => {
  const formatRows = (rows: readonly Entry[]) => formatKeys(rows.map(({ key }) => key));
  const files = filesNewestFirst(lsm).map(({ id, rows }) => `file ${id}, ${formatRows(rows)}`);
  return `In memory: ${formatRows(lsm.memtable)}. On disk: ${files.join('; ') || 'nothing'}.`;
};
