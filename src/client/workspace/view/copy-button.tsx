import { useState } from 'preact/hooks';
import { copyText } from '../../clipboard.ts';

interface CopyButtonProps {
  text: () => string;
  /** What is copied, in a word, for those who cannot see where the button stands. */
  what: string;
}

/** Copies a text, and says that it has. */
export function CopyButton({ text, what }: CopyButtonProps) {
  const [state, setState] = useState<'ready' | 'done' | 'failed'>('ready');
  const copy = (): void => void copyText(text()).then((isCopied) => setState(isCopied ? 'done' : 'failed'));
  return (
    <button type="button" class="link copy" onClick={copy} onBlur={() => setState('ready')}>
      <span role="status">{labels[state]}</span>
      <span class="visually-hidden"> the {what}</span>
    </button>
  );
}

const labels = { ready: 'Copy', done: 'Copied', failed: 'Could not copy' };
