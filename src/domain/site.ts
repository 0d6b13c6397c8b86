import { z } from 'zod';
import { contrast } from './contrast.ts';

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
