import { describeWait } from './describe.ts';
import type { Step } from './trace.ts';

const maxRows = 8;

/** The most recent requests, oldest first, each with the clock and the ID or the wait. */
export function StepTable({ steps }: { steps: readonly Step[] }) {
  const requests = steps.filter(({ move }) => move === 'id' || move === 'fill').slice(-maxRows);
  return (
    <table class="id-steps">
      <thead>
        <tr>
          <th scope="col">Clock</th>
          <th scope="col">Id</th>
          <th scope="col">Time, machine, sequence</th>
        </tr>
      </thead>
      <tbody>
        {requests.map(({ clock, id, text, waitMs, made, fault }, index) => (
          <tr key={index} class={fault ? 'is-wrong' : undefined}>
            <td>{clock} ms</td>
            <td>
              {made > 1 && `${made.toLocaleString('en')} ids, the last `}
              {text !== undefined && <code>{text}</code>}
              {waitMs !== undefined && (
                <em>
                  {made > 0 && ', then '}
                  {describeWait(waitMs)}
                </em>
              )}
              {fault && <strong> × {fault}</strong>}
            </td>
            <td>{id && `${id.time} ms, ${id.machine}, ${id.sequence.toLocaleString('en')}`}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
