import type { Cause } from '../model/result.ts';
import { fill, isKnown } from './caches.ts';
import { firstTry, retry, stuckAt, timesOf, turnedAway } from './calls.ts';
import { failureOf } from './failure.ts';
import type { Machine } from './machine.ts';
import { acceptMessage, endMessage } from './messages.ts';
import { drawWork, missed, type Call } from './part-state.ts';
import { endApply, replicate } from './replicas.ts';
import { route } from './routing.ts';
import {
  answering,
  apply,
  calling,
  connect,
  gone,
  lost,
  pausing,
  pooled,
  ready,
  returning,
  thinking,
  travelling,
  waiting,
  working,
  write,
  type Visit,
} from './visits.ts';
import type { World } from './world.ts';

/**
 * How requests go from part to part and answers come back. An answer is given in a turn of its own, never while its
 * question is still being asked: however many calls a request makes, the stack stays as deep as the design.
 */
export class Traffic {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  /** Makes the next call of a visit, or ends it if there is none. */
  proceed(visit: Visit): void {
    if (visit.failure !== 0 || !this.#callNext(visit)) this.#finish(visit);
  }

  /** The agenda has come to a visit. */
  turn(visit: Visit): void {
    const { stage } = visit;
    if (stage === working) this.#worked(visit);
    else if (stage === answering) this.#finish(visit);
    else if (stage === pausing) this.#dispatch(visit, visit.call as Call);
    else if (stage === travelling) visit.machine?.seekCore(visit);
    else if (stage === thinking) this.#world.onAwake(visit);
    else if (stage === returning) this.#world.onReturn(visit);
    else this.#world.visits.release(visit); // it was gone
  }

  /** The time limit of a visit is up: its caller goes on without it, and it goes on without a caller. */
  expire(visit: Visit): void {
    const { visits } = this.#world;
    const { stage } = visit;
    const failure = failureOf('timeout', stuckAt(visit).index);
    visits.givenUp = true;
    if (stage === pooled) visit.stage = gone;
    this.#abandon(visit, failure, stage !== pooled);
    if (stage === lost) visits.release(visit);
  }

  /** A visit fails where it is, for instance because its machine is dead; it must be on no list. */
  fail(visit: Visit, cause: Cause): void {
    visit.place.meter.failed++;
    visit.failure = failureOf(cause, visit.place.index);
    this.#answerNow(visit);
  }

  /** The machine of a visit is dead, and its callers notice. What is on its way elsewhere goes on. */
  abort(visit: Visit): void {
    const { stage, place } = visit;
    if (stage > calling && stage !== answering && stage !== travelling) return;
    visit.machine = undefined;
    if (stage === waiting || stage === ready) this.fail(visit, 'down');
    else if (stage !== answering) {
      place.meter.failed++;
      visit.stage = gone;
      this.#abandon(visit, failureOf('down', place.index), true);
    }
  }

  #abandon(visit: Visit, failure: number, connected: boolean): void {
    const { parent } = visit;
    visit.parent = undefined;
    visit.abandoned = true;
    if (parent) this.#answer(visit, parent, failure, connected);
  }

