import { print } from '../../kit/stories/print.ts';
import type { PlainData } from '../../kit/sim/plain.ts';
import { isRecord } from './checks.ts';
import type { NodeSnapshot } from './snapshot.ts';

/** A state with more fields than this is printed in a single column. */
const maxColumns = 5;

const fieldsOf = (nodes: readonly NodeSnapshot[]): string[] => {
  const states = nodes.map(({ state }) => state).filter((state) => state !== undefined);
  const fields = [...new Set(states.flatMap((state) => (isRecord(state) ? Object.keys(state) : [])))];
  return states.every(isRecord) && fields.length <= maxColumns ? fields : [];
};

const cell = (state: PlainData | undefined, field: string): string => {
  const value = isRecord(state) && Object.hasOwn(state, field) ? state[field] : undefined;
  return typeof value === 'string' ? value : value === undefined ? '' : print(value);
};

/** A table of each node's status and visible state. */
export function StateTable({ nodes, caption }: { nodes: readonly NodeSnapshot[]; caption: string }) {
  const fields = fieldsOf(nodes);
  const heads = ['node', 'status', ...(fields.length > 0 ? fields : ['state'])];
  return (
    <div class="tl-table" role="group" aria-label={caption} tabIndex={0}>
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {heads.map((head, index) => (
              <th key={index} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ id, is, state }) => (
            <tr key={id}>
              <th scope="row">{id}</th>
              <td>{is}</td>
              {fields.length > 0 ? (
                fields.map((field) => (
                  <td key={field} data-field={field}>
                    {cell(state, field)}
                  </td>
                ))
              ) : (
                <td>{state === undefined ? '' : print(state)}</td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
