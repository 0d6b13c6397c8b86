const note = Object.assign(document.createElement('p'), { className: 'page-trouble', role: 'alert' });

/** What is wrong, by who has said it. The note shows the one that began last. */
const troubles = new Map<object, (string | Node)[]>();

export const button = (textContent: string, onclick: () => void): HTMLButtonElement =>
  Object.assign(document.createElement('button'), { className: 'button', textContent, onclick });

const close = button('Close', () => note.remove());

/** Says at the foot of the window what is missing, in place of what `speaker` has said before. */
export function say(speaker: object, ...content: (string | Node)[]): void {
  troubles.set(speaker, content);
  document.body.append(note);
  show();
}

/** Whether the note is there: something is wrong, and nobody has closed it. */
export const isShown = (): boolean => note.isConnected;

export function takeBack(speaker: object): void {
  if (troubles.delete(speaker)) show();
}

function show(): void {
  const content = [...troubles.values()].at(-1);
  if (content) note.replaceChildren(...content, close);
  else note.remove();
}
