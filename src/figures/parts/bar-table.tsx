import type { Hue } from './plot.tsx';
import './plot.css';
import './bar-table.css';

/** A row with text cells and stacked bars. Each `share` is a fraction of the full width, from 0 to 1. */
export interface BarRow {
  name: string;
  cells: readonly string[];
  bars: readonly { share: number; hue: Hue; look?: 'full' | 'hatched' }[];
  /** Emphasises a baseline or a total. */
  strong?: boolean;
}

interface BarTableProps {
  caption: string;
  /** Column headers: one for the names, then one per cell. */
  heads: readonly string[];
  rows: readonly BarRow[];
}

/** Numbers in a table, with bars beside them. */
export function BarTable({ caption, heads, rows }: BarTableProps) {
  return (
    <table class="bar-table">
      <caption class="visually-hidden">{caption}</caption>
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
          <td aria-hidden="true" />
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, cells, bars, strong }) => (
          <tr key={name} class={strong ? 'is-strong' : undefined}>
            <th scope="row">{name}</th>
            {cells.map((cell, index) => (
              <td key={index}>{cell}</td>
            ))}
            <td class="bar-cell" aria-hidden="true">
              {bars.map(({ share, hue, look = 'full' }, index) => (
                <i
                  key={index}
                  class={`hue-${hue} is-${look}`}
                  style={{ width: `${Math.min(1, share) * 100}%` }}
                />
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
