import { useState } from 'preact/hooks';
import { plural } from '../../../domain/text.ts';
import type { Listing } from '../../../lab/handlers/console/actions.ts';

/** A button with the size of each table, cache, queue, object store and third party, and the contents of one. */
export function DataBrowser({ listings }: { listings: readonly Listing[] }) {
  const [opened, setOpened] = useState<string>();
  const shown = listings.find(({ name }) => name === opened);
  if (listings.length === 0) return null;
  return (
    <>
      <div class="try-row" role="group" aria-label="Data">
        <b>Data</b>
        {listings.map(({ name, total, unit }) => (
          <button
            key={name}
            type="button"
            class="button"
            aria-expanded={name === opened}
            onClick={() => setOpened(name === opened ? undefined : name)}
          >
            {name} <span class="try-note">{plural(total, unit)}</span>
          </button>
        ))}
      </div>
      {shown && <Contents {...shown} />}
    </>
  );
}

function Contents({ name, unit, columns, rows, total }: Listing) {
  if (total === 0)
    return (
      <p class="try-note">
        {name} has no {unit}s.
      </p>
    );
  return (
    <div class="try-contents" role="region" aria-label={`Contents of ${name}`} tabIndex={0}>
      <table>
        {total > rows.length && (
          <caption>
            {rows.length} of {plural(total, unit)}
          </caption>
        )}
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {row.map((text, column) => (
                <td key={column}>{text}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
