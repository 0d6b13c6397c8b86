import { diffLines, type DiffLine } from '../verdict/diff.ts';

const names: Record<DiffLine['side'], string> = {
  both: '',
  expected: 'expected',
  received: 'received',
};

/** Expected and received beneath each other, line by line, with the words marked in which they differ. */
export function DiffView({ expected, received }: { expected: string; received: string }) {
  return (
    <table class="difference">
      <caption class="visually-hidden">Expected and received</caption>
      <tbody>
        {diffLines(expected, received).map(({ side, segments }, index, lines) => (
          <tr key={index} data-side={side}>
            <th scope="row">
              {lines[index - 1]?.side === side ? (
                <span class="visually-hidden">{names[side]}</span>
              ) : (
                names[side]
              )}
            </th>
            <td>
              <code>
                {segments.map(({ text, differs }, piece) => (differs ? <mark key={piece}>{text}</mark> : text))}
              </code>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
