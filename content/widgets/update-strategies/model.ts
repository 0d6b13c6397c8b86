import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';
import { plots, type Act, type Story, type Strategy, type Who } from './stories.ts';

export const knobs = {
  strategy: choiceKnob<Strategy>('aside', ['aside', 'aside-set', 'through', 'behind', 'ahead']),
  story: choiceKnob<Story>('write', ['write', 'race', 'crash']),
  /** The number of steps done. */
  at: wholeKnob(0, 0, 7),
};
export type State = StateOf<typeof knobs>;

/** The prices in the cache and the database after a step. */
export interface World {
  cache: number | undefined;
  store: number;
  /** Whether the cache has a price that is not yet in the database. */
  isAhead: boolean;
  /** The last price that was acknowledged to a writer. */
  promised: number;
}

export type Column = Who | 'store';

/** One executed step, and the state after it. */
export interface Step {
  from: Column;
  to: Column;
  /** The text on the arrow. */
  label: string;
  /** A sentence that describes the anomaly, if there is one. */
  wrong?: string;
  after: World;
}

export const before = (isCached: boolean): World => ({
  cache: isCached ? 10 : undefined,
  store: 10,
  isAhead: false,
  promised: 10,
});

/** Runs a scenario. Anomalies are detected from the state, not scripted. */
export function play({ strategy, story }: Pick<State, 'strategy' | 'story'>): Step[] {
  const { acts, isCached } = plots[strategy][story];
  let world = before(isCached);
  const hands = new Map<Who, number>();
  let pending: number | undefined; // the latest price written, not yet acknowledged
  return acts.map((act) => {
    const { step, next } = perform(act, world, hands, strategy);
    if (act.does === 'write' || act.does === 'set') pending = act.value;
    const promised = act.does === 'told' ? (pending ?? next.promised) : next.promised;
    world = { ...next, promised };
    return { ...step, after: world };
  });
}

type Told = Omit<Step, 'after'>;

function perform(
  act: Act,
  world: World,
  hands: Map<Who, number>,
  strategy: Strategy,
): { step: Told; next: World } {
  const { who } = act;
  const { cache, store } = world;
  const arrow = (to: Column, label: string, wrong?: string): Told => ({
    from: who,
    to,
    label,
    ...(wrong && { wrong }),
  });
  switch (act.does) {
    case 'look':
      return {
        step: arrow('cache', cache === undefined ? 'asks: miss' : `asks: ${cache}`, staleness(cache, world)),
        next: world,
      };
    case 'load':
      hands.set(who, store);
      return { step: arrow('store', `loads ${store}`, lostness(store, world)), next: world };
    case 'put':
      return {
        step: arrow('cache', `${who === 'cache' ? 'keeps' : 'puts'} ${hands.get(who) ?? store}`),
        next: { ...world, cache: hands.get(who) ?? store },
      };
    case 'report':
      return {
        step: arrow(
          'store',
          `reads ${store}`,
          store === world.promised
            ? undefined
            : `Whoever reads the database directly gets ${store}, although ${world.promised} was confirmed.`,
        ),
        next: world,
      };
    case 'write':
      return { step: arrow('store', `writes ${act.value}`), next: { ...world, store: act.value } };
    case 'set':
      return {
        step: arrow('cache', `sets ${act.value}`),
        next: { ...world, cache: act.value, isAhead: strategy === 'behind' || strategy === 'through' },
      };
    case 'drop':
      return { step: arrow('cache', 'deletes'), next: { ...world, cache: undefined } };
    case 'pass':
      return {
        step: arrow('store', `writes ${cache ?? store}`),
        next: { ...world, store: cache ?? store, isAhead: false },
      };
    case 'renew':
      return { step: arrow('store', `loads ${store}`), next: { ...world, cache: store } };
    case 'told':
      return {
        step: {
          from: strategy === 'through' || strategy === 'behind' ? 'cache' : 'store',
          to: who,
          label: 'done',
        },
        next: world,
      };
    case 'crash':
      return {
        step: arrow(who, 'crashes'),
        next: who === 'cache' ? { ...world, cache: undefined, isAhead: false } : world,
      };
  }
}

/** A hit is stale if it differs from the database and is not a pending write. */
const staleness = (cache: number | undefined, { store, isAhead }: World): string | undefined =>
  cache === undefined || cache === store || isAhead
    ? undefined
    : `The reader gets ${cache}, but the database has ${store}.`;

const lostness = (store: number, { promised }: World): string | undefined =>
  store < promised ? `The clerk was told that ${promised} is saved, but it is lost.` : undefined;
