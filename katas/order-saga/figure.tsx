import { useEffect, useMemo, useState } from 'preact/hooks';
import { ClusterFigure } from '../../src/figures/cluster/cluster-figure.tsx';
import type { ClusterInput } from '../../src/figures/cluster/input.ts';
import type { Faces } from '../../src/figures/cluster/picture.tsx';
import type { Source } from '../../src/figures/live/source.ts';
import { Controls } from '../../src/figures/parts/button.tsx';
import { Select } from '../../src/figures/parts/fields.tsx';
import { statesIn } from '../../src/figures/parts/fragment.ts';
import { judge } from './figure/judge.ts';
import { Shelves } from './figure/shelves.tsx';
import { situations } from './figure/situations.ts';
import type { Input, Played } from './scene.ts';
import './figure/orders.css';

type By = Input['by'];

/** `by` is the initial protocol. */
export interface Start {
  by?: By;
}

export const caption =
  'n1 is your shop, and the others are your services. Five orders come, and the van has room for three. What no correct shop or service does is marked and told, and the play stops there.';

const ways = [
  { id: 'commit', title: 'Two-phase commit' },
  { id: 'saga', title: 'Saga' },
] as const;

const below: Faces['below'] = (nodes) => <Shelves nodes={nodes} />;
const faces: Record<By, Faces> = {
  commit: { types: ['prepare', 'vote', 'decision', 'ask', 'ack'], below },
  saga: { types: ['step', 'result', 'undo', 'ack'], below },
};

/** The figure's ID in URLs, which includes the protocol. */
const nameOf = (by: By): string => `orders-${by}`;

const ordering = (source: Source<Input, Played>, by: By): Source<ClusterInput, Played> =>
  'now' in source
    ? { now: (input) => source.now({ ...input, by }) }
    : { ask: (input, signal) => source.ask({ ...input, by }, signal) };

/** The protocol selected by the reader or by the URL fragment. */
function useWay(first: By): [By, (by: By) => void] {
  const [by, setBy] = useState(first);
  useEffect(() => {
    const take = () => {
      const linked = ways.find(({ id }) => statesIn(location.hash).has(nameOf(id)));
      if (linked) setBy(linked.id);
    };
    take();
    addEventListener('hashchange', take);
    return () => removeEventListener('hashchange', take);
  }, []);
  return [by, setBy];
}

/** A shop and its services: which units are free, held and taken, and how faults affect an order. */
export function Figure({ source, by: first = 'commit' }: Start & { source: Source<Input, Played> }) {
  const [by, setBy] = useWay(first);
  const orders = useMemo(() => ordering(source, by), [source, by]);
  return (
    <div class="orders">
      <div class="figure-body orders-by">
        <Controls>
          <Select label="Orders by" options={ways} value={by} onChange={(id) => setBy(id as By)} />
        </Controls>
      </div>
      <ClusterFigure
        key={by}
        id={nameOf(by)}
        source={orders}
        start={situations[by][0].start}
        faces={faces[by]}
        situations={situations[by]}
        judge={judge}
      />
    </div>
  );
}
