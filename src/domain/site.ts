import { z } from './zod.ts';

/** The grounds on which the accent has least contrast (`src/styles/tokens.css`). */
const backgrounds = { light: '#f4f1e9', dark: '#25211d' };

const accentOn = (background: string) =>
  z
    .string()
    .regex(/^#[0-9a-f]{6}$/i, 'must be a colour such as `#a3321c`')
    .refine(
      (colour) => contrast(colour, background) >= 4.5,
      `must be a colour that can be read on \`${background}\`, with a contrast of 4.5 or more`,
    );

const link = z.strictObject({ name: z.string().min(2).max(40), url: z.url() });

/** `content/site.json`: what the site says of itself. */
export const siteSchema = z.strictObject({
  $schema: z.string().optional(),
  name: z
    .string()
    .min(2)
    .max(40)
    .describe('of the course: in the header, in titles, and for an installed app'),
  tagline: z.string().min(3).max(80).describe('the title of the home page'),
  about: z
    .string()
    .min(20)
    .max(240)
    .describe('one or two sentences, for search engines and for previews of links'),
  accent: z
    .strictObject({ light: accentOn(backgrounds.light), dark: accentOn(backgrounds.dark) })
    .optional()
    .describe('the colour of links and marks, on the light and on the dark ground'),
  links: z.array(link).default([]).describe('at the foot of every page'),
  licence: link.optional().describe('of the texts, at the foot of every page'),
});
export type Site = z.infer<typeof siteSchema>;

/** The contrast of two colours, written as `#rrggbb`: from 1 to 21 (https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio). */
function contrast(one: string, other: string): number {
  const [darker = 0, lighter = 0] = [luminance(one), luminance(other)].sort((a, b) => a - b);
  return (lighter + 0.05) / (darker + 0.05);
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const channel = parseInt(colour.slice(at, at + 2), 16) / 255;
    return channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
