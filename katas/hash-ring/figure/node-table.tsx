import { useRef } from 'preact/hooks';
import { Button } from 'lockstep/figures/parts/button.tsx';
import { cssColour } from './colours.ts';
import type { FigureModel } from './model.ts';
import type { Trace } from './trace.ts';

const weights = [0.5, 1, 2, 4];

/** Lists each node with its load (as a bar, a count and a multiple of the mean) and its controls. */
export function NodeTable({ trace, loads, model }: { trace: Trace; loads: number[]; model: FigureModel }) {
  const tableRef = useRef<HTMLTableElement>(null);
  // The pressed button is removed with its row, so the focus moves to the table.
  const leave = (node: string) => {
    model.leave(node);
    tableRef.current?.focus();
  };
  const mean = trace.after.length / Math.max(1, loads.length);
  const fullScale = Math.max(2 * mean, ...loads);
  return (
    <table class="ring-nodes" ref={tableRef} tabIndex={-1}>
      <caption class="visually-hidden">Keys that each node holds</caption>
      <thead class="visually-hidden">
        <tr>
          {['Node', 'Load', 'Keys', 'Multiple of the mean', 'Weight', 'Leave'].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody style={{ '--mean': mean / fullScale }}>
        {trace.members.map(({ node, weight }, i) => (
          <tr key={node}>
            <th scope="row">
              <span class="ring-swatch" style={{ borderColor: cssColour(node) }}>
                {node}
              </span>
            </th>
            <td class="ring-load" aria-hidden="true">
              <span
                style={{ width: `${(100 * (loads[i] ?? 0)) / fullScale}%`, background: cssColour(node) }}
              />
            </td>
            <td>
              {loads[i]?.toLocaleString('en')}
              {trace.bounds && <span class="ring-bound"> of {trace.bounds[i]?.toLocaleString('en')}</span>}
            </td>
            <td class="ring-multiple">× {((loads[i] ?? 0) / mean).toFixed(2)}</td>
            <td class="needs-script">
              <select
                aria-label={`Weight of ${node}`}
                value={weight}
                onChange={({ currentTarget }) => model.setWeight(node, Number(currentTarget.value))}
              >
                {weights.map((value) => (
                  <option key={value} value={value} selected={value === weight}>
                    {value === 0.5 ? '½' : value}
                  </option>
                ))}
              </select>
            </td>
            <td class="needs-script">
              <Button label={`Let ${node} leave`} onPress={() => leave(node)}>
                Leave
              </Button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
