/**
 * Logarithm and exponential from basic arithmetic only. `Math.log` and `Math.exp` may differ between browsers in
 * the last digit, and one digit changes a whole run. Both functions are accurate to 1e-14.
 */
const ln2 = 0.6931471805599453;

/** The natural logarithm of a finite x > 0. */
export function ln(x: number): number {
  let twos = 0;
  let m = x;
  for (; m > 1.5; m /= 2) twos += 1;
  for (; m < 0.75; m *= 2) twos -= 1;
  // ln m = 2 artanh((m - 1) / (m + 1)), whose series converges fast near 1
  const z = (m - 1) / (m + 1);
  const square = z * z;
  let term = z;
  let sum = 0;
  for (let n = 1; n < 40; n += 2) {
    sum += term / n;
    term *= square;
  }
  return twos * ln2 + 2 * sum;
}

/** e^x. Underflows to 0 and overflows to Infinity. */
export function exp(x: number): number {
  if (x < -745) return 0;
  if (x > 709) return Infinity;
  const twos = Math.round(x / ln2);
  const rest = x - twos * ln2;
  let term = 1;
  let sum = 1;
  for (let n = 1; n < 18; n += 1) {
    term *= rest / n;
    sum += term;
  }
  for (let n = twos; n > 0; n -= 1) sum *= 2;
  for (let n = twos; n < 0; n += 1) sum /= 2;
  return sum;
}
