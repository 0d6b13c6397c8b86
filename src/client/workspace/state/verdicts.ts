import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Files } from '../../../domain/files.ts';
import type { Report } from '../../../domain/report.ts';
import type { RunEvent } from '../../../grading/core/events.ts';
import { mergeResults } from '../../storage/merge-results.ts';
import type { ResultsRecord, Verdict } from '../../storage/records.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import { createGrader, type GraderParts } from '../verdict/grader.ts';
import { passedStages } from '../verdict/stages.ts';
import type { GradeKind, OneTest } from '../verdict/submission.ts';
import { reportSummary, stageAnnouncement } from '../verdict/words.ts';

/** A run under way, and what it has said so far. */
export interface Grading {
  kind: GradeKind;
  report?: Report;
}

/** The verdicts on a learner's text. */
export interface Verdicts {
  stored: ReadonlySignal<ResultsRecord>;
  /** Something may have changed what is stored: reads it again. */
  look(): Promise<void>;
  /** Stores what is on the page, if that was erased. */
  saveAgain(): Promise<void>;
  grading: ReadonlySignal<Grading | undefined>;
  /** Why the last attempt could not even begin. */
  trouble: ReadonlySignal<string | undefined>;
  /** Said to screen readers, one line a stage. */
  announcements: ReadonlySignal<readonly string[]>;
  /** Resolves to the report, unless there is none or it was stopped. */
  grade(kind: GradeKind, files: Files, only?: OneTest): Promise<Report | undefined>;
  stop(): void;
  /** Notes that `count` hints of a stage have been opened, and returns the most that ever were. */
  countHint(stage: string, count: number): Promise<number>;
}

export interface VerdictsParts extends Omit<GraderParts, 'onReport'> {
  stored: ResultsRecord;
  store: WorkspaceStore;
  /** The name of a stage, for announcements. */
  titleOf: (stage: string) => string;
  onStored: () => void;
}

/** A hundred tests finish faster than anyone reads; drawing each would slow down what is being timed. */
const showEveryMs = 250;

/** Grades, shows the report as it grows, and keeps the last verdict of each kind. */
export function openVerdicts(parts: VerdictsParts): Verdicts {
  const stored = signal(parts.stored);
  const grading = signal<Grading | undefined>();
  const trouble = signal<string | undefined>();
  const announcements = signal<readonly string[]>([]);
  const announce = (text: string) => (announcements.value = [...announcements.value, text]);

  let latest: Report | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const show = () => {
    timer = undefined;
    if (grading.value && latest) grading.value = { ...grading.value, report: latest };
  };
  const follow = (report: Report, event: RunEvent) => {
    latest = report;
    timer ??= setTimeout(show, showEveryMs);
    if (event.type !== 'stage-finished') return;
    const stage = report.stages.find(({ id }) => id === event.stage);
    if (stage) announce(stageAnnouncement(parts.titleOf(stage.id), stage));
  };
  const grader = createGrader({ ...parts, onReport: follow });

  const change = async (how: (old: ResultsRecord) => ResultsRecord) => {
    const shown = stored.value;
    stored.value = how(shown);
    // What is on the page may have been erased elsewhere.
    stored.value = await parts.store.changeResults(parts.stored.slug, (old) => how(mergeResults(shown, old)));
    parts.onStored();
  };
  const keep = (kind: GradeKind, verdict: Verdict) => {
    const passed = kind === 'submit' ? passedStages(verdict.report) : [];
    return change((old) => {
      const news = passed.filter((stage) => !old.passed.includes(stage));
      const dates = Object.fromEntries(news.map((stage) => [stage, verdict.at]));
      return {
        ...old,
        [kind]: verdict,
        passed: [...old.passed, ...news],
        passedAt: { ...old.passedAt, ...dates },
      };
    });
  };

  let turns = 0;
  return {
    stored: computed(() => stored.value),
    async look() {
      // While it cannot be read, or if it was erased, what is on the page stays: there is no other place that has it.
      const found = await parts.store.readResults(parts.stored.slug).catch(() => undefined);
      if (found && (found.run ?? found.submit ?? found.passed[0])) stored.value = found;
    },
    saveAgain: () => change((old) => old),
    grading: computed(() => grading.value),
    trouble: computed(() => trouble.value),
    announcements: computed(() => announcements.value),
    async grade(kind, files, only) {
      trouble.value = undefined;
      announcements.value = [];
      const turn = (turns += 1);
      latest = undefined;
      grading.value = { kind };
      try {
        const verdict = await grader.grade(kind, files, only);
        if (!verdict) return undefined;
        announce(reportSummary(verdict.report));
        await keep(kind, verdict);
        if (turn === turns) grading.value = undefined;
        return verdict.report;
      } catch (error) {
        if (turn !== turns) return undefined;
        trouble.value = (error as Error).message;
        grading.value = undefined;
        return undefined;
      }
    },
    stop() {
      turns += 1;
      grader.stop();
      grading.value = undefined;
      announce('Stopped.');
    },
    async countHint(stage, count) {
      await change((old) => ({
        ...old,
        hints: { ...old.hints, [stage]: Math.max(count, old.hints[stage] ?? 0) },
      }));
      return stored.value.hints[stage] ?? count;
    },
  };
}
