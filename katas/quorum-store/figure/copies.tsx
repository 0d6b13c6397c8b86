import { hueOf } from '../../../src/figures/timeline/ballot.ts';
import type { NodeNow } from '../../../src/figures/timeline/snapshot.ts';
import { CLIENTS, OWNERS, visits } from './clients.ts';
import { fieldOf, inWords, textsOf } from './seen.ts';
import './copies.css';

const puts = visits.flatMap(({ value }) => value ?? []);

/** Lists each node's values and each client's last request. A value has the same colour everywhere. */
export function Copies({ nodes }: { nodes: readonly NodeNow[] }) {
  return (
    <dl class="copies">
      {nodes.map((node) => (
        <div key={node.id}>
          <dt>{node.id}</dt>
          <dd>{node.is === 'down' ? 'down' : <Held node={node} />}</dd>
        </div>
      ))}
      {Object.entries(CLIENTS).map(([id, name]) => {
        const last = fieldOf(nodes.find((node) => node.id === id)?.state, 'client');
        return (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              through {id}
              {typeof last === 'string' && last !== '' && `: ${last}`}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

function Held({ node: { id, state } }: { node: NodeNow }) {
  const [values, owners] = [textsOf(state, 'stored'), textsOf(state, 'hinted')];
  if (values.length + owners.length === 0) return <>{OWNERS.includes(id) ? 'no value' : 'not an owner'}</>;
  return (
    <>
      {values.map((value, i) => (
        <span key={i} class={`copies-value ${hueOf(puts.indexOf(value) + 1)}`}>
          {value}
        </span>
      ))}
      {owners.length > 0 && <span class="copies-hint">hint for {inWords(owners)}</span>}
    </>
  );
}
