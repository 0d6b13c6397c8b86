import type { ComponentChildren } from 'preact';
import { useGlide } from '../../../src/figures/parts/glide.ts';
import { Said } from '../../../src/figures/parts/readouts.tsx';
import { pageSize, type Page } from './b-tree.ts';
import { filesOf, memtableSize, type File, type Row } from './lsm-tree.ts';
import type { Moment } from './model.ts';
import { lsmSays, treeSays } from './words.ts';

interface PanelProps {
  moment: Moment;
  playing: boolean;
}

/** The B-tree’s cached page, and its pages on disk in key order. */
export function TreePanel({ moment, playing }: PanelProps) {
  const { tree, did, turn } = moment;
  const { read, written = [], split } = did?.tree ?? {};
  const host = useGlide<HTMLDivElement>();
  const cells = ({ keys }: Page, name: string): Cell[] =>
    keys.map((key) => ({ id: `${name}${key}`, key, isAsked: key === turn?.key }));
  const look = ({ id }: Page) => (written.includes(id) ? 'written' : id === read ? 'read' : undefined);
  const note = (page: Page) => look(page) ?? (page.id === split?.[1] ? 'new' : undefined);
  return (
    <Panel name="B-tree: updates in place" says={treeSays(moment)} playing={playing}>
      <div class="engine" role="img" aria-label={treeTold(moment)} ref={host}>
        <p>in memory</p>
        <Box
          name={`page ${tree.held.id}`}
          note={tree.changed ? 'changed' : undefined}
          cells={cells(tree.held, 'm')}
          room={pageSize}
        />
        <p>on the disk</p>
        <div class="engine-disk">
          {tree.disk.map((page) => (
            <Box
              key={page.id}
              name={`page ${page.id}`}
              note={note(page)}
              look={look(page)}
              isOld={page.id === tree.held.id && tree.changed}
              cells={cells(page, 'd')}
              room={pageSize}
            />
          ))}
        </div>
      </div>
    </Panel>
  );
}

/** The memtable, the flushed files and the compacted file. */
export function LsmPanel({ moment, playing }: PanelProps) {
  const { lsm, did, turn } = moment;
  const { looked = [], found, flushed, gone = [], into } = did?.lsm ?? {};
  const host = useGlide<HTMLDivElement>();
  const newest = newestTurns(moment);
  const cells = (rows: readonly Row[], name = ''): Cell[] =>
    rows.map((row) => ({
      id: `${name}${row.key}-${row.turn}`,
      key: row.key,
      isAsked: row.key === turn?.key,
      isOld: newest.get(row.key) !== row.turn,
    }));
  const note = ({ id }: File) => {
    if (id === flushed?.id || id === into?.id) return 'written';
    if (!looked.includes(id)) return undefined;
    return found && id === looked.at(-1) ? 'found here' : 'searched';
  };
  const look = (file: File) => (note(file) === 'written' ? 'written' : note(file) ? 'read' : undefined);
  return (
    <Panel name="LSM tree: writes new files" says={lsmSays(moment)} playing={playing}>
      <div class="engine" role="img" aria-label={lsmTold(moment)} ref={host}>
        <p>in memory</p>
        <Box name="memtable" cells={cells(lsm.memtable)} room={memtableSize} />
        <p>on the disk</p>
        <div class="engine-disk">
          {filesOf(lsm).map((file) => (
            <Box
              key={file.id}
              name={file === lsm.merged ? `file ${file.id}, merged` : `file ${file.id}`}
              note={note(file)}
              look={look(file)}
              cells={cells(file.rows)}
            />
          ))}
          {gone.map((file) => (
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

interface Cell {
  /** Identifies the cell during animation. */
  id: string;
  key: number;
  isAsked: boolean;
  /** The key has since been overwritten. */
  isOld?: boolean;
}

interface BoxProps {
  name: string;
  note?: string | undefined;
  look?: 'read' | 'written' | 'gone' | undefined;
  /** The page in memory is newer than this one. */
  isOld?: boolean;
  cells: readonly Cell[];
  /** The number of slots to draw, including empty ones. */
  room?: number;
}

function Box({ name, note, look, isOld = false, cells, room = 0 }: BoxProps) {
  const empty = Math.max(0, room - cells.length);
  return (
    <div class={`engine-box${look ? ` is-${look}` : ''}${isOld ? ' is-old' : ''}`}>
      <b>
        {name} {note && <em>{note}</em>}
      </b>
      <span>
        {cells.map(({ id, key, isAsked, isOld: isPast }) => (
          <i key={id} data-key={id} class={`${isAsked ? 'is-asked' : ''} ${isPast ? 'is-past' : ''}`}>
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
  says: string;
  playing: boolean;
  children: ComponentChildren;
}

function Panel({ name, says, playing, children }: FrameProps) {
  return (
    <div role="group" aria-label={name}>
      <p class="engine-name">{name}</p>
      <Said quiet={playing}>{says}</Said>
      {children}
    </div>
  );
}

/** Maps each key to the index of the operation that last wrote it. */
function newestTurns({ lsm }: Moment): Map<number, number> {
  const rows = [...lsm.memtable, ...filesOf(lsm).flatMap((file) => file.rows)];
  return new Map(rows.toSorted((a, b) => a.turn - b.turn).map(({ key, turn }) => [key, turn]));
}

const keysTold = (keys: readonly number[]): string => keys.join(' ') || 'nothing';

const treeTold = ({ tree: { held, changed, disk } }: Moment): string =>
  `In memory: page ${held.id}${changed ? ', changed' : ''}, ${keysTold(held.keys)}. On the disk: ${disk
    .map(({ id, keys }) => `page ${id}, ${keysTold(keys)}`)
    .join('; ')}.`;

const lsmTold = ({ lsm }: Moment): string => {
  const told = (rows: readonly Row[]) => keysTold(rows.map(({ key }) => key));
  const files = filesOf(lsm).map(({ id, rows }) => `file ${id}, ${told(rows)}`);
  return `In memory: ${told(lsm.memtable)}. On the disk: ${files.join('; ') || 'nothing'}.`;
};
