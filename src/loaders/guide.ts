import { existsSync } from 'node:fs';
import { getCollection, type CollectionEntry } from 'astro:content';
import { guideDir } from './course-files.ts';

/** A page of the guide. Its first heading is its title. */
export interface GuidePage {
  entry: CollectionEntry<'guide'>;
  title: string;
  /** The first sentence, as plain text. */
  about: string;
}

/** The pages for one kind of reader. */
export interface GuideGroup {
  id: string;
  title: string;
  pages: GuidePage[];
}

const readers = [
  {
    id: 'learners',
    title: 'For learners',
    pages: [
      'design-page',
      'your-own-editor',
      'stepping-through-a-test',
      'node-protocol',
      'mock-interviews',
      'what-browsers-store',
    ],
  },
  {
    id: 'teachers',
    title: 'For teachers',
    pages: [
      'teaching-this-course',
      'assignments',
      'grading-a-class',
      'back-to-the-lms',
      'autograders',
      'large-classes',
      'what-hidden-means',
      'publishing',
    ],
  },
  {
    id: 'authors',
    title: 'For authors',
    pages: [
      'a-course-of-your-own',
      'writing-lessons',
      'figures-and-widgets',
      'your-first-kata',
      'suites-that-catch-wrong-solutions',
      'the-kit',
      'python',
      'challenges',
      'challenges-with-handlers',
      'searching-for-faults',
      'reviews-and-incidents',
      'lab-reference',
    ],
  },
  { id: 'maintainers', title: 'For maintainers', pages: ['how-lockstep-is-built', 'performance'] },
];

function toPage(entry: CollectionEntry<'guide'>): GuidePage {
  const [, title = entry.id, text = ''] = /^# (.+)\n+([^]*)/.exec(entry.body ?? '') ?? [];
  const [sentence = ''] = /^[^]*?[.:](?=\s)/.exec(text) ?? [];
  const withoutLinks = sentence.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1');
  const about = withoutLinks.replace(/[*_`]/g, '').replace(/\s+/g, ' ').replace(/:$/, '.');
  return { entry, title, about };
}

/** The pages of `content/guide/` by reader, in reading order; empty if the course has no guide. */
export async function guideGroups(): Promise<GuideGroup[]> {
  if (!existsSync(guideDir)) return [];
  const pages = (await getCollection('guide')).map(toPage);
  const groups = readers.map((reader) => ({
    ...reader,
    pages: reader.pages.flatMap((id) => pages.filter(({ entry }) => entry.id === id)),
  }));
  const listed = readers.flatMap((reader) => reader.pages);
  const unlisted = pages.filter(({ entry }) => !listed.includes(entry.id));
  const all = [...groups, { id: 'other-pages', title: 'Other pages', pages: unlisted }];
  return all.filter((group) => group.pages.length > 0);
}
