import { expectTypeOf, it } from 'vitest';
import type { LessonCards } from '../../domain/card.ts';
import type { SearchRecord } from '../../domain/search-record.ts';
import type { CardIndex } from './cards/queue.ts';

// These files have no hash, so that an open tab finds the newest lessons, and a mended typo does not change every page. So the
// pages of one version read the files of another. Where `astro check` fails here, give the file a new address as well: a page that
// misses the old one loads itself again.

it('serves `search.json` as open pages read it', () => {
  expectTypeOf<SearchRecord>().toEqualTypeOf<{
    url: string;
    kind: 'Lesson' | 'Kata' | 'Glossary';
    name: string;
    section?: string;
    also?: string;
    text: string;
  }>();
});

it('serves the files of `cards/` as open pages read them', () => {
  expectTypeOf<CardIndex>().toEqualTypeOf<Readonly<Record<string, readonly string[]>>>();
  expectTypeOf<LessonCards>().toEqualTypeOf<{
    lesson: string;
    topic: string;
    cards: { id: string; ask: string; choices?: string[]; answer: string }[];
  }>();
});
