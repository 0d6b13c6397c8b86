import { format } from 'vitest/internal/browser';
import { truncate } from '../../domain/text.ts';
import type { ConsoleLine } from '../../domain/report.ts';
import { isTracingNode, traceLog } from '../../kit/sim/node-logs.ts';
import { testCase } from '../../kit/test-case.ts';
import { truncationNotice } from '../core/events.ts';

/** Output limits for one run, in lines and characters. Output beyond them is dropped. */
const maxLines = 2_000;
const maxLineLength = 8_000;
const maxLength = 256_000;

type Level = ConsoleLine['level'];

/**
 * A console that formats each line as a terminal would and passes it to `emit`. Output is limited, so that a
 * loop cannot flood the page. A line that a simulated node prints also goes into the simulation's trace.
 * Each `currentTest` that loses output gets a notice.
 */
export function createConsole(
  emit: (level: Level, text: string) => void,
  currentTest: () => string | undefined = () => undefined,
): Console {
  const notified = new Set<string | undefined>();
  let lines = 0;
  let length = 0;
  let indent = '';
  const timers = new Map<string, number>();
  const counts = new Map<string, number>();

  const isFull = (): boolean => lines > maxLines || length > maxLength;
  const isMuted = (): boolean => notified.has(currentTest());
  const print = (level: Level, text: string): void => {
    traceLog(text);
    if (isMuted() || testCase.current.isRepeat) return;
    lines += 1;
    length += text.length;
    if (!isFull()) return emit(level, clip(indent + text));
    notified.add(currentTest());
    emit('warn', truncationNotice);
  };
  const write =
    (level: Level) =>
    (...args: unknown[]): void => {
      // Formatting is slow, and a chaos test may log a million lines.
      if (!isMuted() || isTracingNode()) print(level, formatArguments(args));
    };
  const count = (label = 'default'): void => {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    print('log', `${label}: ${String(counts.get(label))}`);
  };
  const elapsed = (label = 'default'): void =>
    print('log', `${label}: ${(performance.now() - (timers.get(label) ?? performance.now())).toFixed(1)} ms`);
  const group = (...args: unknown[]): void => {
    if (args.length > 0) print('log', formatArguments(args));
    indent += '  ';
  };

  return {
    log: write('log'),
    info: write('info'),
    warn: write('warn'),
    error: write('error'),
    debug: write('debug'),
    trace: write('debug'),
    dir: (value: unknown) => print('log', formatArguments([value])),
    dirxml: write('log'),
    table: (rows: unknown) => print('log', formatArguments([rows])),
    assert: (ok?: unknown, ...args: unknown[]) => {
      if (!ok) print('error', `Assertion failed${args.length > 0 ? `: ${formatArguments(args)}` : ''}`);
    },
    count,
    countReset: (label = 'default') => void counts.delete(label),
    group,
    groupCollapsed: group,
    groupEnd: () => {
      indent = indent.slice(2);
    },
    time: (label = 'default') => void timers.set(label, performance.now()),
    timeLog: elapsed,
    timeEnd: (label = 'default') => {
      elapsed(label);
      timers.delete(label);
    },
    clear: () => undefined,
  } as unknown as Console;
}

/** As in Node. After a template, Vitest's `format` would print `10n` as `10`, and without one it quotes strings. */
function formatArguments(args: unknown[]): string {
  const [first] = args;
  const specifiers = typeof first === 'string' ? first.replaceAll('%%', '').match(/%[sdjifoOc]/g) : undefined;
  const used = specifiers === undefined ? 0 : 1 + (specifiers?.length ?? 0);
  try {
    const rest = args.slice(used).map((value) => (typeof value === 'string' ? value : format([value])));
    return [...(used > 0 ? [format(args.slice(0, used))] : []), ...rest].join(' ');
  } catch {
    return '[a value that cannot be printed]';
  }
}

const clip = (text: string): string =>
  text.length > maxLineLength ? `${truncate(text, maxLineLength)} (${String(text.length)} characters)` : text;
