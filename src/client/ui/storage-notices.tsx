import { useComputed } from '@preact/signals';
import { useState } from 'preact/hooks';
import type { CodeState } from '../../browser/autosave/code.ts';
import type { StorageProblem } from '../../browser/storage/storage-problem.ts';
import { Notice, type NoticeActions } from './notice.tsx';

const problemMessages: Record<StorageProblem, string> = {
  full: 'This browser’s storage is full. Your latest work will be saved automatically once there is space.',
  unresponsive:
    'This browser’s storage is not responding. Your latest work will be saved automatically once it does. Restarting the browser may help.',
  failed:
    'This browser is blocking storage for this site, as some private windows do. Your latest work will be saved automatically once storage is available.',
  erased: 'This browser’s stored data was erased. Your work now exists only on this page.',
};

interface StorageNoticesProps {
  code: CodeState;
  problem: StorageProblem | undefined;
  /** How the learner can keep their work despite the problem. */
  remedies: NoticeActions;
  /** What the page calls its list of snapshots, such as “the history”. */
  historyName: string;
}

/** What a learner must know about their stored work: a conflict between tabs, a failure to save, or a recovery. */
export function StorageNotices({ code, problem, remedies, historyName }: StorageNoticesProps) {
  const hasConflict = useComputed(() => code.session.value.conflict !== undefined);
  const [isRecoveryShown, setRecoveryShown] = useState(code.recoveredSnapshots > 0);
  const resolutions = {
    'Keep this one': () => void code.autosave.resolve('mine'),
    'Use the other tab’s': () => void code.autosave.resolve('theirs'),
  };
  return (
    <>
      {hasConflict.value && (
        <Notice actions={resolutions}>
          Another tab saved a different version of your work. The one that you do not choose is kept in{' '}
          {historyName}.
        </Notice>
      )}
      {problem && <Notice actions={remedies}>{problemMessages[problem]}</Notice>}
      {isRecoveryShown && (
        <Notice actions={{ Dismiss: () => setRecoveryShown(false) }}>
          A tab was closed before its work was saved. You can find that work in {historyName}.
        </Notice>
      )}
    </>
  );
}
