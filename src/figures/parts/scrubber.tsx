interface ScrubberProps {
  label: string;
  /** The last position; the first is 0. */
  last: number;
  position: number;
  /** A description of the current position, for screen readers. */
  words: string;
  onMove: (position: number) => void;
}

/** A slider over the events of a trace. Supports dragging, the arrow keys, Home and End. */
export function Scrubber({ label, last, position, words, onMove }: ScrubberProps) {
  return (
    <input
      class="figure-scrubber needs-script"
      type="range"
      aria-label={label}
      aria-valuetext={words}
      min={0}
      max={Math.max(0, last)}
      value={position}
      onInput={({ currentTarget }) => onMove(currentTarget.valueAsNumber)}
    />
  );
}
