import { renewal } from '../../loading/renewal.ts';

/** Who has touched nothing for so many ms has let go of the page. */
const quietMs = 5_000;

const fields = 'textarea, input:not([type]), input:is([type=text], [type=search], [type=url])';
/** In a dialog one may be waiting for just what is missing. */
const writing = `:is(${fields}, input[type=number], select, .monaco-editor):not(dialog *)`;
/** Text in these places is kept by whoever owns it, or was given up. */
const cared = '.monaco-editor, [data-carried], dialog:not([open])';

let touchedAt = -Infinity;
const typedIn = new Set<HTMLInputElement>();

/** Begins to notice what somebody does to the page. */
export function watchHands(): void {
  const touch = (): void => void (touchedAt = performance.now());
  for (const kind of ['pointerdown', 'pointermove', 'keydown', 'focusin', 'input', 'wheel'])
    addEventListener(kind, touch, { capture: true, passive: true });
  addEventListener('scroll', touch);
  addEventListener('input', noteText, true);
}

function noteText({ target }: Event): void {
  if (target instanceof Element && target.matches(fields)) typedIn.add(target as HTMLInputElement);
}

/** Whether nobody has touched the page for a while, or nobody sees it. */
export const isQuiet = (): boolean => document.hidden || performance.now() - touchedAt >= quietMs;

/** Whether a reload would lose or interrupt something, however long the page has been quiet. */
export const isHeld = (): boolean =>
  isInHand() || hasLooseText() || !dispatchEvent(new Event(renewal.proposed, { cancelable: true }));

/** Who thinks with the caret in a text may type at any moment. */
function isInHand(): boolean {
  if (document.hidden || !document.hasFocus()) return false;
  const isSelecting = getSelection()?.isCollapsed === false;
  return (
    isSelecting || Boolean(document.activeElement?.closest(writing) ?? document.querySelector(':active'))
  );
}

const hasLooseText = (): boolean =>
  [...typedIn].some((field) => field.isConnected && field.value !== '' && !field.closest(cared));
