/** Coerces and formats untrusted values from the learner's code. */

export const plainCopy = (value: unknown): unknown => {
  const json = JSON.stringify(value) as string | undefined;
  if (json === undefined) throw new TypeError('what is sent must be plain data');
  return JSON.parse(json) as unknown;
};

export const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : `(no text: ${String(value)})`;

export const numberOf = (value: unknown): number => (typeof value === 'number' ? value : NaN);

export const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;

export const messageOf = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : String(error);

const LONGEST = 14;

export const quote = (text: string): string => {
  const characters = [...text];
  const shown = characters.length > LONGEST ? `${characters.slice(0, LONGEST - 1).join('')}…` : text;
  return `‘${shown}’`;
};

interface Walk {
  at: number;
  told: string[];
}

const step = ({ at, told }: Walk, part: unknown): Walk => {
  if (typeof part === 'number') return { at: at + part, told };
  if (typeof part === 'string') return { at, told: [...told, `${quote(part)} at ${at}`] };
  const count = numberOf(fieldOf(part, 'delete'));
  return { at: at + count, told: [...told, Number.isNaN(count) ? '?' : `−${count} at ${at}`] };
};

/** Summarises an operation: its inserts and deletes, at their positions in the original text. */
export const tellOperation = (operation: unknown): string => {
  if (!Array.isArray(operation)) return 'no operation';
  const { told } = operation.reduce<Walk>(step, { at: 0, told: [] });
  return told.length > 0 ? told.join(', ') : 'nothing';
};
