/** What both kinds of interview show with a question. */
import type { FactItem } from '../../../lab/challenge/brief-facts.ts';
import { markEstimates } from '../../../lab/interview/assessment.ts';
import type { Attempt } from '../../../lab/interview/attempt.ts';
import { InlineCode } from '../../ui/inline-code.tsx';
import { quantities } from './preparation.tsx';

export function TestFacts({ facts = [] }: { facts: readonly FactItem[] | undefined }) {
  return (
    <>
      {facts.map(({ title, sentences }) => (
        <p key={title}>
          <strong>{title}.</strong> <InlineCode text={sentences.join(' ')} />
        </p>
      ))}
    </>
  );
}

export function EstimatesReminder({ attempt }: { attempt: Attempt }) {
  const estimates = markEstimates(attempt).map(({ name, estimate }) => {
    const { title, format } = quantities[name];
    return `${title.toLowerCase()} ${format(estimate)}`;
  });
  return <p class="soft">Your estimates: {estimates.join(', ')}.</p>;
}
