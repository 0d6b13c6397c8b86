import { existsSync } from 'node:fs';
import { getCollection, type CollectionEntry } from 'astro:content';
import { guideDir } from './course-files.ts';

/** A page for instructors; its title is its heading. */
export interface GuidePage {
  entry: CollectionEntry<'guide'>;
  title: string;
  /** Its first sentence, without marks. */
  about: string;
}

/** From the first kata to the tool's own code; what is not named comes last. */
const order = [
  'your-first-kata',
  'suites-that-catch-wrong-solutions',
  'the-kit',
  'figures-and-widgets',
  'writing-lessons',
  'a-course-of-your-own',
  'publishing',
  'what-browsers-store',
  'grading-a-class',
  'what-hidden-means',
  'how-lockstep-is-built',
];

/** The pages of `content/guide/`, in the order in which they are read; none if the course has no guide. */
export async function guidePages(): Promise<GuidePage[]> {
  if (!existsSync(guideDir)) return [];
  const place = ({ id }: { id: string }): number => (order.includes(id) ? order.indexOf(id) : order.length);
  const entries = (await getCollection('guide')).sort((one, other) => place(one) - place(other));
  return entries.map((entry) => {
    const [, title = entry.id, text = ''] = /^# (.+)\n+([^]*)/.exec(entry.body ?? '') ?? [];
    const [about = ''] = /^[^]*?[.:](?=\s)/.exec(text) ?? [];
    return { entry, title, about: about.replace(/[*_`]/g, '').replace(/\s+/g, ' ').replace(/:$/, '.') };
  });
}
