import { Button } from '../../figures/parts/button.tsx';
import { Select } from '../../figures/parts/fields.tsx';
import type { Design } from '../model/design.ts';
import type { Call } from '../model/call.ts';
import { callsOf, type RawCall } from './edit.ts';
import { Field, NameField } from './field.tsx';
import { settingsOf, type Setting } from './settings.ts';
import type { Sheet } from './sheet-link.ts';
import { titleOf } from './labels.ts';

interface PartFormProps {
  id: string;
  design: Design;
  /** The part as it is written down. */
  raw: Sheet['parts'][string];
  /** `undefined` means the usual. */
  onChange: (settings: Record<string, unknown>) => void;
  onRemove: () => void;
}

/** Everything that can be set of a part. */
export function PartForm({ id, design, raw, onChange, onRemove }: PartFormProps) {
  const part = design.parts[id];
  if (!part) return null;
  const values = part as unknown as Record<string, number | string | undefined>;
  const others = Object.keys(design.parts).filter(
    (other) => other !== id && design.parts[other]?.kind !== 'clients',
  );
  const calls = callsOf(raw);
  const setCalls = (next: readonly RawCall[]): void => {
    onChange({ calls: next });
  };
  return (
    <section class="lab-form" aria-label={titleOf(design, id)}>
      <NameField
        label="name"
        longest={28}
        value={titleOf(design, id)}
        onChange={(title) => onChange({ title: title.length >= 2 ? title : undefined })}
      />
      {settingsOf(part.kind).map((setting) => (
        <Field
          key={setting.name}
          setting={setting}
          value={values[setting.name]}
          onChange={(value) => {
            onChange({ [setting.name]: value });
          }}
        />
      ))}
      <fieldset class="lab-calls">
        <legend>asks for each request</legend>
        {calls.map((call, index) => (
          <CallRow
            key={`${call.to} ${String(index)}`}
            name={titleOf(design, call.to)}
            call={part.calls[index]}
            onChange={(change) => {
              setCalls(calls.map((each, place) => (place === index ? { ...each, ...change } : each)));
            }}
            onRemove={() => {
              setCalls(calls.filter((_, place) => place !== index));
            }}
          />
        ))}
        {others.length > 0 && (
          <Select
            label="also"
            options={[
              { id: '', title: 'choose a part' },
              ...others.map((other) => ({ id: other, title: titleOf(design, other) })),
            ]}
            value=""
            onChange={(to) => {
              if (to) setCalls([...calls, { to }]);
            }}
          />
        )}
      </fieldset>
      <Button onPress={onRemove}>Remove {titleOf(design, id)}</Button>
    </section>
  );
}

const whens = [
  { id: 'always', title: 'always' },
  { id: 'read', title: 'to read' },
  { id: 'write', title: 'to write' },
  { id: 'miss', title: 'if the cache has nothing' },
];
const kinds = [
  { id: '', title: 'the same' },
  { id: 'read', title: 'a read' },
  { id: 'write', title: 'a write' },
];
const numbers = [
  { name: 'times', title: 'times', unit: '', least: 0, most: 100_000 },
  { name: 'tries', title: 'tries', unit: '', least: 1, most: 20, whole: true },
  { name: 'timeoutMs', title: 'waits', unit: 'ms', least: 1, most: 600_000 },
  { name: 'backoffMs', title: 'back-off', unit: 'ms', least: 0, most: 600_000 },
  { name: 'budget', title: 'retry budget', unit: 'share', least: 0, most: 1 },
  { name: 'pool', title: 'pool', unit: '', least: 1, most: 1_000_000, whole: true },
] as const satisfies Setting[];

interface CallRowProps {
  name: string;
  /** With what is usual filled in. */
  call: Call | undefined;
  onChange: (change: Record<string, unknown>) => void;
  onRemove: () => void;
}

/** One part that is asked: when, for what, how often. */
function CallRow({ name, call, onChange, onRemove }: CallRowProps) {
  if (!call) return null;
  return (
    <div class="lab-call" role="group" aria-label={name}>
      <strong>{name}</strong>
      <Select
        label="when"
        options={whens}
        value={call.when}
        onChange={(when) => {
          onChange({ when });
        }}
      />
      <Select
        label="for"
        options={kinds}
        value={call.as ?? ''}
        onChange={(as) => {
          onChange({ as: as || undefined });
        }}
      />
      {numbers.map((setting) => (
        <Field
          key={setting.name}
          setting={setting}
          value={call[setting.name]}
          onChange={(value) => {
            onChange({ [setting.name]: value });
          }}
        />
      ))}
      <Button onPress={onRemove} label={`Remove the call to ${name}`}>
        Remove
      </Button>
    </div>
  );
}
