import { useLayoutEffect, useRef } from 'preact/hooks';

/** Listens for keys in the element that gets the returned ref or, if it is in a dialog, in that whole dialog. */
export function useKeys(onKey: (event: KeyboardEvent) => void) {
  const root = useRef<HTMLDivElement>(null);
  const latest = useRef(onKey);
  latest.current = onKey;
  useLayoutEffect(() => {
    const target: HTMLElement | null = root.current?.closest('dialog') ?? root.current;
    const listener = (event: KeyboardEvent): void => latest.current(event);
    target?.addEventListener('keydown', listener);
    return () => target?.removeEventListener('keydown', listener);
  }, []);
  return root;
}
