/** The steps of a 45-minute design interview, each with its end minute and expected result. */
const plan = [
  {
    name: 'Requirements',
    end: 5,
    goal: 'three functional requirements, what is out of scope, and targets for latency and availability',
  },
  {
    name: 'Estimates',
    end: 8,
    goal: 'requests per second, storage per year, and which of them is the main challenge',
  },
  { name: 'High-level design', end: 15, goal: 'the simplest diagram that meets every requirement' },
  { name: 'API and data model', end: 20, goal: 'the endpoints, the schema and the partition key' },
  { name: 'Scaling', end: 35, goal: 'a fix for the first bottleneck, and for the next one' },
  {
    name: 'Failures and trade-offs',
    end: 45,
    goal: 'a plan for when a node fails, and a list of your trade-offs',
  },
] as const;

interface InterviewStep {
  name: string;
  goal: string;
  /** In whole minutes from the start. */
  from: number;
  to: number;
}

/** Scales the steps to an interview of the given length. */
export function scheduleSteps(minutes: number): InterviewStep[] {
  const scaled = (end: number) => Math.round((end * minutes) / 45);
  return plan.map(({ name, goal, end }, index) => ({
    name,
    goal,
    from: scaled(plan[index - 1]?.end ?? 0),
    to: scaled(end),
  }));
}

/** Formats seconds as `7:05`. */
export const formatClock = (seconds: number): string =>
  `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
