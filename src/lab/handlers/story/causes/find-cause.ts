/** Chooses the explanation with which a failure begins. */
import type { Step, Trail } from '../../trail.ts';
import type { Journal } from '../journal.ts';
import { itemsRead, itemsWritten, type WriteIndex } from '../write-index.ts';
import {
  findDeletions,
  findLastCall,
  findLastWriters,
  findOverwrites,
  findRevealingCall,
  findSetbacks,
  findUnwrittenObjects,
} from './data-flow.ts';
import { mentions, type Detector, type Facts, type Finding } from './facts.ts';
import { describeFault, findExceptions, findFaults, findLosses, findOvertakenCalls } from './faults.ts';
import {
  findFullPages,
  findIdleJobs,
  findLateMessages,
  findSkippedRows,
  findUnfinishedBatches,
} from './missed-work.ts';
import {
  findEffectsInTransactions,
  findLastEffect,
  findPartialWrites,
  findUnawaitedCalls,
} from './partial-work.ts';
import { findLostUpdates, findOutdatedReads } from './races.ts';
import { findDuplicateWrites, findRepeatedCalls, findRetriedWrites, findReusedKeys } from './repeats.ts';
import {
  findCachedResponse,
  findCacheFor,
  findMemoryUse,
  findReplicaLag,
  findStaleEntries,
  findVanishedItems,
} from './stale-data.ts';

/** The first cause wins, or else the first clue. */
const detectors: readonly Detector[] = [
  findLosses,
  findMemoryUse,
  findReusedKeys,
  findLostUpdates,
  findReplicaLag,
  findRepeatedCalls,
  findRetriedWrites,
  findOutdatedReads,
  findFaults,
  findExceptions,
  findUnawaitedCalls,
  findEffectsInTransactions,
  findPartialWrites,
  findLateMessages,
  findVanishedItems,
  findDeletions,
  findUnwrittenObjects,
  findSetbacks,
  findCachedResponse,
  findSkippedRows,
  findIdleJobs,
  findOvertakenCalls,
  findDuplicateWrites,
  findUnfinishedBatches,
  findStaleEntries,
  findFullPages,
  findRevealingCall,
  findLastEffect,
  findOverwrites,
  findLastWriters,
  findLastCall,
];

/** Only this many of the latest steps and accesses are examined, which bounds the time that an explanation takes. */
const maxExamined = 500;

export interface Inquiry {
  journal: Journal;
  index: WriteIndex;
  title: string;
  evidence: readonly Trail[];
  contributors: readonly Trail[];
  faults: readonly Step[];
  until: number;
}

export function findCause(inquiry: Inquiry): Finding | undefined {
  const last = inquiry.evidence.at(-1);
  if (!last) return undefined;
  // A cached response shows what the request that produced it has read.
  const witness = findCacheFor(inquiry.journal, last)?.causes[0] ?? last;
  const facts = gatherFacts(inquiry, witness);
  const [fault] = facts.faults;
  let clue: Finding | undefined;
  for (const detect of detectors) {
    for (const finding of detect(facts)) {
      if (finding.step.at > facts.until) continue;
      // The same requests have passed without the fault, so what was over before it is harmless.
      if (fault && stepsOf(finding).every(({ at }) => at < fault.at)) continue;
      if (!finding.isClue) return withFault(finding, facts);
      clue ??= finding;
    }
  }
  return clue && withFault(clue, facts);
}

export function stepsOf({ step, related }: Finding): Step[] {
  return [step, ...related].filter((each) => each !== undefined);
}

function gatherFacts(inquiry: Inquiry, witness: Trail): Facts {
  const { journal, title, evidence, contributors, faults, until } = inquiry;
  const subjects = title.split('`').filter((_, position) => position % 2 === 1);
  const isAnswer = evidence.at(-1)?.answeredAt === until;
  const served = journal.thirdPartyCalls.findLast(({ at }) => at === until);
  const revealingCall = isAnswer ? undefined : served?.step;
  // The workload cannot name a job as evidence, and most of what a job does is for others.
  const isAboutSubject = ({ args }: Step): boolean => subjects.some((subject) => mentions(args, subject));
  const ofCaller = revealingCall?.attempt?.calls.filter(isAboutSubject) ?? [];
  const stepsIn = (trails: readonly Trail[]): Step[] => {
    const all = new Set([...trails.flatMap((trail) => trail.steps), ...ofCaller]);
    const sorted = [...all].filter(({ at }) => at <= until).sort((a, b) => a.order - b.order);
    const older = sorted.slice(0, -maxExamined).filter(({ isFault, query }) => isFault || query);
    return [...older.slice(-maxExamined), ...sorted.slice(-maxExamined)];
  };
  const steps = stepsIn([...evidence, ...faults.flatMap(({ causes }) => causes)]);
  return {
    ...inquiry,
    witness,
    revealingCall,
    isSilent: !isAnswer && !revealingCall,
    subjects,
    steps,
    written: steps.flatMap(itemsWritten).slice(-maxExamined),
    seen: stepsIn([witness]).flatMap(itemsRead).slice(-maxExamined),
    nearby: stepsIn([...evidence, witness, ...contributors]),
  };
}

/** Starts with the fault that has set off a finding, if there is one. */
function withFault(finding: Finding, { faults, steps }: Facts): Finding {
  const attempts = stepsOf(finding).flatMap(({ attempt }) => attempt ?? []);
  const met = steps.find(
    ({ isFault, attempt, order }) =>
      isFault && order < finding.step.order && attempt && attempts.includes(attempt),
  );
  const fault = faults.find((each) => each === finding.step && each.isFault) ?? faults[0] ?? met;
  if (!fault || finding.isComplete) return finding;
  return {
    ...finding,
    related: [...finding.related, fault],
    describe: (say) => `${say.sentences(describeFault(fault, say))} ${finding.describe(say)}`,
  };
}
