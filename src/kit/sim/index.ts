/** The deterministic cluster simulator: nodes in virtual time, with network, clock and crash faults. */
export { atEveryCrash, type CrashMidway, type CrashWindow } from './search/at-every-crash.ts';
export { chaos, findViolation, type ChaosOptions, type Counterexample } from './search/chaos.ts';
export { convergence, type ConvergenceOptions } from './checks/convergence.ts';
export { crashPoints } from './search/crash-points.ts';
export { traceWithCulprit } from './culprit.ts';
export { everyCrash, type EveryCrashOptions } from './search/every-crash.ts';
export type { Fault, FaultKind } from './fault.ts';
export { happensBefore, vectorClocks } from './happens-before.ts';
export { hiddenSimulation } from './hidden-simulation.ts';
export { checkLinearizable, isLinearizable, type Specification } from './checks/is-linearizable.ts';
export { leadershipAfterHealing } from './checks/raft-liveness.ts';
export { linearizability } from './checks/linearizability.ts';
export type { Latency, NetworkOptions } from './engine/network.ts';
export { puppet, type Cluster, type Env, type NodeStorage, type SimNode } from './node.ts';
export type { PlainData } from './plain.ts';
export {
  electionSafety,
  electionSafetyInGroups,
  monotonicTerms,
  oneVotePerTerm,
  type Ballot,
} from './checks/raft-safety.ts';
export { queue, register } from './checks/specifications.ts';
export {
  allOf,
  statesAt,
  type Culprit,
  type RunCheck,
  type Operation,
  type Run,
  type StateChange,
  type Violation,
} from './run.ts';
export { healedAt, nodeNames, quietAt, type ClientRequest, type Schedule } from './schedule.ts';
export { faultKinds, schedules, type ScheduleOptions } from './schedules.ts';
export { formatSchedule } from './format-schedule.ts';
export { formatTrace, formattedEventIndices } from './format-trace.ts';
export { storedValues } from './stored-values.ts';
export {
  timeline,
  type Arrow,
  type Band,
  type TimelineMark,
  type TimelineRow,
  type Span,
  type Timeline,
} from './timeline.ts';
export {
  sendEventOf,
  type HandlerRun,
  type NodeEvent,
  type NodeLog,
  type Trace,
  type TraceEvent,
  type WorldEvent,
} from './trace.ts';
export { traceExcerpt } from './trace-excerpt.ts';
export { simulate, startWorld, type RunOptions, type World } from './world.ts';
