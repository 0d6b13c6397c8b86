import { effect, signal, type Signal } from '@preact/signals';
import type { Kata } from '../../../domain/kata.ts';
import type { Location } from '../../../domain/report.ts';
import { openLeftBehind, type LeftBehind } from '../../editor/view-state.ts';
import type { Problem } from '../../editor/problems.ts';
import type { WorkspaceEditor } from '../../editor/workspace-editor.ts';
import { grade } from '../../../grading/core/grade.ts';
import { openLayout, type Layout, type Pane } from '../layout/layout.ts';
import { isBoolean, remembered } from '../layout/remembered.ts';
import { tabOrder, type NextSteps, type PageData } from '../page-data.ts';
import type { RequestConsole } from '../requests/request-console.ts';
import { askToKeep } from '../../storage/persistence.ts';
import { openTabsChannel } from '../../storage/tabs-channel.ts';
import { passedStages } from '../verdict/stages.ts';
import type { GradeKind, OneTest } from '../verdict/submission.ts';
import { openBackupTransfer, type BackupTransfer } from './backup-transfer.ts';
import { openCopies, type Copies } from './copies.ts';
import { derive, type Derived } from './derived.ts';
import { fetchHiddenSuites } from './hidden-suites.ts';
import { createNotices, type Notices } from './notices.ts';
import { openLive, type Live } from './live.ts';
import { openOwnFiles, type OwnFiles } from './own-files.ts';
import { offerOwnSolution } from './own-solution.ts';
import { openRuntimes, type Runtimes } from './runtimes.ts';
import { openRequests } from './requests.ts';
import { openSolution, type Solution } from './solution.ts';
import { openStored } from './stored.ts';
import { openTakeAlong } from './download-project.ts';
import type { Text } from './text.ts';
import { openVerdicts, type Verdicts } from './verdicts.ts';

/** All that the kata's page knows and can do; the views show it and call it. */
export interface Workspace {
  kata: Kata;
  text: Text;
  verdicts: Verdicts;
  runtimes: Runtimes;
  layout: Layout;
  notices: Notices;
  copies: Copies;
  ownFiles: OwnFiles;
  backupTransfer: BackupTransfer;
  derived: Derived;
  /** Only if the kata has a live figure. */
  live: Live | undefined;
  /** Only if the kata is a server. */
  requests: RequestConsole | undefined;
  /** Saves the kata as a project that runs elsewhere. */
  takeAlong(): Promise<void>;
  solution: Solution;
  next: NextSteps;
  /** The kata to solve next: the first after this one that is not solved, if there is any. */
  unsolved(): Promise<NextSteps['katas'][number] | undefined>;
  /** Set once Monaco is there. */
  editor: Signal<WorkspaceEditor | undefined>;
  /** What the compiler says of all files. */
  problems: Signal<readonly Problem[]>;
  leftBehind: LeftBehind;
  /** Why the last verdict did not come from a WebContainer; said with the first verdict of a visit. */
  runtimeNote: Signal<string | undefined>;
  /** Grades the text as it is; a Run may be about one test. */
  grade(kind: GradeKind, only?: OneTest): Promise<void>;
  /** Formats the file that is open, and saves all. */
  save(): Promise<void>;
  /** Stores what is on the page after it was erased elsewhere. */
  saveAgain(): Promise<void>;
  /** Shows a place in the learner's own files. */
  reveal(location: Location): void;
}

/** Opens the kata's page: its text and verdicts as they were left. */
export async function openWorkspace(data: PageData): Promise<Workspace> {
  const { kata } = data;
  const notices = createNotices();
  const channel = openTabsChannel(kata.slug);
  const opened = await openStored(data, channel, notices);
  const { text, store, results } = opened;
  void offerOwnSolution(data, store, text, notices);

  const files = tabOrder(Object.keys(text.session.value.files), kata.entry);
  const missing: Pane[] = [
    ...(data.scene === undefined ? ['figure' as const] : []),
    ...(data.server === undefined ? ['requests' as const] : []),
  ];
  const layout = openLayout(kata.slug, files, missing, Boolean(results.run ?? results.submit));
  const runtimes = openRuntimes(kata);
  const found = text.session.value.files;
  const stopWaiting = effect(() => {
    if (text.session.value.files === found) return;
    runtimes.begin();
    askToKeep();
    queueMicrotask(() => stopWaiting());
  });
  const begun = remembered(`begun:${kata.slug}`, false, isBoolean);
  effect(() => {
    if (text.session.value.revision > 0) begun.value = true;
  });
  const runtimeNote = signal<string | undefined>();
  let noteSaid = false;
  const editor = signal<WorkspaceEditor | undefined>();
  const hiddenSuites = fetchHiddenSuites(data.suite);
  // Now, so that the first Submit need not wait; if it fails, that Submit says so.
  hiddenSuites().catch(() => undefined);
  const titles = new Map(kata.stages.map(({ id, title }) => [id, title]));
  const verdicts = openVerdicts({
    grade,
    limits: kata.limits,
    kataVersion: kata.version,
    chooseRuntime() {
      const { runtime, note } = runtimes.choose();
      runtimeNote.value = noteSaid ? undefined : note;
      noteSaid ||= note !== undefined;
      return runtime;
    },
    hiddenSuites,
    now: Date.now,
    stored: results,
    store,
    titleOf: (stage) => titles.get(stage) ?? stage,
    onStored: () => channel.tell('results'),
  });
  const derived = derive(kata, opened, verdicts);
  effect(() => {
    // Another tab may have deleted the file that is open here.
    if (!derived.paths.value.includes(layout.shown.value)) layout.shown.value = kata.entry;
  });
  channel.listen((what) => void (what === 'text' ? text.autosave.heard() : verdicts.look()));
  effect(() => {
    // What could not be read before can be now.
    if (!derived.trouble.value) void verdicts.look();
  });

  return {
    kata,
    derived,
    live: data.scene === undefined ? undefined : openLive(data.scene, text.session),
    requests: data.server && openRequests(data.server, kata, text, runtimes),
    text,
    verdicts,
    runtimes,
    layout,
    notices,
    copies: openCopies(data, store, text, notices),
    ownFiles: openOwnFiles(data, text, layout.shown, notices),
    backupTransfer: openBackupTransfer({ store, text, verdicts, notices }),
    takeAlong: openTakeAlong(data, text, notices),
    solution: openSolution(data.solution),
    next: data.next,
    async unsolved() {
      for (const other of data.next.katas) {
        const { passed } = await store.readResults(other.slug);
        if (!other.stages.every((stage) => passed.includes(stage))) return other;
      }
      return undefined;
    },
    editor,
    problems: signal<readonly Problem[]>([]),
    leftBehind: openLeftBehind(kata.slug),
    runtimeNote,
    async save() {
      await editor.value?.format();
      await text.autosave.flush();
    },
    async saveAgain() {
      await Promise.all([text.autosave.flush('again'), verdicts.saveAgain()]);
    },
    async grade(kind, only) {
      layout.results.value = kind;
      layout.resultsOpen.value = true;
      layout.pane.value = 'results';
      const { files } = text.session.value;
      void text.autosave.flush();
      if (kind === 'submit') void text.autosave.keepCopy(files, 'submit');
      const report = await verdicts.grade(kind, files, only);
      if (kind === 'submit' && report && !report.death)
        await text.autosave.keepCopy(files, 'submit', passedStages(report));
    },
    reveal({ file, line, column }) {
      layout.pane.value = 'code';
      layout.shown.value = file;
      editor.value?.reveal(file, line, column);
    },
  };
}
