import './estimate-table.css';

export interface EstimateStep {
  name: string;
  calculation: string;
  result: string;
  /** The exponent of the power of two that is nearest to the result. */
  power?: number | undefined;
}

/** A back-of-the-envelope estimate, with one row per step. */
export function EstimateTable({ steps }: { steps: readonly EstimateStep[] }) {
  const hasPowers = steps.some(({ power }) => power !== undefined);
  return (
    <table class="plain-table envelope">
      <caption class="visually-hidden">The estimate, step by step</caption>
      <thead>
        <tr>
          <th scope="col">quantity</th>
          <th scope="col">calculation</th>
          <th scope="col">result</th>
          {hasPowers && (
            <th scope="col">
              near 2<sup>n</sup>
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {steps.map(({ name, calculation, result, power }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{calculation}</td>
            <td>
              <strong>{result}</strong>
            </td>
            {hasPowers && (
              <td>
                {power !== undefined && (
                  <>
                    2<sup>{power}</sup>
                  </>
                )}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
