import { codesOf, evenChance } from './birthdays.ts';

const grouped = (value: number): string => value.toLocaleString('en');

/** How soon a collision is likely, for codes of 1 to 7 characters. The selected length is highlighted. */
export function BirthdayTable({ letters }: { letters: number }) {
  return (
    <table class="url-birthdays">
      <caption class="visually-hidden">How many links until two draw one code</caption>
      <thead>
        <tr>
          <th scope="col">Letters</th>
          <th scope="col">Codes</th>
          <th scope="col">A collision is as likely as not at</th>
        </tr>
      </thead>
      <tbody>
        {[1, 2, 3, 4, 5, 6, 7].map((length) => (
          <tr key={length} class={length === letters ? 'is-chosen' : undefined}>
            <th scope="row">{length}</th>
            <td>{grouped(codesOf(length))}</td>
            <td>{grouped(evenChance(codesOf(length)))} links</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
