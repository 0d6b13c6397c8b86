import type { Design } from './design.ts';
import type { Part } from './parts.ts';
import type { PartResult, Result } from './result.ts';

/** A list price of AWS in us-east-1. */
export interface Price {
  title: string;
  dollars: number;
  per: string;
  /** The source and its month. A price without one is an estimate. */
  source?: { month: string; url: string };
}

const ec2 = {
  month: 'June 2026',
  url: 'https://www.factualminds.com/blog/amazon-ec2-on-demand-pricing-instance-families-2026/',
};
/** $0.0225 per hour, plus $0.008 per capacity unit, which is 1 GB per hour. */
const elb = { month: 'September 2026', url: 'https://aws.amazon.com/elasticloadbalancing/pricing/' };

/** The machines are EC2 m7g.large, ElastiCache r7g.large and RDS m7g.xlarge. Figure URLs use these keys. */
export const priceList = {
  service: { title: 'Server, 2 cores', dollars: 60, per: 'month', source: ec2 },
  cache: { title: 'Cache, 1 core', dollars: 160, per: 'month' },
  database: { title: 'Database, 4 cores', dollars: 246, per: 'month' },
  balancerPerMonth: { title: 'Load balancer', dollars: 16, per: 'month', source: elb },
  balancerPerGb: { title: 'Balancer traffic', dollars: 0.008, per: 'GB', source: elb },
  cdnPerGb: { title: 'CDN traffic', dollars: 0.085, per: 'GB' },
  queuePerMillion: { title: 'Queued messages', dollars: 0.4, per: 'million' },
  readsPerMillion: { title: 'Object reads', dollars: 0.4, per: 'million' },
  writesPerMillion: { title: 'Object writes', dollars: 5, per: 'million' },
} satisfies Record<string, Price>;
export type PriceName = keyof typeof priceList;
export const priceNames = Object.keys(priceList) as PriceName[];

/** Overrides of the list prices, in dollars. */
export type Prices = Readonly<Partial<Record<PriceName, number>>>;

const secondsAMonth = 730 * 3_600;
/** The assumed size of a response through a load balancer. */
const answerKb = 2;

/** A component's monthly usage of each priced item, at the measured rate. Machines are charged per core. */
export function usageOf(
  part: Part | undefined,
  { perSecond = 0, writes = 0 }: Partial<PartResult> = {},
): Partial<Record<PriceName, number>> {
  const millions = (perSecond * secondsAMonth) / 1e6;
  switch (part?.kind) {
    case 'service':
      return { service: (part.instances * part.cores) / 2 };
    case 'cache':
      return { cache: part.nodes * part.cores };
    case 'database':
      return { database: (part.shards * (1 + part.replicas) * part.cores) / 4 };
    case 'queue':
      return { service: part.workers / 2, queuePerMillion: millions };
    case 'balancer':
      return { balancerPerMonth: 1, balancerPerGb: millions * answerKb };
    case 'cdn':
      return { cdnPerGb: millions * part.kb };
    case 'object-store':
      return { readsPerMillion: millions * (1 - writes), writesPerMillion: millions * writes };
    case 'clients':
    case 'dns':
    case 'limiter':
    case 'breaker':
    case 'external':
    case undefined:
      return {};
  }
}

/** Adds each component's monthly cost, and the total, to existing results. A price change needs no new run. */
export function bill(
  design: Design,
  measured: Result['parts'],
  prices: Prices,
): Pick<Result, 'parts' | 'cost'> {
  const parts = Object.entries(measured).map(([id, result]) => {
    const usage = usageOf(design.parts[id], result);
    const cost = sum(
      priceNames.map((name) => (usage[name] ?? 0) * (prices[name] ?? priceList[name].dollars)),
    );
    return [id, { ...result, cost }] as const;
  });
  return { parts: Object.fromEntries(parts), cost: sum(parts.map(([, { cost }]) => cost)) };
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);
