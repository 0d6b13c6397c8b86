import katex from 'katex';
import { CourseError } from '../../domain/course-error.ts';

/**
 * A formula in TeX as HTML that needs no script, with MathML beside it for screen readers. What TeX does not
 * understand is a `CourseError` that names `file` and, if `source` holds the formula, the line.
 */
export function drawFormula(tex: string | undefined, block: boolean, file: string, source = ''): string {
  if (!tex?.trim()) {
    throw new CourseError(
      `\`${file}\`: a \`<Formula>\` has no \`tex\``,
      'Write `<Formula tex="R + W > N" />`.',
    );
  }
  try {
    return katex.renderToString(tex, { displayMode: block, throwOnError: true, strict: 'error' });
  } catch (error) {
    if (!(error instanceof katex.ParseError)) throw error;
    const line = source.includes(tex) ? `, line ${String(source.split(tex)[0]?.split('\n').length)}` : '';
    const reason = error.rawMessage.replace(/\.$/, '');
    throw new CourseError(
      `\`${file}\`${line}: \`${tex}\` is no formula: ${reason}`,
      'Mend the TeX in `tex="…"`.',
    );
  }
}
