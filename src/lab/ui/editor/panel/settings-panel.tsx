import { Button } from '../../../../figures/parts/button.tsx';
import type { Component } from '../../../model/components.ts';
import type { SimulationResult } from '../../../model/result.ts';
import { NameField } from '../../field.tsx';
import { componentRows, titleOf } from '../../results/labels.ts';
import { MetricsTable } from '../../results/metrics-table.tsx';
import { mainSettings, settingsOf } from '../../settings.ts';
import { Icon } from '../controls.tsx';
import type { ShownRun } from '../editor-props.ts';
import { kindIcons } from '../icons.ts';
import { keyOf } from '../selection.ts';
import { updateComponent, type Written } from '../sheet/edit.ts';
import type { Editing } from '../editing.ts';
import { CallList } from './call-list.tsx';
import { OperationList } from './operation-list.tsx';
import { SettingFields } from './setting-fields.tsx';
import './panel.css';

interface SettingsPanelProps {
  editing: Editing;
  result: SimulationResult | undefined;
  formatCost: ShownRun['formatCost'];
}

/** The settings of the selected component or connection. */
export function SettingsPanel({ editing, result, formatCost }: SettingsPanelProps) {
  const { design, selection, restriction } = editing;
  const component = selection && design.parts[selection.id];
  if (!selection || !component) return <Introduction isEditable={editing.isEditable} />;
  const { id, to } = selection;
  const measured = result?.parts[id];
  const rows = to === undefined && measured ? componentRows(component, measured, formatCost) : [];
  const canRemove = to === undefined ? !restriction.isFixed(id) : restriction.canEditCalls(id);
  return (
    <div class="de-form" key={keyOf(selection)}>
      <div class="de-form-head">
        <h2 tabIndex={-1}>
          {to === undefined && <Icon path={kindIcons[component.kind]} />}
          {titleOf(design, id)}
          {to !== undefined && ` → ${titleOf(design, to)}`}
        </h2>
        {canRemove && <Button onPress={() => editing.remove(selection)}>Remove</Button>}
      </div>
      {to === undefined && <ComponentFields editing={editing} id={id} component={component} />}
      <CallList editing={editing} id={id} to={to} />
      {rows.length > 0 && <MetricsTable caption="Measured" rows={rows} />}
    </div>
  );
}

function ComponentFields({ editing, id, component }: { editing: Editing; id: string; component: Component }) {
  const { sheet, design, restriction, apply } = editing;
  const change = (settings: Written): void =>
    void apply({ parts: updateComponent(sheet.parts, id, settings) });
  const replaced = component.kind === 'clients' && component.operations ? ['perSecond', 'writes'] : [];
  return (
    <>
      {!restriction.isFixed(id) && (
        <NameField
          label="name"
          maxLength={28}
          value={titleOf(design, id)}
          onChange={(title) => change({ title: title || undefined })}
        />
      )}
      <SettingFields
        settings={settingsOf(component.kind).filter(({ name }) => !replaced.includes(name))}
        main={mainSettings[component.kind]}
        values={component}
        written={sheet.parts[id]}
        rule={(name) => restriction.setting(id, name)}
        onChange={change}
      />
      {component.kind === 'cache' && (
        <p class="de-aside">
          With cache-aside, the cache calls nothing: its caller reads from the database on a miss, and sends
          writes there.
        </p>
      )}
      {component.kind === 'clients' && <OperationList editing={editing} id={id} clients={component} />}
    </>
  );
}

function Introduction({ isEditable }: { isEditable: boolean }) {
  return (
    <div class="de-form de-introduction">
      <h2 tabIndex={-1}>Nothing is selected</h2>
      <p>Select a component or a connection to see its settings.</p>
      {isEditable && (
        <dl>
          <dt>Add a component</dt>
          <dd>Drag it from the palette onto its caller, or press it to add it to the selection.</dd>
          <dt>Insert a component</dt>
          <dd>Drop it onto a connection.</dd>
          <dt>Connect two components</dt>
          <dd>Select the caller, and drag its + handle to the callee.</dd>
          <dt>Use the keyboard</dt>
          <dd>
            In the diagram, the arrow keys select, Enter opens the settings, and Esc returns. ? lists all
            keys.
          </dd>
        </dl>
      )}
    </div>
  );
}
