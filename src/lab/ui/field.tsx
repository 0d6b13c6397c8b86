import { Select } from '../../figures/parts/fields.tsx';
import type { Setting } from './settings.ts';
import { useDraft } from './use-draft.ts';
import './field.css';

interface FieldProps {
  setting: Omit<Setting, 'name'>;
  value: number | string | undefined;
  onChange: (value: number | string | undefined) => void;
}

/** A setting: a number with its unit, or one of a few words. An empty field means the usual. */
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

/** What something is called. */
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
