import { useState } from 'preact/hooks';
import { exact } from '../../figures/parts/quantity.ts';
import { Choice, Knob, Knobs, WidgetFrame } from '../../figures/parts/widget.tsx';
import { Details } from './details.tsx';
import { OwnCode } from './own-code.tsx';
import { fits } from '../model/own-kata.ts';
import { LinkNotices } from './link-notices.tsx';
import { Picture } from './picture.tsx';
import { PriceTable } from './price-table.tsx';
import { Question } from './question.tsx';
import type { Stage } from './stage.ts';
import { sheetAddress } from './sheet-address.ts';
import { Story } from './story.tsx';
import { Told } from './told-result.tsx';
import { detailsOf, titleOf } from './labels.ts';
import { useLab, type Lab, type LabSetting } from './use-lab.ts';
import { limitOf } from './verdict.ts';
import './lab-figure.css';

/** A design that runs: the reader raises its load, says what will give way, sees it, and mends it. */
export function LabFigure(setting: LabSetting) {
  const { stages } = setting;
  const lab = useLab(setting);
  const { widget, stage, measured, asks, answer, climbing, busy, own } = lab;
  const { design, layout } = stage;
  const { load, incident, prices } = widget.state;
  const happens = design.incidents[incident - 1] !== undefined && !asks;
  const [picked, pick] = useState<string>();
  const [part, result] = [design.parts[picked ?? ''], measured.parts[picked ?? '']];
  const limit =
    stage.gives && limitOf(design, stage.gives) + (own.running.length > 0 ? ' That is with our parts.' : '');
  const highest = Math.max(...stages.map(({ layout: { height } }) => height));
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
        <div class="lab-drawn" style={{ '--highest': `${String(highest)}px` }}>
          <Picture
            design={design}
            layout={layout}
            load={load}
            measured={lab.failure ? undefined : measured}
            isOwn={(part) => own.running.some((kata) => fits(kata, part))}
            label={asks ? 'What gives way first? Pick a part' : 'The parts, and how busy each is'}
            picked={picked}
            onPick={(id) => {
              if (asks) answer({ part: id });
              else pick(id === picked ? undefined : id);
            }}
          />
        </div>
        {asks && <Question lab={lab} />}
        <Told
          design={design}
          measured={measured}
          load={load}
          guess={measured.met && !happens ? undefined : lab.guess}
          failure={lab.failure}
          busy={busy}
          quiet={climbing}
          limit={asks || climbing || happens ? undefined : limit}
        >
          <PriceTable
            design={design}
            changed={prices}
            onChange={(changed) => widget.change({ prices: changed })}
          />
        </Told>
        {picked !== undefined && part && result && (
          <Details caption={titleOf(design, picked)} rows={detailsOf(part, result)} />
        )}
        {(design.faults.length > 0 || happens) && measured.moments.length > 0 && (
          <Story result={measured} busy={busy} />
        )}
        <Steps lab={lab} stages={stages} />
      </div>
    </WidgetFrame>
  );
}

function Steps({ lab, stages }: { lab: Lab; stages: readonly Stage[] }) {
  const { widget, stage, own } = lab;
  const { step, incident } = widget.state;
  const { incidents } = stage.design;
  const happens = incidents[incident - 1] ? incident : 0;
  const seen = { ...widget.state, own: own.running.map(({ slug }) => slug) };
  return (
    <div class="lab-steps">
      {stages.length > 1 && (
        <Choice
          label="Design"
          options={stages.map(({ title }, index) => [String(index + 1), title] as const)}
          value={String(step)}
          onChange={(id) => {
            widget.change({ step: Number(id) });
          }}
        />
      )}
      <p>{stage.about}</p>
      {incidents.length > 0 && (
        <Choice
          label="What if"
          options={[
            ['0', 'all goes well'],
            ...incidents.map(({ title }, index) => [String(index + 1), title] as const),
          ]}
          value={String(happens)}
          onChange={(id) => {
            widget.change({ incident: Number(id) });
          }}
        />
      )}
      <OwnCode own={own} onChange={(chosen) => widget.change({ own: chosen })} />
      <p class="figure-key needs-script">
        <a href={sheetAddress(stage, seen, happens)}>Take this design apart</a>
      </p>
    </div>
  );
}
