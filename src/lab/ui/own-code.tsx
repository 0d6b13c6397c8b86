import type { Own } from './use-own.ts';

interface OwnCodeProps {
  own: Own;
  onChange: (chosen: readonly string[]) => void;
}

/** Offers the learner's own code for the parts that it can stand for. */
export function OwnCode({ own: { offered, running }, onChange }: OwnCodeProps) {
  if (offered.length === 0) return null;
  const chosen = running.map(({ slug }) => slug);
  return (
    <div class="widget-choice" role="group" aria-label="Your own code">
      <span aria-hidden="true">Your code</span>
      {offered.map(({ slug, title }) => (
        <button
          key={slug}
          type="button"
          aria-pressed={chosen.includes(slug)}
          onClick={() => {
            onChange(chosen.includes(slug) ? chosen.filter((other) => other !== slug) : [...chosen, slug]);
          }}
        >
          {title}
        </button>
      ))}
    </div>
  );
}
