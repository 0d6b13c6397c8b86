import { useMemo, useState } from 'preact/hooks';
import { Button } from '../../figures/parts/button.tsx';
import { Select } from '../../figures/parts/fields.tsx';
import { exact } from '../../figures/parts/quantity.ts';
import { Knob, Knobs, WidgetFrame } from '../../figures/parts/widget.tsx';
import type { Design } from '../model/design.ts';
import { kindNames } from '../model/kinds.ts';
import type { Kind } from '../model/parts.ts';
import { Details } from './details.tsx';
import { addPart, incidentsWithout, removePart, setPart } from './edit.ts';
import { Incidents } from './incidents.tsx';
import { layOut } from './layout.ts';
import { OwnCode } from './own-code.tsx';
import { fits, type OwnKata } from '../model/own-kata.ts';
import { Field, NameField } from './field.tsx';
import { PartForm } from './part-form.tsx';
import { LimitSearch } from './limit-search.tsx';
import { LinkNotices } from './link-notices.tsx';
import { Picture } from './picture.tsx';
import { PriceTable } from './price-table.tsx';
import type { Measured } from '../model/play.ts';
import { designOfSheet } from './sheet.ts';
import { SheetText } from './sheet-text.tsx';
import { Story } from './story.tsx';
import { Told } from './told-result.tsx';
import { detailsOf, titleOf } from './labels.ts';
import { useOwn } from './use-own.ts';
import { useRun } from './use-run.ts';
import { useSheet, type SheetEditor } from './use-sheet.ts';
import './lab-figure.css';
import './sheet.css';

interface SheetFigureProps {
  katas: readonly OwnKata[];
  /** What the empty sheet measures. */
  first: Measured;
}

/** A design that the reader builds from parts, and runs as it grows. */
export function SheetFigure({ katas, first }: SheetFigureProps) {
  const editor = useSheet(katas);
  const { widget, edit } = editor;
  const { load, sheet, incident, prices } = widget.state;
  const design = useMemo(() => designOfSheet(sheet), [sheet]);
  const layout = useMemo(() => layOut(design), [design]);
  const happens = design.incidents[incident - 1] !== undefined;
  const own = useOwn(katas, design, widget.state.own);
  const { measured, busy, failure } = useRun(
    { design, load, prices, own, ...(happens && { incident: incident - 1 }) },
    first,
  );
  const [wanted, pick] = useState<string>();
  const picked = wanted !== undefined && design.parts[wanted] ? wanted : undefined;
  const ids = Object.keys(design.parts);
  const asker = picked ?? ids.find((id) => design.parts[id]?.kind === 'service') ?? ids[0] ?? '';
  const result = measured.parts[picked ?? ''];
  const part = design.parts[picked ?? ''];
  return (
    <WidgetFrame of={widget}>
      <LinkNotices
        misfits={widget.misfits}
        missing={own.missing}
        lacksIncident={incident > design.incidents.length}
      />
      <div class="lab">
        <Knobs>
          <Knob of={widget.bind('load')} label="Load" print={(times) => `×${exact(times)}`} />
        </Knobs>
        <div class="lab-drawn">
          <Picture
            design={design}
            layout={layout}
            load={load}
            measured={failure ? undefined : measured}
            isOwn={(each) => own.running.some((kata) => fits(kata, each))}
            label="The parts. Pick one to change it"
            picked={picked}
            onPick={(id) => {
              pick(id === picked ? undefined : id);
            }}
          />
        </div>
        <Told design={design} measured={measured} load={load} failure={failure} busy={busy} quiet={false}>
          <PriceTable
            design={design}
            changed={prices}
            onChange={(changed) => widget.change({ prices: changed })}
          />
        </Told>
        <LimitSearch design={design} />
        {happens && measured.moments.length > 0 && <Story result={measured} busy={busy} />}
        <Incidents
          design={design}
          chosen={incident}
          onChoose={(next) => {
            widget.change({ incident: next });
          }}
          onChange={(incidents, what, chosen) => {
            edit({ incidents }, what, chosen);
          }}
        />
        <AddPart
          asker={titleOf(design, asker)}
          onAdd={(kind) => {
            const { id, parts } = addPart(sheet.parts, kind, asker);
            if (edit({ parts }, `add ${id}`)) pick(id);
          }}
        />
        <Goal
          design={design}
          onChange={(objective) => {
            edit(
              { objective: { ...sheet.objective, ...objective } },
              `objective ${Object.keys(objective).join()}`,
            );
          }}
        />
        <p class="lab-problem" role="alert">
          {editor.problem && `That cannot be: ${editor.problem}`}
        </p>
        <OwnCode own={own} onChange={(chosen) => widget.change({ own: chosen })} />
      </div>
      {picked !== undefined && part && (
        <div class="lab-picked needs-script">
          <PartForm
            key={picked}
            id={picked}
            design={design}
            raw={sheet.parts[picked] ?? {}}
            onChange={(settings) => {
              edit(
                { parts: setPart(sheet.parts, picked, settings) },
                `${picked} ${Object.keys(settings).join()}`,
              );
            }}
            onRemove={() => {
              const incidents = incidentsWithout(design.incidents, picked);
              edit({ parts: removePart(sheet.parts, picked), incidents }, `remove ${picked}`);
            }}
          />
          {result && <Details caption="measured" rows={detailsOf(part, result)} />}
        </div>
      )}
      <Keeping editor={editor} />
    </WidgetFrame>
  );
}

function AddPart({ asker, onAdd }: { asker: string; onAdd: (kind: Kind) => void }) {
  const [kind, setKind] = useState<Kind>('database');
  return (
    <div class="lab-add needs-script">
      <Select
        label="Add"
        options={Object.entries(kindNames).map(([id, title]) => ({ id, title }))}
        value={kind}
        onChange={(id) => {
          setKind(id as Kind);
        }}
      />
      <Button
        onPress={() => {
          onAdd(kind);
        }}
      >
        Add behind {asker}
      </Button>
    </div>
  );
}

const goals = [
  { name: 'p99Ms', title: '99 % answered within', unit: 'ms', least: 0.1, most: 600_000 },
  { name: 'errors', title: 'failed, at most', unit: 'share', least: 0, most: 1 },
] as const;

/** What the design has to hold. */
function Goal({
  design,
  onChange,
}: {
  design: Design;
  onChange: (objective: Record<string, unknown>) => void;
}) {
  return (
    <div class="lab-add needs-script" role="group" aria-label="Objective">
      {goals.map((goal) => (
        <Field
          key={goal.name}
          setting={goal}
          value={design.objective[goal.name]}
          onChange={(value) => {
            onChange({ [goal.name]: value });
          }}
        />
      ))}
    </div>
  );
}

/** The design's name, the others that are stored, and the design as text. */
function Keeping({ editor }: { editor: SheetEditor }) {
  const { widget, edit, saved, current, open, begin, drop, note } = editor;
  const { sheet } = widget.state;
  return (
    <div class="lab-keeping needs-script">
      <NameField
        label="Name of this design"
        longest={60}
        value={sheet.title}
        onChange={(title) => {
          if (title) edit({ title }, 'title');
        }}
      />
      {saved.length > 0 && (
        <Select
          label="Your designs"
          options={[
            ...(current === undefined ? [{ id: '', title: 'this one is not saved' }] : []),
            ...saved.map(([id, { title }]) => ({ id, title })),
          ]}
          value={current ?? ''}
          onChange={open}
        />
      )}
      {current !== undefined && <Button onPress={drop}>Delete</Button>}
      <span role="status">{note}</span>
      <SheetText sheet={sheet} onTake={begin} />
    </div>
  );
}
