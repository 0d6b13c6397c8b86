import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { guideDir } from './course-files.ts';

const movedSchema = z.record(z.string(), z.record(z.string(), z.string()));

/** A former anchor of a page of the guide, and where its subject is now. */
export interface MovedSection {
  formerPage: string;
  formerAnchor: string;
  page: string;
  /** Absent if the subject is the whole page. */
  anchor: string | undefined;
}

/** Reads the guide's `moved.yaml`, which is optional. */
export function readMovedSections(): MovedSection[] {
  const file = join(guideDir, 'moved.yaml');
  if (!existsSync(file)) return [];
  const moved = movedSchema.parse(parse(readFileSync(file, 'utf8')));
  return Object.entries(moved).flatMap(([formerPage, targets]) =>
    Object.entries(targets).map(([formerAnchor, target]) => {
      const [page = '', anchor] = target.split('#');
      return { formerPage, formerAnchor, page, anchor };
    }),
  );
}
