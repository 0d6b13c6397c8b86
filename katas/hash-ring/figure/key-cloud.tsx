import { useEffect, useMemo, useRef } from 'preact/hooks';
import { classifyMoves } from './moves.ts';
import { buildCloud, drawKeys } from './draw-keys.ts';
import type { Change, Trace } from './trace.ts';

const ANIMATION_MS = 700;

/** Draws all keys on a canvas over the ring. The keys that the last change moved slide outwards. */
export function KeyCloud({ trace, change }: { trace: Trace; change: Change | undefined }) {
  const canvasRef = useRef<HTMLCanvasElement>(null);
  const changeKey = JSON.stringify(change);
  const lastChangeKey = useRef(changeKey);
  const cloud = useMemo(() => buildCloud(trace, classifyMoves(trace, change)), [trace, changeKey]);
  useEffect(() => {
    const canvas = canvasRef.current;
    if (!canvas) return;
    const isNew = lastChangeKey.current !== changeKey;
    lastChangeKey.current = changeKey;
    const skipAnimation = !isNew || matchMedia('(prefers-reduced-motion: reduce)').matches;
    let progress = skipAnimation ? 1 : 0;
    const resize = () => {
      canvas.width = canvas.height = Math.round(canvas.clientWidth * devicePixelRatio);
      drawKeys(canvas, cloud, progress);
    };
    const startTime = performance.now();
    const animate = (now: number) => {
      const elapsedShare = Math.max(0, Math.min(1, (now - startTime) / ANIMATION_MS));
      progress = 1 - (1 - elapsedShare) ** 3;
      drawKeys(canvas, cloud, progress);
      if (elapsedShare < 1) frame = requestAnimationFrame(animate);
    };
    let frame = skipAnimation ? 0 : requestAnimationFrame(animate);
    const resizeObserver = new ResizeObserver(resize);
    resizeObserver.observe(canvas);
    const unwatch = watchTheme(() => drawKeys(canvas, cloud, progress));
    return () => {
      cancelAnimationFrame(frame);
      resizeObserver.disconnect();
      unwatch();
    };
  }, [cloud]);
  return <canvas class="ring-keys" ref={canvasRef} aria-hidden="true" />;
}

/** Calls `onChange` when the theme changes, because a canvas does not repaint itself. */
function watchTheme(onChange: () => void): () => void {
  const themeObserver = new MutationObserver(onChange);
  themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  const systemTheme = matchMedia('(prefers-color-scheme: dark)');
  systemTheme.addEventListener('change', onChange);
  return () => {
    themeObserver.disconnect();
    systemTheme.removeEventListener('change', onChange);
  };
}
