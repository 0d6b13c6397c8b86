import { render } from 'preact';
import { CopyButton } from '../view/copy-button.tsx';

/** Puts a button into each piece of code of the brief that copies it; the function that comes back takes them away. */
export function addCopyButtons(page: HTMLElement): () => void {
  const containers = [...page.querySelectorAll<HTMLElement>('#pane-brief pre.astro-code > code')].map((code) => {
    const element = document.createElement('span');
    element.className = 'copy-place';
    code.before(element);
    render(<CopyButton text={() => code.textContent} what="code" />, element);
    return element;
  });
  return () => containers.forEach((element) => element.remove());
}
