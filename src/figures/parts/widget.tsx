import type { ReadonlySignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { copyText } from '../../client/clipboard.ts';
import { placeOf } from './fragment.ts';
import { Slider } from './fields.tsx';
import { nearest } from './knobs.ts';
import { exact } from './quantity.ts';
import type { Bound } from './use-widget.ts';
import './widget.css';

interface WidgetFrameProps {
  /** `link` may be a signal where the state changes at every frame: then only the address is written anew. */
  of: {
    readonly id: string;
    readonly link: string | ReadonlySignal<string>;
    reset(): void;
    /** Takes the last change back, where that can be done. */
    readonly undo?: (() => void) | undefined;
  };
  children: ComponentChildren;
}

/** What stands around every widget: the place that links lead to, and below it the link to its present state. */
export function WidgetFrame({ of: { id, link, reset, undo }, children }: WidgetFrameProps) {
  const [said, say] = useState('');
  const share = (event: MouseEvent) => {
    event.preventDefault();
    history.replaceState(history.state, '', typeof link === 'string' ? link : link.value);
    void copyText(location.href).then((isCopied) =>
      say(isCopied ? 'Link copied.' : 'The address of this page now leads to this state.'),
    );
  };
  return (
    <div class="figure-body widget" id={placeOf(id)}>
      {children}
      <p class="widget-end needs-script">
        <a href={link} onClick={share}>
          Link to this state
        </a>
        {undo && (
          <button type="button" onClick={() => (undo(), say(''))}>
            Undo
          </button>
        )}
        <button type="button" onClick={() => (reset(), say(''))}>
          Start over
        </button>
        <span role="status">{said}</span>
      </p>
    </div>
  );
}

/** Sliders and choices, in as many columns as there is room for. */
export function Knobs({ children }: { children: ComponentChildren }) {
  return <div class="widget-knobs">{children}</div>;
}

interface KnobProps {
  of: Bound;
  label: string;
  /** How a value is printed; with commas if nothing is said. */
  print?: (value: number) => string;
}

/** A slider for a number of the widget's state. */
export function Knob({ of: { steps, value, onChange }, label, print = exact }: KnobProps) {
  return (
    <Slider
      label={label}
      min={0}
      max={steps.length - 1}
      value={nearest(steps, value)}
      text={print(value)}
      onChange={(place) => onChange(steps[place] ?? value)}
    />
  );
}

interface ChoiceProps<T extends string> {
  label: string;
  options: readonly (readonly [id: T, title: string])[];
  value: T;
  onChange: (id: T) => void;
}

/** One of a few things, all in sight. */
export function Choice<T extends string>({ label, options, value, onChange }: ChoiceProps<T>) {
  return (
    <div class="widget-choice" role="group" aria-label={label}>
      <span aria-hidden="true">{label}</span>
      {options.map(([id, title]) => (
        <button key={id} type="button" aria-pressed={id === value} onClick={() => onChange(id)}>
          {title}
        </button>
      ))}
    </div>
  );
}
