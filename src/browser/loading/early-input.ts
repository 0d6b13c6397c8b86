/**
 * Hydration resets the fields of a figure. This records what was entered before it and replays that afterwards. If the
 * figure never loads, the browser asks before discarding typed text.
 */
export function keepEarlyInput(): void {
  const pending = new Map<HTMLInputElement, { island: Element; value: string }>();
  const record = ({ target }: Event): void => {
    const field = target as HTMLInputElement;
    const island = field.closest?.('astro-island[ssr]');
    if (island) pending.set(field, { island, value: field.value });
  };
  const replay = ({ target }: Event): void => {
    for (const [field, { island, value }] of pending) {
      if (island !== target || !field.isConnected) continue;
      pending.delete(field);
      field.value = value;
      for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, { bubbles: true }));
    }
  };
  const isText = (field: Element): boolean =>
    field.isConnected && field.matches('textarea, [type=text], [type=number]');
  addEventListener('input', record, true);
  addEventListener('astro:hydrate', replay, true);
  addEventListener('beforeunload', (event) => {
    if ([...pending.keys()].some(isText)) event.preventDefault();
  });
}
