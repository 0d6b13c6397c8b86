// Small pieces of Markdown that the generated pages share.

/** A code span. Its text may contain single backticks. */
export const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);

export const codeBlock = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;

/** Joins blocks with empty lines, and leaves out those that are missing. */
export const paragraphs = (...blocks: (string | undefined)[]): string => blocks.filter(Boolean).join('\n\n');

/** An item of a list. Its text may have several lines, or a list of its own. */
export const listItem = (text: string): string => `- ${text.trim().replaceAll('\n', '\n  ')}`;

/** Protects text outside code from the renderer, which would hide `<slug>` as a tag and turn `--out` into a dash. */
export function protectText(text: string): string {
  return text.replaceAll(/(`+)[^]*?\1|<|--\w[\w-]*/g, (match) => {
    if (match === '<') return '\\<';
    return match.startsWith('--') ? code(match) : match;
  });
}

/** Gives a description a capital letter and a full stop. */
export function asSentence(description = ''): string {
  if (description === '') return '';
  const capitalised = description.charAt(0).toUpperCase() + description.slice(1);
  return protectText(/[.?…]$/.test(capitalised) ? capitalised : `${capitalised}.`);
}

/** A generated page of the guide. */
export interface ReferencePage {
  /** Its name in `content/guide/`. */
  file: string;
  title: string;
  /** The guide's index shows its first sentence. */
  introduction: string;
  /** What it is generated from, for someone who wants to correct it. */
  source: string;
  body: string;
}
