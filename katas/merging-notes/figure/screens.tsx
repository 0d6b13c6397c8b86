import type { JSX } from 'preact';
import { Button } from 'lockstep/figures/parts/button.tsx';
import { Entry } from 'lockstep/figures/parts/fields.tsx';
import { TextBox } from 'lockstep/figures/parts/text-box.tsx';
import type { Edit, CrdtKind } from './input.ts';
import type { DisplayedValues } from './trace.ts';

interface ScreenProps {
  /** The owner of the phone. */
  name: string;
  shown: DisplayedValues;
  /** The values that some other phone does not show. */
  divergent: DisplayedValues;
  /** Whether the result of the last edit is still pending. */
  isAhead: boolean;
  edit: (edit: Edit) => void;
}

const valueClass = (value: string, divergent: DisplayedValues): string | undefined =>
  divergent.includes(value) ? 'is-alone' : undefined;

function CounterScreen({ name, shown: [value = ''], divergent, edit }: ScreenProps) {
  return (
    <>
      <p class="notes-value">
        <span class={valueClass(value, divergent)}>{value}</span> litres
      </p>
      <div class="notes-edit needs-script">
        <Button label={`${name} takes 1 litre`} onPress={() => edit({ does: 'count', n: -1 })}>
          − 1
        </Button>
        <Button label={`${name} adds 1 litre`} onPress={() => edit({ does: 'count', n: 1 })}>
          + 1
        </Button>
      </div>
    </>
  );
}

function SetScreen({ name, shown, divergent, edit }: ScreenProps) {
  return (
    <>
      <ul class="notes-list" aria-label={`${name}’s packing list`}>
        {shown.map((value) => (
          <li key={value}>
            <span class={valueClass(value, divergent)}>{value}</span>
            <button
              type="button"
              class="needs-script"
              aria-label={`${name} removes ${value}`}
              onClick={() => edit({ does: 'remove', value })}
            >
              ×
            </button>
          </li>
        ))}
        {shown.length === 0 && <li class="is-empty">nothing</li>}
      </ul>
      <div class="notes-edit needs-script">
        <Entry label="Item" action="Add" maxLength={8} onEnter={(value) => edit({ does: 'add', value })} />
      </div>
    </>
  );
}

function MapScreen({ name, shown: [driver], divergent, edit }: ScreenProps) {
  return (
    <>
      <p class="notes-value">
        {driver === undefined ? 'nobody' : <span class={valueClass(driver, divergent)}>{driver}</span>} drives
      </p>
      <div class="notes-edit needs-script">
        <Entry label="Driver" action="Write" maxLength={8} onEnter={(text) => edit({ does: 'set', text })} />
        <Button label={`${name} deletes the driver`} onPress={() => edit({ does: 'delete' })}>
          Delete
        </Button>
      </div>
    </>
  );
}

function TextScreen({ name, shown: [text = ''], divergent: [divergentText], isAhead, edit }: ScreenProps) {
  return (
    <>
      <TextBox
        label={`${name}’s page`}
        class="notes-page"
        text={text}
        isAhead={isAhead}
        onEdit={({ place, erase, write }) => edit({ does: 'write', at: place, erase, text: write })}
      />
      <p class="notes-stretch">
        {divergentText === undefined ? '' : 'Only here: '}
        {divergentText !== undefined && <span class="is-alone">{divergentText}</span>}
      </p>
    </>
  );
}

export const screens: { readonly [K in CrdtKind]: (props: ScreenProps) => JSX.Element } = {
  counter: CounterScreen,
  set: SetScreen,
  map: MapScreen,
  text: TextScreen,
};
