import type { NodeSnapshot } from 'lockstep/figures/timeline/snapshot.ts';
import { fieldOf, serviceConfig, unitsIn } from './setup.ts';
import './inventory.css';

/** Buggy code can report any number of units; only this many fit. */
const MAX_BOXES = 6;
const kinds = ['taken', 'held', 'free'] as const;

const boxesOf = (state: unknown): string[] =>
  kinds
    .flatMap((kind) => Array.from({ length: Math.min(MAX_BOXES, unitsIn(state)[kind]) }, () => kind))
    .slice(0, MAX_BOXES);

function describeUnits({ state }: NodeSnapshot): string {
  if (state === undefined) return 'down';
  const { free, held, taken } = unitsIn(state);
  const waited = fieldOf(state, 'waited');
  if (held === 0) return `${taken} taken, ${free} free`;
  return typeof waited === 'number' && waited > 0 ? `${held} held for ${waited} ms` : `${held} held`;
}

/** The units of each service, and how long it has been holding any. */
export function Inventory({ nodes }: { nodes: readonly NodeSnapshot[] }) {
  const ids = nodes.map(({ id }) => id);
  return (
    <div class="shelves" role="group" aria-label="The units of each service">
      {nodes.slice(1).map((node) => (
        <p key={node.id} class="shelves-row">
          <span>{serviceConfig(node.id, ids).role}</span>
          <span class="shelves-units hue-0" aria-hidden="true">
            {boxesOf(node.state).map((kind, i) => (
              <span key={i} data-is={kind} />
            ))}
          </span>
          <span>{describeUnits(node)}</span>
        </p>
      ))}
    </div>
  );
}
