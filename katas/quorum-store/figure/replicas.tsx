import { hueOf } from 'lockstep/figures/timeline/ballot.ts';
import type { NodeSnapshot } from 'lockstep/figures/timeline/snapshot.ts';
import { CLIENTS, OWNERS, workload } from './clients.ts';
import { fieldOf, formatValues, stringsOf } from './values.ts';
import './replicas.css';

const puts = workload.flatMap(({ value }) => value ?? []);

/** Lists each node's values and each client's last request. A value has the same colour everywhere. */
export function Replicas({ nodes }: { nodes: readonly NodeSnapshot[] }) {
  return (
    <dl class="copies">
      {nodes.map((node) => (
        <div key={node.id}>
          <dt>{node.id}</dt>
          <dd>{node.is === 'down' ? 'down' : <StoredValues node={node} />}</dd>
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

function StoredValues({ node: { id, state } }: { node: NodeSnapshot }) {
  const values = stringsOf(state, 'stored');
  const owners = stringsOf(state, 'hinted');
  if (values.length + owners.length === 0) return <>{OWNERS.includes(id) ? 'no value' : 'not a replica'}</>;
  return (
    <>
      {values.map((value, i) => (
        <span key={i} class={`copies-value ${hueOf(puts.indexOf(value) + 1)}`}>
          {value}
        </span>
      ))}
      {owners.length > 0 && <span class="copies-hint">hint for {formatValues(owners)}</span>}
    </>
  );
}
