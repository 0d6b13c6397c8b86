import { exact } from '../../figures/parts/quantity.ts';
import type { Design } from '../model/design.ts';
import type { Part } from '../model/parts.ts';
import { box } from './box.ts';
import type { Layout } from './layout.ts';
import type { Measured } from '../model/play.ts';
import { countOf, stateOf, titleOf, works } from './labels.ts';
import './picture.css';

interface PictureProps {
  design: Design;
  layout: Layout;
  load: number;
  /** Without it, the parts are empty. */
  measured?: Measured | undefined;
  /** Whether the learner's own code does a part. */
  isOwn?: (part: Part) => boolean;
  /** What the parts are picked for. */
  label: string;
  picked: string | undefined;
  onPick: (id: string) => void;
}

/** A design as boxes and arrows; each box fills up as its cores get busy. */
export function Picture({ design, layout, load, measured, isOwn, label, picked, onPick }: PictureProps) {
  const { width, height, places, ways } = layout;
  return (
    <div class="lab-picture" style={{ width: `${String(width)}px`, height: `${String(height)}px` }}>
      <svg width={width} height={height} aria-hidden="true">
        <defs>
          <marker
            id="lab-arrow"
            viewBox="0 0 8 8"
            refX="7"
            refY="4"
            markerWidth="7"
            markerHeight="7"
            orient="auto"
          >
            <path d="M1 1L7 4L1 7" />
          </marker>
        </defs>
        {ways.map(({ from, to, path }) => (
          <path key={`${from} ${to}`} d={path} marker-end="url(#lab-arrow)" />
        ))}
      </svg>
      <ul aria-label={label}>
        {Object.entries(design.parts).map(([id, part]) => {
          const [x, y] = places[id] ?? [0, 0];
          const style = {
            transform: `translate(${String(x - box.width / 2)}px, ${String(y - box.height / 2)}px)`,
            width: `${String(box.width)}px`,
            height: `${String(box.height)}px`,
          };
          return (
            <li key={id} style={style}>
              <button
                type="button"
                aria-pressed={id === picked}
                onClick={() => {
                  onPick(id);
                }}
              >
                <Box
                  part={part}
                  title={titleOf(design, id)}
                  state={stateOf(part, measured?.parts[id], load)}
                  busy={works(part) ? (measured?.parts[id]?.busy ?? 0) : 0}
                  broken={id === measured?.gives?.part}
                  own={isOwn?.(part) ?? false}
                />
              </button>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

interface BoxProps {
  part: Part;
  title: string;
  state: string;
  busy: number;
  broken: boolean;
  own: boolean;
}

function Box({ part, title, state, busy, broken, own }: BoxProps) {
  const count = countOf(part);
  const looks = ['lab-part', `is-${part.kind}`, count > 1 && 'is-many', broken && 'is-broken'];
  return (
    <span class={looks.filter(Boolean).join(' ')}>
      <i style={{ '--busy': `${String(Math.round(Math.min(1, busy) * 100))}%` }} aria-hidden="true" />
      <strong>{title}</strong>
      {(state || count > 1 || broken) && (
        <small>
          {[count > 1 && `×${exact(count)}`, state].filter(Boolean).join(' · ')}
          {works(part) && state && <span class="visually-hidden"> busy</span>}
          {broken && (
            <>
              <span aria-hidden="true"> ✕</span>
              <span class="visually-hidden">, gives way</span>
            </>
          )}
        </small>
      )}
      {own && <small class="lab-own">your code</small>}
    </span>
  );
}
