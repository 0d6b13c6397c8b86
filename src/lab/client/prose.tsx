/** Blocks of text in which backticks mark code. */
import { InlineCode } from '../../shared/ui/inline-code.tsx';

export const Paragraph = ({ text, ...attributes }: { text: string; class?: string }) => (
  <p {...attributes}>
    <InlineCode text={text} />
  </p>
);

/** What an interviewer says. */
export const Quote = ({ text }: { text: string }) => (
  <blockquote>
    “<InlineCode text={text} />”
  </blockquote>
);
