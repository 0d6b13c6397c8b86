import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { exact, percent } from '../../../../figures/parts/quantity.ts';
import { Field } from '../../field.tsx';
import type { Setting, SettingValue } from '../../settings.ts';
import type { SettingRule } from '../restriction.ts';
import type { Written } from '../sheet/edit.ts';
import { toggled } from '../selection.ts';

/** If a restriction leaves no more editable settings than this, none of them is folded. */
const fewSettings = 6;

interface SettingFieldsProps {
  settings: readonly Setting[];
  /** The names of those to show first. */
  main: readonly string[];
  /** The names of those to fold in any case, unless they have been changed. */
  deferred?: readonly string[];
  /** With defaults, and as written. */
  values: object;
  written: Written | undefined;
  rule?: (name: string) => SettingRule;
  onChange: (change: Written) => void;
  /** Further fields to fold. */
  children?: ComponentChildren;
}

/** The main settings and those that have been changed, with the rest folded. So is whatever a challenge fixes. */
export function SettingFields({
  settings,
  main,
  deferred = [],
  values,
  written,
  rule = () => true,
  onChange,
  children,
}: SettingFieldsProps) {
  // Decided once, because a field that left the fold would lose the focus.
  const [first] = useState(() => {
    const names = settings.map(({ name }) => name);
    const editable = names.filter((name) => rule(name) !== false);
    const changed = names.filter((name) => written?.[name] !== undefined);
    // In a design that is only shown, what its author chose.
    if (editable.length === 0) return changed;
    const isFew = editable.length < names.length && editable.length <= fewSettings;
    const usual = [...main, ...(isFew ? editable : [])];
    const wanted = new Set([...usual.filter((name) => !deferred.includes(name)), ...changed]);
    return [...wanted].filter((name) => editable.includes(name));
  });
  const valueOf = (name: string): SettingValue => (values as Record<string, SettingValue>)[name];
  const fieldsOf = (list: readonly Setting[]) =>
    list
      .toSorted((a, b) => Number(rule(a.name) === false) - Number(rule(b.name) === false))
      .map((setting) => {
        const value = valueOf(setting.name);
        const allowed = rule(setting.name);
        return allowed === false ? (
          <FixedValue key={setting.name} title={setting.title} text={formatValue(setting, value)} />
        ) : (
          <Field
            key={setting.name}
            setting={restricted(setting, allowed, value)}
            value={value}
            onChange={(next) => onChange({ [setting.name]: next })}
          />
        );
      });
  const isFixedOff = (name: string): boolean => rule(name) === false && (valueOf(name) ?? false) === false;
  const folded = settings.filter(({ name }) => !first.includes(name) && !isFixedOff(name));
  return (
    <>
      {fieldsOf(first.flatMap((name) => settings.filter((setting) => setting.name === name)))}
      {(folded.length > 0 || children) && (
        <details class="de-fold">
          <summary>
            {folded.some(({ name }) => rule(name) !== false) ? 'More settings' : 'Fixed settings'}
          </summary>
          {fieldsOf(folded)}
          {children}
        </details>
      )}
    </>
  );
}

function FixedValue({ title, text }: { title: string; text: string }) {
  return (
    <p class="lab-setting is-fixed">
      <span>{title}</span> <span>{text}</span>
    </p>
  );
}

function formatValue({ unit, options }: Setting, value: SettingValue): string {
  const option = options?.find(([other]) => other === value);
  if (option) return option[1];
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value !== 'number') return value ?? 'none';
  return unit === 'share' ? percent(value) : `${exact(value)} ${unit}`.trim();
}

function restricted(setting: Setting, rule: Exclude<SettingRule, false>, value: SettingValue): Setting {
  if (rule === true) return setting;
  if ('min' in rule) return { ...setting, ...rule };
  if (setting.isFlag && rule.choices.length > 1) return setting;
  // An optional setting can be turned off again, and a default need not be among the choices.
  const choices = new Set<SettingValue>([...(setting.isOptional ? [undefined] : []), ...rule.choices, value]);
  return { ...setting, options: [...choices].map((choice) => [choice, formatValue(setting, choice)]) };
}

interface ChecklistProps {
  legend: string;
  options: readonly (readonly [id: string, title: string])[];
  chosen: readonly string[];
  /** Without it, the choice is shown as text. */
  onChange: ((chosen: string[]) => void) | undefined;
}

export function Checklist({ legend, options, chosen, onChange }: ChecklistProps) {
  if (!onChange) {
    const titles = options.filter(([id]) => chosen.includes(id)).map(([, title]) => title);
    return <FixedValue title={legend} text={titles.join(', ') || 'none'} />;
  }
  return (
    <fieldset class="de-checklist">
      <legend>{legend}</legend>
      {options.map(([id, title]) => (
        <label key={id}>
          <input
            type="checkbox"
            checked={chosen.includes(id)}
            onChange={() => onChange(toggled(chosen, id))}
          />
          {title}
        </label>
      ))}
    </fieldset>
  );
}
