import { useLayoutEffect, useRef } from 'preact/hooks';
import { caretAfter, replacementBetween, type Replacement } from './change.ts';

interface TextBoxProps {
  label: string;
  /** The CSS class of the text area. */
  class: string;
  text: string;
  /** Whether `text` does not yet reflect the latest edit. The box then keeps what was typed. */
  isAhead: boolean;
  onEdit: (edit: Replacement) => void;
}

/** A text area that reports edits, and applies external changes to `text` while preserving the caret. */
export function TextBox({ label, class: className, text, isAhead, onEdit }: TextBoxProps) {
  const host = useRef<HTMLTextAreaElement>(null);
  const lastText = useRef(text);
  const isComposing = useRef(false);
  useLayoutEffect(() => {
    const box = host.current;
    if (!box || isAhead || isComposing.current || box.value === text) return;
    const carets = [box.selectionStart, box.selectionEnd].map((caret) => caretAfter(caret, box.value, text));
    box.value = text;
    if (document.activeElement === box) box.setSelectionRange(carets[0] ?? 0, carets[1] ?? 0);
  });
  useLayoutEffect(() => {
    if (!isAhead && !isComposing.current) lastText.current = text;
  });
  const reportEdit = () => {
    const value = host.current?.value ?? '';
    if (isComposing.current || value === lastText.current) return;
    const edit = replacementBetween(lastText.current, value);
    lastText.current = value;
    onEdit(edit);
  };
  return (
    <textarea
      ref={host}
      class={className}
      rows={2}
      spellcheck={false}
      autocomplete="off"
      aria-label={label}
      defaultValue={text}
      onInput={reportEdit}
      onCompositionStart={() => (isComposing.current = true)}
      onCompositionEnd={() => {
        isComposing.current = false;
        reportEdit();
      }}
    />
  );
}
