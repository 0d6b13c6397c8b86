import { siteAddress } from '../../domain/address.ts';
import type { OwnKata } from '../model/own-kata.ts';

/** A link may hold anything: so many things are named, each with so many letters. */
const [maxListed, maxLength] = [6, 60];

interface LinkNoticesProps {
  misfits: readonly string[];
  /** Katas whose code the link asks for, and that are not passed. */
  missing: readonly OwnKata[];
  /** Whether an incident is asked for that only another step or sheet has. */
  lacksIncident: boolean;
}

/** Says where the reader sees something else than whoever sent them the link. */
export function LinkNotices({ misfits, missing, lacksIncident }: LinkNoticesProps) {
  if (misfits.length + missing.length === 0 && !lacksIncident) return null;
  return (
    <div class="lab-notice" role="alert">
      {misfits.length > 0 && (
        <p>
          <strong>This link does not fit this version of the lab.</strong> It was opened without{' '}
          {misfits.slice(0, maxListed).map(quoted).join(', ')}
          {misfits.length > maxListed && ` and ${String(misfits.length - maxListed)} more`}.
        </p>
      )}
      {lacksIncident && <p>This design does not have the chosen incident, so it runs without one.</p>}
      {missing.map(({ slug, title }) => (
        <p key={slug}>
          This link asks for your code of <a href={siteAddress(`/katas/${slug}/`)}>{title}</a>. You have not
          passed that kata in this browser, so our part runs instead.
        </p>
      ))}
    </div>
  );
}

const quoted = (text: string): string => `“${text.slice(0, maxLength)}${text.length > maxLength ? '…' : ''}”`;
