import { escapeHtml } from '../../../domain/text.ts';

/** Markup that is safe to put into a page as it is. */
export class Html {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

type HtmlValue = string | number | Html | undefined | readonly HtmlValue[];

/** Markup with values in it; a value that is no markup itself is shown as it is written, whatever a learner put there. */
export const html = (parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html =>
  new Html(parts.map((part, index) => (index === 0 ? '' : render(values[index - 1])) + part).join(''));

function render(part: HtmlValue): string {
  if (part instanceof Html) return part.text;
  if (Array.isArray(part)) return (part as readonly HtmlValue[]).map(render).join('');
  return escapeMarkup(String(part ?? ''));
}

/** Text for HTML and XML; characters that neither can hold are replaced. */
export const escapeMarkup = (text: string): string =>
  escapeHtml(
    text
      .replace(/\p{Surrogate}/gu, '\uFFFD')
      // XML 1.0 cannot represent these.
      .replace(/[\0-\x08\x0B\x0C\x0E-\x1F\uFFFE\uFFFF]/g, '\uFFFD'),
  );
