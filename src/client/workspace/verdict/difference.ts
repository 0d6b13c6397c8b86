/** A stretch of a line; `differs` where the other side has something else. */
export interface Piece {
  text: string;
  differs: boolean;
}

/** One printed line: on both sides alike, or on one of them. */
export interface DifferenceLine {
  side: 'both' | 'expected' | 'received';
  pieces: Piece[];
}

/** Beyond this many lines, or words, on a side no longest common subsequence is sought: its table grows with the square. */
const longest = 400;

/** Compares two printed values line by line; lines that stand opposite each other are compared word by word. */
export function difference(expected: string, received: string): DifferenceLine[] {
  const [left, right] = [expected.split('\n'), received.split('\n')];
  const lines: DifferenceLine[] = [];
  let [onlyLeft, onlyRight]: [string[], string[]] = [[], []];
  const flush = () => {
    lines.push(...opposite(onlyLeft, onlyRight));
    [onlyLeft, onlyRight] = [[], []];
  };
  for (const step of commonSteps(left, right)) {
    if (step.side === 'expected') onlyLeft.push(step.text);
    else if (step.side === 'received') onlyRight.push(step.text);
    else {
      flush();
      lines.push({ side: 'both', pieces: [{ text: step.text, differs: false }] });
    }
  }
  flush();
  return lines;
}

type Step = { side: DifferenceLine['side']; text: string };

/** The lines of both sides in one order, those of a longest common subsequence together. */
function commonSteps(left: readonly string[], right: readonly string[]): Step[] {
  const all = (side: Step['side'], texts: readonly string[]) => texts.map((text) => ({ side, text }));
  if (left.length > longest || right.length > longest)
    return [...all('expected', left), ...all('received', right)];
  const lengths = commonLengths(left, right);
  const steps: Step[] = [];
  let [i, j] = [0, 0];
  while (i < left.length && j < right.length) {
    const [a, b] = [left[i] as string, right[j] as string];
    if (a === b) {
      steps.push({ side: 'both', text: a });
      i += 1;
      j += 1;
    } else if (at(lengths, i + 1, j) >= at(lengths, i, j + 1)) {
      steps.push({ side: 'expected', text: a });
      i += 1;
    } else {
      steps.push({ side: 'received', text: b });
      j += 1;
    }
  }
  return [...steps, ...all('expected', left.slice(i)), ...all('received', right.slice(j))];
}

const at = (table: readonly number[][], i: number, j: number): number => table[i]?.[j] ?? 0;

/** `table[i][j]`: how many lines `left` from `i` and `right` from `j` have in common, in order. */
function commonLengths(left: readonly string[], right: readonly string[]): number[][] {
  const table = Array.from({ length: left.length + 1 }, () => new Array<number>(right.length + 1).fill(0));
  for (let i = left.length - 1; i >= 0; i -= 1) {
    for (let j = right.length - 1; j >= 0; j -= 1) {
      const row = table[i] as number[];
      row[j] =
        left[i] === right[j]
          ? at(table, i + 1, j + 1) + 1
          : Math.max(at(table, i + 1, j), at(table, i, j + 1));
    }
  }
  return table;
}

/** Lines without a twin, in pairs as far as they go. */
function opposite(left: readonly string[], right: readonly string[]): DifferenceLine[] {
  const pairs = left.map((text, index) => compareLines(text, right[index]));
  const back = right.map((text, index) => pairs[index]?.[1] ?? [{ text, differs: true }]);
  return [
    ...pairs.map(([pieces]) => ({ side: 'expected' as const, pieces })),
    ...back.map((pieces) => ({ side: 'received' as const, pieces })),
  ];
}

/** A value, a word, or a sign: a short text in quotes is one, for half of `'n2'` says nothing. */
const word = /'(?:[^'\\]|\\.){0,24}'|[\w$]+(?:\.\d+)?|,? +|[^]/gu;

/** The commas and blanks around what differs are not worth a mark. */
function withoutEdges(piece: Piece): Piece[] {
  const [, before = '', text = '', after = ''] = /^([, ]*)([^]*?)([, ]*)$/.exec(piece.text) ?? [];
  if (!piece.differs || text === '') return [piece];
  const edges = [before, after].map((edge) => (edge === '' ? [] : [{ text: edge, differs: false }]));
  return [...(edges[0] ?? []), { text, differs: true }, ...(edges[1] ?? [])];
}

/** Two lines word by word, each with the words marked that the other lacks. */
function compareLines(expected: string, received: string | undefined): [Piece[], Piece[]] {
  if (received === undefined) return [[{ text: expected, differs: true }], []];
  const steps = commonSteps(expected.match(word) ?? [], received.match(word) ?? []);
  // Where no word is on both sides, everything differs: marks would say nothing.
  if (!steps.some(({ side, text }) => side === 'both' && /[\p{L}\p{N}]/u.test(text)))
    return [[{ text: expected, differs: false }], [{ text: received, differs: false }]];
  const piecesOf = (side: Step['side']): Piece[] => {
    const pieces: Piece[] = [];
    for (const step of steps.filter((one) => one.side === 'both' || one.side === side)) {
      const differs = step.side === side;
      const last = pieces.at(-1);
      if (last?.differs === differs) last.text += step.text;
      else pieces.push({ text: step.text, differs });
    }
    return pieces.flatMap(withoutEdges);
  };
  return [piecesOf('expected'), piecesOf('received')];
}
