import { existsSync } from 'node:fs';
import { getCollection, type CollectionEntry } from 'astro:content';
import { guideDir } from './course-files.ts';

/** A page of the instructors' guide. Its first heading is its title. */
export interface GuidePage {
  entry: CollectionEntry<'guide'>;
  title: string;
  /** The first sentence, as plain text. */
  about: string;
}

/** The reading order. Unlisted pages come last. */
const order = [
  'your-own-editor',
  'teaching-this-course',
  'your-first-kata',
  'suites-that-catch-wrong-solutions',
  'the-kit',
  'python',
  'node-protocol',
  'figures-and-widgets',
  'challenges',
  'challenges-with-handlers',
  'searching-for-faults',
  'lab-reference',
  'writing-lessons',
  'a-course-of-your-own',
  'publishing',
  'what-browsers-store',
  'assignments',
  'grading-a-class',
  'back-to-the-lms',
  'autograders',
  'large-classes',
  'what-hidden-means',
  'how-lockstep-is-built',
  'performance',
];

/** The pages of `content/guide/` in reading order; empty if the course has no guide. */
export async function guidePages(): Promise<GuidePage[]> {
  if (!existsSync(guideDir)) return [];
  const rank = ({ id }: { id: string }): number => (order.includes(id) ? order.indexOf(id) : order.length);
  const entries = (await getCollection('guide')).sort((one, other) => rank(one) - rank(other));
  return entries.map((entry) => {
    const [, title = entry.id, text = ''] = /^# (.+)\n+([^]*)/.exec(entry.body ?? '') ?? [];
    const [about = ''] = /^[^]*?[.:](?=\s)/.exec(text) ?? [];
    return { entry, title, about: about.replace(/[*_`]/g, '').replace(/\s+/g, ' ').replace(/:$/, '.') };
  });
}
