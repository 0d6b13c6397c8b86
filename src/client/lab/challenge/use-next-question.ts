import { useEffect, useRef } from 'preact/hooks';

/** Opens the interviewer's next question when it is asked. A learner who is typing keeps the focus. */
export function useNextQuestion(asked: number | undefined, openTab: () => void): void {
  const askedBefore = useRef(asked);
  useEffect(() => {
    if (asked === askedBefore.current) return;
    askedBefore.current = asked;
    const wasWaiting = document.activeElement?.closest('#de-panel-results');
    openTab();
    requestAnimationFrame(() => {
      document.getElementById('de-panel-brief')?.scrollTo(0, 0);
      if (wasWaiting) document.getElementById('interview-question')?.focus();
    });
  }, [asked]);
}
