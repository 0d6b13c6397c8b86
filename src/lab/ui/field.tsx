import { useState } from 'preact/hooks';
import { Select } from '../../figures/parts/fields.tsx';
import type { Setting } from './settings.ts';
import './field.css';

interface FieldProps {
  setting: Omit<Setting, 'name'>;
  value: number | string | undefined;
  onChange: (value: number | string | undefined) => void;
}

/** An input for a number with a unit, or a select for an enum. An empty input means the default. */
export function Field({
  setting: { title, unit, description, min, max, integer, options },
  value,
  onChange,
}: FieldProps) {
  const scale = unit === 'share' ? 100 : 1;
  const draft = useDraft(typeof value === 'number' ? String(Number((value * scale).toPrecision(12))) : '');
  if (options) {
    return (
      <Select
        label={title}
        options={options.map((id) => ({ id, title: id }))}
        value={String(value)}
        onChange={onChange}
      />
    );
  }
  return (
    <label class="lab-setting" title={description}>
      <span>{title}</span>
      <input
        type="number"
        min={min * scale}
        max={max * scale}
        step={integer ? 1 : 'any'}
        {...draft}
        onChange={({ currentTarget }) => {
          if (!currentTarget.reportValidity()) return;
          onChange(currentTarget.value === '' ? undefined : currentTarget.valueAsNumber / scale);
        }}
      />
      <small>{unit === 'share' ? '%' : unit}</small>
    </label>
  );
}

interface NameFieldProps {
  label: string;
  maxLength: number;
  value: string;
  onChange: (trimmed: string) => void;
}

export function NameField({ label, maxLength, value, onChange }: NameFieldProps) {
  return (
    <label class="lab-setting">
      <span>{label}</span>
      <input
        type="text"
        maxLength={maxLength}
        {...useDraft(value)}
        onChange={({ currentTarget }) => onChange(currentTarget.value.trim())}
      />
    </label>
  );
}

interface Draft {
  value: string;
  onInput: (event: { currentTarget: { value: string } }) => void;
  onBlur: () => void;
}

/** Input props that keep the typed text. Otherwise a run that finishes during typing would reset it to `value`. */
function useDraft(value: string): Draft {
  const [typed, type] = useState<string>();
  return {
    value: typed ?? value,
    onInput: ({ currentTarget }) => type(currentTarget.value),
    onBlur: () => type(undefined),
  };
}
