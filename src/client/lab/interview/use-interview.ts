import { computed } from '@preact/signals';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { openStore } from '../../../browser/storage/open-store.ts';
import { designFileName, interviewId } from '../../../domain/course/challenge.ts';
import type { Challenge } from '../../../lab/challenge/schema.ts';
import { summariseVerdict } from '../../../lab/interview/assessment.ts';
import {
  addAnswer,
  attemptsFileName,
  elapsedMs,
  finish,
  isFinished,
  marksOf,
  mergeAttempts,
  parseAttempts,
  startAttempt,
  type Attempt,
} from '../../../lab/interview/attempt.ts';
import { sheetOf } from '../challenge/challenge-sheet.ts';
import { filesOf } from '../challenge/open-design.ts';
import { useSavedDesign, type SavedDesign } from '../challenge/use-saved-design.ts';

export type ChangeAttempt = (change: (attempt: Attempt, now: number) => Attempt) => void;

/** The stored interviews on one challenge. They share the design's autosave, and so its journal, tabs and exports. */
export interface Interview {
  /** Its marks and its verdict are those of the last attempt only. */
  saved: SavedDesign;
  /** Oldest first. Undefined if their file is damaged. */
  attempts: Attempt[] | undefined;
  /** Whether an attempt with a judged submission has ended. */
  isTaken: boolean;
  changerOf: (attempt: Attempt) => ChangeAttempt;
  /** Starts another attempt, on an empty canvas. */
  start: () => Promise<void>;
  end: () => void;
}

export function useInterview(challenge: Challenge): Interview {
  const saved = useSavedDesign(challenge, interviewId(challenge.slug));
  const { code } = saved;
  const stored = useMemo(() => {
    const file = computed(() => code?.session.value.files[attemptsFileName]);
    return computed(() => parseAttempts(file.value));
  }, [code]);
  const attempts = stored.value;
  const current = attempts?.at(-1);

  const changerOf: Interview['changerOf'] =
    ({ startedAt }) =>
    (change) => {
      const changed = stored
        .peek()
        ?.map((each) => (each.startedAt === startedAt ? change(each, Date.now()) : each));
      if (changed) code?.autosave.edit(attemptsFileName, JSON.stringify(changed));
    };

  // An import keeps the newer of two workspaces, and moves the other to the history with its reports.
  useEffect(() => {
    const recoverReports = async (): Promise<void> => {
      const snapshots = await openStore().listSnapshots(saved.slug);
      const others = snapshots.flatMap(({ files }) => parseAttempts(files[attemptsFileName]) ?? []);
      const own = stored.peek();
      if (!own) return;
      const merged = mergeAttempts(own, others);
      if (merged.length > own.length) code?.autosave.edit(attemptsFileName, JSON.stringify(merged));
    };
    // The autosave reports storage that cannot be read.
    if (code) recoverReports().catch(() => undefined);
  }, [code]);

  const start = async (): Promise<void> => {
    const earlier = stored.peek();
    const files = {
      ...filesOf(challenge, sheetOf(challenge, challenge.start)),
      [attemptsFileName]: JSON.stringify([...(earlier ?? []), startAttempt(Date.now())]),
    };
    if (earlier) {
      // Each finished attempt has its own copy of the design.
      code?.autosave.setFiles(files);
      code?.autosave.acceptVersion(challenge.version);
    } else {
      await code?.autosave.replace(files, challenge.version, 'reset');
    }
    saved.history.clear();
  };

  const end = (): void => {
    if (!current || !code) return;
    const design = code.session.peek().files[designFileName] ?? '';
    changerOf(current)((attempt, now) => finish(attempt, design, now));
    void code.autosave.flush();
  };

  // On a track, an interview is done once it has been taken, whether or not its design passed.
  const isTaken = attempts?.some((attempt) => isFinished(attempt) && attempt.answers.length > 0) ?? false;
  useEffect(() => {
    if (isTaken) void saved.addMarks(['solved']);
  }, [isTaken]);

  const record: SavedDesign['record'] = (sheet, verdict, packed) => {
    const hasRun = verdict.state !== 'rejected' && !verdict.scenarios.some(({ isFault }) => isFault);
    if (current && hasRun) {
      const summary = summariseVerdict(challenge, sheet, verdict);
      changerOf(current)((attempt) => {
        const answer = { ...summary, at: packed.at, elapsedMs: elapsedMs(attempt, packed.at) };
        return addAnswer(attempt, answer, challenge.handlers?.stages ?? []);
      });
    }
    return saved.record(sheet, { ...verdict, marks: [] }, packed);
  };

  const isOwnVerdict = current?.answers.some(({ at }) => at === saved.verdict?.at);
  const marks = current ? marksOf(current) : [];
  const verdict = isOwnVerdict ? saved.verdict : undefined;
  return { saved: { ...saved, marks, verdict, record }, attempts, isTaken, changerOf, start, end };
}

/** Reads the clock twice a second while it runs, and renders the caller again when the value changes. */
export function useClock<Value>(
  attempt: Attempt | undefined,
  read: (attempt: Attempt, now: number) => Value,
): Value | undefined {
  const [, setValue] = useState<Value>();
  useEffect(() => {
    if (attempt?.runningSince === undefined) return undefined;
    const timer = setInterval(() => setValue(read(attempt, Date.now())), 500);
    return () => clearInterval(timer);
  }, [attempt]);
  return attempt && read(attempt, Date.now());
}
