import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Span, TimelineMark } from '../../kit/sim/timeline.ts';
import { strokesOf, type Strokes } from './arrows.ts';
import { hueOf, roleOf, termOf } from './ballot.ts';
import { geometryOf } from './geometry.ts';
import { markShapes } from './marks.ts';
import type { TraceModel } from './model.ts';
import { halfOf } from './spans.ts';

/** The legend of a timeline. */
export function TimelineKey({ model, withPast }: { model: TraceModel; withPast: boolean }) {
  const entries = useMemo(() => legendEntriesOf(model, withPast), [model, withPast]);
  return (
    <ul class="tl-key" aria-label="Legend">
      {entries.map(({ word, symbol }) => (
        <li key={word}>
          <svg width="30" height="18" viewBox="-15 -9 30 18" aria-hidden="true" class="hue-none">
            {symbol}
          </svg>{' '}
          {word}
        </li>
      ))}
    </ul>
  );
}

const arrow = 'M-14 0H14m-6 -3L14 0l-6 3';

const arrowKinds: readonly { look: Strokes['look']; word: string; d: string }[] = [
  { look: 'arrived', word: 'message', d: arrow },
  { look: 'again', word: 'duplicate', d: arrow },
  { look: 'lost', word: 'lost', d: 'M-14 0H6m-3.5 -3.5l7 7m0 -7l-7 7' },
  { look: 'under way', word: 'in flight', d: 'M-14 0H14' },
];

/** `offset` centres a mark that is drawn above or below its row. */
const markKinds: readonly { kind: TimelineMark['kind']; word: string; offset: number }[] = [
  { kind: 'crash', word: 'crash', offset: 0 },
  { kind: 'restart', word: 'restart', offset: 0 },
  { kind: 'throw', word: 'error', offset: 0 },
  { kind: 'timer', word: 'timer', offset: 10 },
  { kind: 'write', word: 'write', offset: -10.5 },
  { kind: 'sync', word: 'sync', offset: -10.5 },
  { kind: 'request', word: 'client request', offset: 11 },
  { kind: 'reply', word: 'response to a client', offset: 11 },
];

const barKinds = ['leader', 'candidate', 'up', 'paused', 'down'] as const;

type BarKind = (typeof barKinds)[number];

function barKindOf({ kind, state }: Span): BarKind {
  const role = roleOf(state);
  return kind === 'up' && (role === 'leader' || role === 'candidate') ? role : kind;
}

interface LegendEntry {
  word: string;
  symbol: ComponentChildren;
}

/** The legend entries for exactly the symbols that a trace uses. `withPast` adds those for the causal past. */
export function legendEntriesOf(model: TraceModel, withPast: boolean): LegendEntry[] {
  const { arrows, rows, bands } = model.drawn;
  const spans = rows.flatMap((row) => row.spans.filter(({ from, to }) => to > from));
  const usedLooks = new Set(strokesOf(arrows, geometryOf(model), 1).map(({ look }) => look));
  const usedMarks = new Set(rows.flatMap((row) => row.marks.map(({ kind }) => kind)));
  const usedBars = new Set(spans.map(barKindOf));
  const hasTerms = spans.some(({ state }) => (termOf(state) ?? 0) > 0);

  const entries: LegendEntry[] = [];
  const add = (isUsed: boolean, word: string, symbol: ComponentChildren): void => {
    if (isUsed) entries.push({ word, symbol });
  };
  for (const { look, word, d } of arrowKinds)
    add(usedLooks.has(look), word, <path class="tl-arrow" data-look={look} d={d} />);
  for (const { kind, word, offset } of markKinds) {
    const d = `M0 ${offset}${markShapes[kind]}`;
    add(usedMarks.has(kind), word, <path class="tl-mark" data-kind={kind} d={d} />);
  }
  for (const is of barKinds) add(usedBars.has(is), is, <BarSymbol is={is} />);
  add(hasTerms, 'a colour for each term', <TermsSymbol />);
  add(bands.length > 0, 'fault', <path class="tl-key-fault" d="M-14 4v-5h28v5" />);
  add(withPast, 'this event', <circle class="tl-here" r="6" />);
  add(withPast, 'faded: not a cause of this event', <path class="tl-arrow tl-key-pale" d={arrow} />);
  return entries;
}

function TermsSymbol() {
  return [1, 2, 3].map((term) => (
    <rect key={term} class={`tl-bar ${hueOf(term)}`} x={term * 9 - 22} y="-4" width="8" height="8" />
  ));
}

function BarSymbol({ is }: { is: BarKind }) {
  if (is === 'down') return <path class="tl-down" d="M-14 0H14" />;
  const half = halfOf({ role: is });
  return (
    <>
      <rect class="tl-bar" data-is={is} x="-14" y={-half} width="28" height={2 * half} />
      {is === 'paused' && (
        <path
          class="tl-hatch"
          d={`M-9 ${half}l6 ${-2 * half}M-1 ${half}l6 ${-2 * half}M7 ${half}l6 ${-2 * half}`}
        />
      )}
    </>
  );
}
