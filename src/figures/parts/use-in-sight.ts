import { useEffect, useRef, type MutableRef } from 'preact/hooks';

/** Calls `onLeave` when the element leaves the viewport, so that playback can pause. */
export function useInSight<E extends Element>(rest: () => void): MutableRef<E | null> {
  const host = useRef<E>(null);
  const latest = useRef(rest);
  latest.current = rest;
  useEffect(() => {
    if (!host.current) return;
    const observer = new IntersectionObserver(([entry]) => {
      if (entry && !entry.isIntersecting) latest.current();
    });
    observer.observe(host.current);
    return () => observer.disconnect();
  }, []);
  return host;
}
