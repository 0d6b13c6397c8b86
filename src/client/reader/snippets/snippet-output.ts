import type { ConsoleLine } from '../../../domain/report.ts';

/** More lines than this are counted, not shown: a page that prints for ever stays readable. */
export const maxLines = 500;

/**
 * Shows the lines a run prints, at most once a frame. `begin` empties the place, `end` completes it; while a run
 * is on, the place is busy, so that a screen reader speaks the whole once and not each line.
 */
export class SnippetOutput {
  readonly #element: HTMLElement;
  readonly #recorded: Node[];
  #buffer: ConsoleLine[] = [];
  #frame = 0;
  count = 0;

  constructor(element: HTMLElement) {
    this.#element = element;
    this.#recorded = [...element.childNodes];
  }

  begin(): void {
    this.#element.ariaBusy = 'true';
    this.#element.replaceChildren();
    this.#buffer = [];
    this.count = 0;
  }

  /** Shows again what stood there first. */
  restore(): void {
    this.begin();
    this.#element.replaceChildren(...this.#recorded);
    this.#element.ariaBusy = 'false';
  }

  add(line: ConsoleLine): void {
    this.count += 1;
    if (this.count > maxLines) return;
    this.#buffer.push(line);
    this.#frame ||= requestAnimationFrame(() => this.#flush());
  }

  end(closing?: ConsoleLine): void {
    this.#flush();
    const hidden = this.count - maxLines;
    if (hidden > 0) this.#write({ level: 'info', text: `… and ${hidden.toLocaleString('en')} more lines` });
    if (closing) this.#write(closing);
    this.#element.ariaBusy = 'false';
  }

  #flush(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    this.#buffer.splice(0).forEach((line) => this.#write(line));
  }

  #write({ level, text }: ConsoleLine): void {
    const line = document.createElement('samp');
    line.className = `line-${level}`;
    line.textContent = `${text}\n`;
    this.#element.append(line);
  }
}
