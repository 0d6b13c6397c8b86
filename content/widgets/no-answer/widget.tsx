import { Lanes, type Arrow, type Lane, type Moment } from 'lockstep/figures/parts/lanes.tsx';
import './widget.css';

interface Cause {
  title: string;
  service: readonly Moment[];
  /** When the network loses a message. */
  lostAt?: number;
  arrows: readonly Arrow[];
}

/** Lane indexes, from the top. Time has no unit here; only the order matters. */
const shop = 0;
const network = 1;
const service = 2;
const request: Arrow = { from: [shop, 2], to: [service, 22], hue: 'own' };
const charge: Moment = { at: 32, hue: 'own', name: 'charges', side: 'below' };
const crash = (at: number): Moment => ({ at, hue: 'other', look: 'cross', name: 'crashes', side: 'right' });
const response = (to: Arrow['to']): Arrow => ({ from: [service, charge.at], to, hue: 'own' });

const causes: readonly Cause[] = [
  { title: 'The request is lost', service: [], lostAt: 12, arrows: [{ ...request, to: [network, 12] }] },
  {
    title: 'The request is delayed',
    service: [{ ...charge, at: 86 }],
    arrows: [{ ...request, to: [service, 78] }],
  },
  { title: 'The service crashes before charging', service: [crash(26)], arrows: [request] },
  { title: 'The service crashes after charging', service: [charge, crash(48)], arrows: [request] },
  {
    title: 'The response is lost',
    service: [charge],
    lostAt: 42,
    arrows: [request, response([network, 42])],
  },
  { title: 'The response is delayed', service: [charge], arrows: [request, response([shop, 100])] },
];

const clientLane: Lane = {
  name: 'shop',
  spans: [{ from: 2, to: 70, hue: 'ink', look: 'dashed' }],
  moments: [
    { at: 2, hue: 'ink' },
    { at: 70, hue: 'ink', look: 'ring', name: 'timeout' },
  ],
};

/** Six causes of a timeout that look the same to the sender. This figure is static and needs no script. */
export function NoAnswer() {
  return (
    <div class="figure-body no-answer">
      {causes.map((cause) => (
        <div key={cause.title}>
          <p>{cause.title}</p>
          <Lanes
            time={{ name: '', min: 0, max: 100, ticks: [] }}
            lanes={buildLanes(cause)}
            arrows={cause.arrows}
            says={`The shop sends a request and times out. The card is ${cause.service.some(({ name }) => name === charge.name) ? 'charged' : 'not charged'}.`}
          />
        </div>
      ))}
    </div>
  );
}

function buildLanes({ lostAt, service: moments }: Cause): Lane[] {
  const lost: Moment[] =
    lostAt === undefined ? [] : [{ at: lostAt, hue: 'other', look: 'cross', name: 'lost', side: 'right' }];
  return [clientLane, { name: 'network', moments: lost }, { name: 'service', moments }];
}
