const powers = [
  [7, '128', 'characters in ASCII'],
  [8, '256', 'values of a byte'],
  [10, '1,024: a thousand', '1 KiB; 2.4 % more than a kB'],
  [16, '65,536', 'ports per IP address'],
  [20, '1.05 million', '1 MiB; 4.9 % more than an MB'],
  [30, '1.07 billion', '1 GiB; 7.4 % more than a GB'],
  [32, '4.29 billion', 'IPv4 addresses; values of a 32-bit id'],
  [40, '1.1 trillion', '1 TiB; 10 % more than a TB'],
  [50, '1.13 quadrillion', '1 PiB; 13 % more than a PB'],
  [63, '9.2 quintillion', 'the highest signed 64-bit id'],
] as const;

/** A collapsible table of the powers of two that are common in estimates. */
export function PowersOfTwo() {
  return (
    <details class="envelope-powers">
      <summary>Powers of two, and where you meet them</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">power</th>
            <th scope="col">value</th>
            <th scope="col">where you meet it</th>
          </tr>
        </thead>
        <tbody>
          {powers.map(([power, value, meaning]) => (
            <tr key={power}>
              <th scope="row">
                2<sup>{power}</sup>
              </th>
              <td>{value}</td>
              <td>{meaning}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        1 kB is 1,000 bytes, 1 KiB is 1,024. Network speeds are in bits: 1 Gb/s is 125 MB/s. A day has 86,400
        s, nearly 10⁵, and a year 3.2 × 10⁷.
      </p>
    </details>
  );
}
