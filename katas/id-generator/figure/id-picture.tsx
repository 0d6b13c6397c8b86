import type { Step } from './trace.ts';

const fields = [
  { name: 'time', bits: 41 },
  { name: 'machine', bits: 10 },
  { name: 'sequence', bits: 12 },
] as const;

/** The three fields of the last ID, each as wide as its number of bits. */
export function IdLayout({ step }: { step: Step | undefined }) {
  const id = step?.id;
  return (
    <dl class="id-picture">
      {fields.map(({ name, bits }) => (
        <div key={name} class={`is-${name}`} style={{ flexGrow: bits }}>
          <dt>
            {name}, {bits} bits
          </dt>
          <dd>
            {id ? id[name] : '–'}
            {id && name === 'time' && ' ms'}
          </dd>
        </div>
      ))}
    </dl>
  );
}
