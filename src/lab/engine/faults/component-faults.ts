import type { ComponentFault, Design } from '../../model/design.ts';
import { updateMembership } from '../components/component-state.ts';
import { guard } from '../components/guard.ts';
import { catchUp, primaryOf, promote, resumeReplication } from '../components/replication.ts';
import { dropped } from '../core/request.ts';
import type { ComponentState, Instance } from '../core/state.ts';
import type { Dispatcher } from '../core/dispatcher.ts';
import type { Simulation } from '../core/simulation.ts';
import type { Clients } from '../workload/clients.ts';

export interface FaultContext {
  design: Design;
  sim: Simulation;
  dispatcher: Dispatcher;
  sources: readonly Clients[];
}

/** Two failed health checks, a second apart. The crash of a named process refuses connections immediately. */
const detectionMs = ({ detectMs, does, part }: ComponentFault): number =>
  detectMs ?? (does === 'die' && part !== undefined ? 0 : 2_000);

interface ActiveFault {
  fault: ComponentFault;
  victims: ReadonlySet<Instance>;
  /** Below 1 if it hits only some of a queue's workers. */
  share: number;
  detected: boolean;
}

/** The faults of one component. Its instances' state is derived from all active ones, so they can overlap. */
export class ComponentFaults {
  readonly #context: FaultContext;
  readonly #component: ComponentState;
  readonly #active = new Set<ActiveFault>();

  constructor(context: FaultContext, component: ComponentState) {
    this.#context = context;
    this.#component = component;
  }

  /** Returns the function that ends the fault. */
  start(fault: ComponentFault, instances: readonly Instance[]): () => void {
    const { actions, events } = this.#context.sim;
    const { config, hasCores, log } = this.#component;
    const workers = fault.instances ?? (fault.role === undefined ? Infinity : 1);
    const share = config.kind === 'queue' ? Math.min(1, workers / config.workers) : 1;
    const active = { fault, victims: new Set(instances), share, detected: detectionMs(fault) === 0 };
    this.#active.add(active);
    this.#update();
    const whileActive = (delayMs: number, run: () => void): void =>
      actions.at(events.now + delayMs, () => this.#active.has(active) && run());
    if ((fault.does === 'die' || fault.does === 'vanish') && hasCores) {
      if (!active.detected && this.#component.instances.length > 1) {
        whileActive(detectionMs(fault), () => {
          active.detected = true;
          this.#update();
          log.push({ at: events.now, event: 'detected' });
        });
      }
      if (config.kind === 'database')
        whileActive(detectionMs(fault) + config.failoverMs, () => this.#failOver(instances));
    }
    return () => {
      this.#active.delete(active);
      this.#update();
    };
  }

  #update(): void {
    const { sim, sources } = this.#context;
    const component = this.#component;
    const { config, instances } = component;
    const before = instances.map(({ up, cutOff }) => ({ up, cutOff }));
    const all = [...this.#active];
    for (const instance of instances) {
      applyFaults(
        instance,
        all.filter(({ victims }) => victims.has(instance)),
      );
    }
    component.unreliable = all.length > 0 || (instances[0]?.spec.errorRate ?? 0) > 0;
    if (config.kind === 'database')
      component.lagMs = all.reduce(
        (ms, { fault }) => (fault.does === 'lag' ? ms * fault.times : ms),
        config.lagMs,
      );
    updateMembership(component);
    const crashed = instances.filter(({ up, index }) => !up && before[index]?.up);
    if (!component.isClient) this.#empty(crashed);
    for (const instance of crashed) {
      guard(component, () => component.store?.clear(instance.index));
      component.contents?.crashed?.(instance);
      for (const { connections } of sources)
        if (connections?.service === component) connections.disconnect(instance);
    }
    this.#failDropped(instances.filter(({ cutOff, index }) => !cutOff && before[index]?.cutOff));
    const returned = instances.filter(
      ({ available, index }) => available && (!before[index]?.up || before[index].cutOff),
    );
    if (component.replicated && returned.length > 0) {
      catchUp(sim, component, returned);
      resumeReplication(sim, component);
    }
  }

  /** Fails the requests that instances hold. Callers notice immediately. */
  #empty(instances: readonly Instance[]): void {
    if (instances.length === 0) return;
    const { sim, dispatcher } = this.#context;
    const component = this.#component;
    const emptied = new Set<Instance | undefined>(instances);
    for (const instance of instances) instance.clear();
    const held = sim.requests.all.filter(
      (request) => request.component === component && (!component.hasCores || emptied.has(request.instance)),
    );
    // A write that waits for replicas must fail before they release it.
    for (const request of held.sort((a, b) => a.op - b.op)) {
      if (request.component === component && (!component.hasCores || emptied.has(request.instance)))
        dispatcher.abort(request);
    }
  }

  /** When a partition heals, the requests that it dropped fail without waiting for their timeouts. */
  #failDropped(instances: readonly Instance[]): void {
    if (instances.length === 0) return;
    const { sim, dispatcher } = this.#context;
    const healed = new Set(instances);
    for (const request of sim.requests.all) {
      if (request.state !== dropped || !request.instance || !healed.has(request.instance)) continue;
      request.instance.unanswered--;
      request.instance = undefined;
      dispatcher.fail(request, 'down');
    }
  }

  /** Each victim that is a primary is replaced by the available replica that has missed the fewest writes, and fenced off. */
  #failOver(victims: readonly Instance[]): void {
    const component = this.#component;
    const { instances, copies, missed } = component;
    const pairs = victims
      .filter((instance) => primaryOf(component, instance) === instance)
      .flatMap((primary) => {
        const first = primary.shard * copies;
        const [replica] = instances
          .slice(first, first + copies)
          .filter(({ available }) => available)
          .sort((a, b) => (missed?.get(a)?.length ?? 0) - (missed?.get(b)?.length ?? 0));
        return replica ? [{ primary, replica }] : [];
      });
    if (pairs.length === 0) return;
    promote(
      this.#context.sim,
      component,
      pairs.map(({ replica }) => replica),
    );
    this.#empty(pairs.map(({ primary }) => primary));
  }
}

function applyFaults(instance: Instance, active: readonly ActiveFault[]): void {
  const of = (...types: ComponentFault['does'][]): ActiveFault[] =>
    active.filter(({ fault }) => types.includes(fault.does));
  const isTotal = ({ share }: ActiveFault): boolean => share === 1;
  const rateOf = (does: ComponentFault['does']): number =>
    Math.max(0, ...of(does).map(({ fault, share }) => fault.share * share));
  instance.up = !of('die').some(isTotal);
  instance.cutOff = of('vanish').some(isTotal);
  instance.healthy = !of('die', 'vanish').some((one) => one.detected && isTotal(one));
  // Slowing some workers down costs as much throughput as slowing all of them by this factor.
  instance.slowdown = of('slow').reduce(
    (product, { fault, share }) => product / (1 - share + share / fault.times),
    1,
  );
  instance.errorRate = Math.max(instance.spec.errorRate, rateOf('err'));
  instance.lossRate = rateOf('lose-responses');
  const lostShare = of('die', 'vanish').reduce((sum, one) => (isTotal(one) ? sum : sum + one.share), 0);
  instance.loseSlots(Math.round(lostShare * instance.spec.slots));
}
