import { useLayoutEffect, useRef, type MutableRef } from 'preact/hooks';
import { wantsLessMotion } from './player.ts';

/**
 * Animates an element's children, identified by `data-key`, from their previous positions to their new ones
 * over `ms` milliseconds. Does nothing if the reader prefers reduced motion.
 */
export function useGlide<E extends HTMLElement>(ms = 260): MutableRef<E | null> {
  const host = useRef<E>(null);
  const offsets = useRef(new Map<string, { left: number; top: number }>());
  useLayoutEffect(() => {
    const isMotionReduced = wantsLessMotion();
    const previous = offsets.current;
    offsets.current = new Map();
    for (const child of host.current?.querySelectorAll<HTMLElement>('[data-key]') ?? []) {
      const key = child.dataset.key ?? '';
      const offset = { left: child.offsetLeft, top: child.offsetTop };
      offsets.current.set(key, offset);
      if (!isMotionReduced && previous.size > 0) glide(child, previous.get(key), offset, ms);
    }
  });
  return host;
}

type Offset = { left: number; top: number };

function glide(child: HTMLElement, from: Offset | undefined, to: Offset, ms: number): void {
  if (!from) {
    child.animate({ opacity: [0, 1] }, ms);
  } else if (from.left !== to.left || from.top !== to.top) {
    const start = `translate(${from.left - to.left}px, ${from.top - to.top}px)`;
    child.animate({ transform: [start, 'none'] }, { duration: ms, easing: 'ease-out' });
  }
}
