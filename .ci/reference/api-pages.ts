// The pages that list the exports of `lockstep/kit` and `lockstep/lab`.
import { join } from 'node:path';
import { readApi, type ApiEntry } from './api.ts';
import { paragraphs, type ReferencePage } from './markdown.ts';

interface ApiPage extends Omit<ReferencePage, 'body'> {
  /** By heading, a pattern for `<file>#<name>`. A declaration belongs to the first section that matches. */
  sections: Record<string, RegExp>;
}

const pages: ApiPage[] = [
  {
    file: 'kit-api.md',
    title: 'Kit API',
    introduction: 'The functions and types of `lockstep/kit`. [The kit](the-kit.md) has examples.',
    source: 'the comments in `src/kit/`',
    sections: {
      'Stories and properties': /kit\/(story|property|print|show)/,
      'Time and promises': /kit\/(clock|virtual-time|promises)/,
      'Disks and stores': /kit\/(virtual-disk|tears|store)/,
      'Test data, speed and memory': /kit\/(?!sim\/)/,
      'Nodes and clusters': /kit\/sim\/(node|world|plain|engine)/,
      'Schedules and faults': /kit\/sim\/(schedule|format-schedule|fault)/,
      Checks: /kit\/sim\/(run|checks)/,
      Searches: /kit\/sim\/(search|hidden)/,
      'Traces and timelines': /kit\/sim\//,
    },
  },
  {
    file: 'handlers-api.md',
    title: 'Handlers API',
    introduction:
      'The calls that a design’s handlers can make to databases, caches, queues and object stores. [How handlers run](handlers-reference.md) has their limits and costs.',
    source: 'the comments in `src/lab/handlers/handler-api.ts`',
    sections: {
      Databases: /handler-api.ts#(Database|Table)/,
      'Conditions and options': /handler-api.ts#(Condition|Where|Expiry|\w+Options)/,
      Caches: /handler-api.ts#(Cache|Scored)/,
      Queues: /handler-api.ts#Queue/,
      'Object stores and CDNs': /handler-api.ts#(ObjectStore|MediaFile|ResponseControl)/,
      'Other types': /handler-api/,
    },
  },
  {
    file: 'workload-api.md',
    title: 'Workload API',
    introduction:
      'What a challenge’s `workload.ts` returns, and what it can import from `lockstep/lab`. [Challenges with handlers](challenges-with-handlers.md#the-workload) has an example.',
    source: 'the comments in `src/lab/handlers/`',
    sections: { 'The workload and its world': /workload/, 'Data and story patterns': /lab\// },
  },
];

const patterns = pages.flatMap(({ sections }) => Object.values(sections));

function patternOf({ name, file }: ApiEntry): RegExp {
  const pattern = patterns.find((candidate) => candidate.test(`${file}#${name}`));
  if (!pattern) throw new Error(`No section has \`${name}\` of ${file}. Add one in ${import.meta.filename}.`);
  return pattern;
}

/** Functions come first, so that `story` and not `Story` gets the anchor `#story`. */
const inReadingOrder = (a: ApiEntry, b: ApiEntry): number =>
  Number(a.isType) - Number(b.isType) || a.name.localeCompare(b.name, 'en');

export function apiPages(root: string): ReferencePage[] {
  const modules = ['src/kit/index.ts', 'src/lab/handlers/index.ts'].map((path) => join(root, path));
  const entries = readApi(root, modules).toSorted(inReadingOrder);
  const formatSection = ([heading, pattern]: [string, RegExp]): string => {
    const own = entries.filter((entry) => patternOf(entry) === pattern);
    return paragraphs(`## ${heading}`, ...own.map(({ markdown }) => markdown));
  };
  return pages.map(({ sections, ...page }) => {
    const body = paragraphs(...Object.entries(sections).map(formatSection));
    return { ...page, body };
  });
}