  /** Makes the next call of a visit, or several at once; false if there is none. */
  #callNext(visit: Visit): boolean {
    const { calls } = visit.place;
    let { at, left } = visit;
    while (left === 0) {
      if (visit.missed > 0) fill(visit, at - 1);
      if (at === calls.length) return false;
      const next = calls[at++] as Call;
      if (next.when !== missed) visit.missed = 0;
      left = timesOf(next, visit);
    }
    const call = calls[at - 1] as Call;
    const now = call.together ? left : 1;
    visit.stage = calling;
    visit.at = at;
    visit.left = left - now;
    visit.pending = now;
    for (let i = 0; i < now; i += 1) this.#dispatch(firstTry(this.#world, visit, call), call);
    return true;
  }

  /** Sends a call on its way, as soon as there is a connection. The time limit runs from now. */
  #dispatch(visit: Visit, call: Call): void {
    const { agenda, limits } = this.#world;
    visit.arrived = agenda.now;
    limits.set(call.limit, visit);
    visit.pool = call.pools?.[visit.parent?.machine?.index ?? 0];
    if (visit.pool?.take(visit) !== false) this.#arrive(visit, call);
  }

  #arrive(visit: Visit, call: Call): void {
    const place = call.to;
    place.meter.calls++;
    if (visit.op === write) place.meter.writes++;
    if (place.silent) {
      visit.stage = lost;
      return;
    }
    const machine = route(call, visit);
    const refusal = typeof machine === 'string' ? machine : place.gate && turnedAway(place);
    if (refusal !== undefined) {
      this.fail(visit, refusal);
      return;
    }
    const isIdle = place.idle > 0 && place.luck.strikes(place.idle);
    visit.work = isIdle ? 0 : drawWork(place, visit.op) * call.size;
    this.#admit(visit, machine as Machine);
  }

  #admit(visit: Visit, machine: Machine): void {
    const { place } = visit;
    if (place.queues) {
      if (acceptMessage(this.#world, visit, machine)) this.#answerNow(visit);
      else this.fail(visit, 'refused');
    } else if (place.limited) {
      if (!machine.enter(visit)) this.fail(visit, 'refused');
    } else if (visit.work === 0 && place.passes) {
      if (!this.#callNext(visit)) this.#answerNow(visit);
    } else {
      const { agenda } = this.#world;
      visit.stage = working;
      agenda.add(agenda.now + visit.work, visit.id);
    }
  }

  #answerNow(visit: Visit): void {
    const { agenda } = this.#world;
    visit.stage = answering;
    agenda.add(agenda.now, visit.id);
  }

  #worked(visit: Visit): void {
    const { place, op } = visit;
    visit.machine?.freeCore();
    if (op === apply) endApply(this.#world, visit);
    else if (place.errors > 0 && place.luck.strikes(place.errors)) {
      place.meter.failed++;
      visit.failure = failureOf('error', place.index);
      this.#finish(visit);
    } else if (op === connect || (place.caches && isKnown(visit))) this.#finish(visit);
    else {
      if (place.replicated && op === write) replicate(this.#world, visit);
      this.proceed(visit);
    }
  }

  #finish(visit: Visit): void {
    const world = this.#world;
    const { place, failure, parent, call } = visit;
    if (place.asks) {
      world.onEnd(visit);
      world.visits.release(visit);
      return;
    }
    visit.machine?.leave();
    // Whom a breaker has turned away says nothing about those behind it.
    if (place.gate?.learn && failure !== failureOf('open', place.index)) {
      place.gate.learn(world.agenda.now, failure !== 0);
    }
    if (call === undefined) {
      if (visit.op !== connect) endMessage(world, visit);
      else if (world.onSettle(visit)) world.visits.release(visit);
      return;
    }
    place.meter.took.add(world.agenda.now - visit.arrived);
    if (parent !== undefined) this.#answer(visit, parent, failure, true);
    else if (failure === 0 && call.from.asks) world.onLate();
    world.visits.release(visit);
  }

  /** Tells the caller how a call went; `connected` if it held one of the caller’s connections. */
  #answer(visit: Visit, parent: Visit, failure: number, connected: boolean): void {
    const { visits, limits } = this.#world;
    const call = visit.call as Call;
    limits.clear(call.limit, visit);
    const next = connected ? visit.pool?.give(visits) : undefined;
    if (next !== undefined) this.#arrive(next, call);
    if (parent.stage === gone) {
      if (--parent.pending === 0) visits.release(parent);
      return;
    }
    if (failure !== 0) {
      if (retry(this.#world, visit, parent, call)) return;
      if (call.to.memory) parent.missed = -1;
      else parent.failure ||= failure;
    }
    if (--parent.pending === 0) this.proceed(parent);
  }
}
