import { BarTable } from 'lockstep/figures/parts/bar-table.tsx';
import { evenly } from 'lockstep/figures/parts/knobs.ts';
import { exact, rounded } from 'lockstep/figures/parts/quantity.ts';
import { Readouts, FigureSummary } from 'lockstep/figures/parts/readouts.tsx';
import { useWidget, type Start } from 'lockstep/figures/parts/use-widget.ts';
import { Choice, Knob, Knobs, WidgetFrame } from 'lockstep/figures/parts/widget.tsx';
import {
  rebuildRisk,
  knobs,
  planRead,
  capacity,
  countSurvivable,
  writePenalty,
  type State,
} from './model.ts';
import { Disks } from './diagram.tsx';
import { blockCount, formatRebuildTime, summarise } from './summary.ts';

const levels = [
  ['0', '0'],
  ['1', '1'],
  ['10', '10'],
  ['5', '5'],
  ['6', '6'],
] as const;

/** RAID levels: which disk failures they survive, how degraded reads work, and how long a rebuild takes. */
export function Raid(props: Start<typeof knobs>) {
  const widget = useWidget('raid', knobs, props);
  const { state, set } = widget;
  const { level, dead } = state;
  const toggleDisk = (disk: number) =>
    set({ dead: dead.includes(disk) ? dead.filter((other) => other !== disk) : [...dead, disk] });
  const steps = evenly(1, blockCount(level), 1);
  return (
    <WidgetFrame of={widget}>
      <Choice label="RAID level" options={levels} value={level} onChange={(id) => set({ level: id })} />
      <Disks state={state} onPress={toggleDisk} onRead={(read) => set({ read })} />
      <Knobs>
        <Knob of={{ ...widget.bind('read'), steps, value: planRead(state).block }} label="Block to read" />
        <Knob of={widget.bind('tb')} label="Disk size" print={(tb) => `${exact(tb)} TB`} />
        <Knob of={widget.bind('mbs')} label="Disk speed" print={(mb) => `${exact(mb)} MB/s`} />
      </Knobs>
      <LevelStats state={state} />
      <FigureSummary>{summarise(state)}</FigureSummary>
    </WidgetFrame>
  );
}

/** The capacity, write penalty and fault tolerance of the level. */
function LevelStats({ state }: { state: State }) {
  const { usable, raw } = capacity(state);
  const { tb } = rebuildRisk(state);
  const writes = writePenalty(state.level);
  const counts = [1, 2, 3].map((count) => ({ count, ...countSurvivable(state.level, count) }));
  return (
    <>
      <Readouts
        values={[
          ['usable capacity', `${exact(usable)} of ${exact(raw)} TB`],
          ['disk operations per small write', exact(writes)],
          ['rebuild time', formatRebuildTime(state)],
          ...(tb > 0 ? ([['data read during rebuild', `${rounded(tb)} TB`]] as const) : []),
        ]}
      />
      <div class="raid-cases">
        <BarTable
          caption="Disk failures that the array survives"
          heads={['failed disks', 'survives']}
          rows={counts
            .filter(({ sets }) => sets > 0)
            .map(({ count, sets, survived }) => ({
              name: ['any one', 'any two', 'any three'][count - 1] ?? '',
              cells: [`${survived} of ${sets} cases`],
              bars: [{ share: survived / sets, hue: 'own' }],
            }))}
        />
      </div>
    </>
  );
}
