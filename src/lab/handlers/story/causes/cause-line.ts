/** The line of the handlers that a cause points to. */
import type { Step } from '../../trail.ts';
import { callsBefore } from './facts.ts';

/** Of the lines that the text names, the closest before its step: a crash has no line, and a commit not that of its write. */
export function lineOfCause(step: Step, text: string): number | undefined {
  const prose = text.replaceAll(/`[^`]*`/g, '');
  const named = [...prose.matchAll(/\bline (\d+)/g)].map(([, line]) => Number(line));
  const own = [...callsBefore(step), step].flatMap(({ line }) => line ?? []);
  return own.findLast((line) => named.includes(line)) ?? named[0] ?? own.at(-1);
}

/** Where a handler begins: as a member of the default export, or else as a declaration, or else at that export. */
export function lineOfHandler(source: string, handler: string): number {
  const lines = source.split('\n');
  const start = Math.max(
    0,
    lines.findIndex((line) => line.includes('export default')),
  );
  const member = /^\s*(?:async\s+)?([\w$]+)\s*(?:\(|:\s*(?:async|function|\())/;
  const declaration = /^(?:export\s+)?(?:async\s+)?(?:function|const)\s+([\w$]+)/;
  const candidates = [
    lines.findIndex((line, index) => index > start && member.exec(line)?.[1] === handler),
    lines.findIndex((line) => (declaration.exec(line) ?? member.exec(line))?.[1] === handler),
  ];
  return (candidates.find((index) => index >= 0) ?? start) + 1;
}
