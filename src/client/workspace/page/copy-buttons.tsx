import { render } from 'preact';
import { CopyButton } from '../view/copy-button.tsx';

/** Puts a button into each piece of code of the brief that copies it; the function that comes back takes them away. */
export function addCopyButtons(page: HTMLElement): () => void {
  const places = [...page.querySelectorAll<HTMLElement>('#pane-brief pre.astro-code > code')].map((code) => {
    const place = document.createElement('span');
    place.className = 'copy-place';
    code.before(place);
    render(<CopyButton text={() => code.textContent} what="code" />, place);
    return place;
  });
  return () => places.forEach((place) => place.remove());
}
