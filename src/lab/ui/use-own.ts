import { useEffect, useState } from 'preact/hooks';
import type { Files } from '../../domain/files.ts';
import { gradedFiles } from '../../client/workspace/verdict/submission.ts';
import { openStore } from '../../client/storage/open.ts';
import type { Design } from '../model/design.ts';
import { fits, type OwnKata } from '../model/own-kata.ts';
import { allPassed } from './knobs.ts';

/** A kata that the learner has passed, with their code. */
export interface Passed extends OwnKata {
  /** In a folder with the kata's name. */
  files: Files;
}

/** The katas that a design has work for. */
export interface Own {
  /** Passed. */
  offered: readonly Passed[];
  /** Passed and chosen. */
  running: readonly Passed[];
  /** Chosen by whoever sent a link, and not passed here. */
  missing: readonly OwnKata[];
}

/** Whose code runs in a design, if the katas with these slugs are `chosen`. */
export function useOwn(katas: readonly OwnKata[], { parts }: Design, chosen: readonly string[]): Own {
  const passed = usePassed(katas);
  const hasWork = (kata: OwnKata): boolean => Object.values(parts).some((part) => fits(kata, part));
  const offered = passed?.filter(hasWork) ?? [];
  return {
    offered,
    running: offered.filter(({ slug }) => chosen.includes(slug) || chosen.includes(allPassed)),
    missing: katas
      .filter(hasWork)
      .filter(({ slug }) => chosen.includes(slug) && passed?.every((kata) => kata.slug !== slug)),
  };
}

/** The katas whose stages are all passed; undefined until that is read. If storage fails, the lab works with its own parts. */
export function usePassed(katas: readonly OwnKata[]): readonly Passed[] | undefined {
  const [passed, setPassed] = useState<readonly Passed[]>();
  useEffect(() => {
    void readPassed(katas).then(setPassed, () => setPassed([]));
  }, [katas]);
  return passed;
}

async function readPassed(katas: readonly OwnKata[]): Promise<Passed[]> {
  const store = openStore();
  const all = katas.map(async (kata): Promise<Passed[]> => {
    const [results, workspace] = await Promise.all([
      store.readResults(kata.slug),
      store.readWorkspace(kata.slug),
    ]);
    if (!workspace || !kata.stages.every((stage) => results.passed.includes(stage))) return [];
    const files = Object.entries(gradedFiles('submit', workspace.files));
    return [
      { ...kata, files: Object.fromEntries(files.map(([path, text]) => [`${kata.slug}/${path}`, text])) },
    ];
  });
  return (await Promise.all(all)).flat();
}
