/**
 * Retention: does something still hold what was thrown away?
 *
 * Nobody outside can look into the learner's structures, but a collector looks everywhere: what a `WeakRef` no longer
 * finds was held by nobody. No program can order a collection, and engines differ in when they collect. So garbage is
 * made until witnesses are gone, objects of which it is known that nobody holds them; only then does it count against
 * the learner that other objects are still there. If the witnesses outlive all the garbage, the collector was lazy,
 * and nobody is accused. Objects that are gone need no witnesses: code that holds nothing is done after one collection.
 *
 * What keeps it just:
 * - the witnesses are a chain as old as the objects. Engines seldom collect what is old, and until they do, a dead old
 *   link keeps alive whatever it leads to: in a linked list of the learner's, and in the chain just so;
 * - the chain's end is held until the rest has gone: a collection that began too early to count is over by then;
 * - two elders go last, one after the other. An engine may collect the witnesses as young objects, and leave alone what
 *   dead old ones lead to; what has outlived two collections is old, and goes only when everything is looked at;
 * - an object that a `WeakRef` is asked for lives on for a while: each is asked once, when the witnesses have gone;
 * - some engines take any number on the stack for a pointer, and one such number can hold a whole list. (Safari's: one
 *   try in a hundred, with a right cache.) So there are three tries, and only what is left of each counts.
 */

const { FinalizationRegistry: Registry, WeakRef: Ref, setTimeout } = globalThis;
const { min } = Math;
const now = performance.now.bind(performance);

/** So many of the tracked objects may stay: a bounded structure still holds the last of them. */
const MAX_SURVIVING_FRACTION = 0.1;
const ATTEMPTS = 3;
/**
 * The garbage for one collection. V8 begins one in peace for 64 MB outside of its heap. For 128 MB, if its heap may have
 * 256, it drops everything to collect, gives memory back in haste, and has died of it on a busy machine.
 */
const GARBAGE_BUFFERS = 5;
const BUFFER_BYTES = 2 ** 24;
const COLLECTION_WAIT_MS = 250;
/** After so long the collector counts as lazy. */
const TIMEOUT_MS = 3_500;

const sleep = (): Promise<void> => new Promise((done) => setTimeout(done, 1));

/** Follows `object` under a name, and returns it. */
export type Track<Name extends string> = <T extends object>(name: Name, object: T) => T;

/** The objects of one name in one try, and how many of them the engine has reported as gone. */
interface Batch {
  refs: WeakRef<object>[];
  reported: number;
}

const isCollected = ({ refs }: Batch): boolean =>
  refs.filter((ref) => ref.deref()).length <= MAX_SURVIVING_FRACTION * refs.length;
/** May lag behind `isGone`, but keeps nothing alive by asking. */
const isReported = ({ refs, reported }: Batch): boolean =>
  refs.length - reported <= MAX_SURVIVING_FRACTION * refs.length;

/** A piece of garbage: zeros that nobody reads, so that most systems spend no memory on them. */
const allocateGarbage = (): unknown => {
  try {
    return new ArrayBuffer(BUFFER_BYTES);
  } catch {
    return undefined; // No room for it: what there is must do.
  }
};

/** Makes garbage enough for one collection, and gives the engine time for it. */
const provokeCollection = async (end: number): Promise<number> => {
  let isDone = false;
  const registry = new Registry(() => (isDone = true));
  registry.register({}, undefined);
  const held = [registry, ...Array.from({ length: GARBAGE_BUFFERS }, allocateGarbage)];
  const deadline = min(end, now() + COLLECTION_WAIT_MS);
  while (!isDone && now() < deadline) await sleep();
  await sleep(); // Each registry is told in a task of its own.
  return held.length;
};

/** Provokes collections until something has happened; false if it was given up before. */
type WaitFor = (hasHappened: () => boolean) => Promise<boolean>;

/** Gives up when the collector counts as lazy, or as soon as nobody is left to accuse. */
const createWaiter = (isAllCollected: () => boolean): WaitFor => {
  const end = now() + TIMEOUT_MS;
  return async (hasHappened) => {
    while (!hasHappened() && !isAllCollected() && now() < end) await provokeCollection(end);
    return hasHappened();
  };
};

interface Link {
  next?: Link;
}

/** A chain that grows by a link with every object that is tracked, and of which only the last link is held. */
class Sentinels {
  #links = 0;
  #collected = 0;
  #isDone = false;
  #last: Link = {};
  readonly #oldObjects: object[] = [{}, {}];
  /** Tells of a link that is gone. To ask a `WeakRef` again and again would keep it alive. */
  readonly #registry = new Registry((isLast: boolean) => {
    this.#collected++;
    this.#isDone ||= isLast;
  });

  grow(isDone = false): void {
    this.#registry.register(this.#last, isDone);
    this.#links++;
    this.#last = this.#last.next = {};
  }

  /** Waits until they are gone, the last one last; says whether they went in time. */
  async awaitCollection(waitFor: WaitFor): Promise<boolean> {
    const required = this.#links * (1 - MAX_SURVIVING_FRACTION);
    if (!(await waitFor(() => this.#collected >= required))) return false;
    this.grow(true);
    if (!(await waitFor(() => this.#isDone))) return false;
    while (this.#dropOldObject()) if (!(await waitFor(() => this.#isDone))) return false;
    return true;
  }

  /** A function of its own: one that waits keeps what it has touched. */
  #dropOldObject(): boolean {
    const oldObject = this.#oldObjects.pop();
    if (!oldObject) return false;
    this.#isDone = false;
    this.#registry.register(oldObject, true);
    return true;
  }
}

/**
 * Runs `use`, which tracks objects and throws them away, and says of each name whether nearly all of its objects are
 * `'collected'` or `'still in memory'`. What `use` returns stays in use meanwhile. `use` runs three times, so it builds
 * what it tries itself. On a machine so slow that no collection ends in time, all is `'collected'`.
 */
export const retention = async <Name extends string>(
  use: (track: Track<Name>) => unknown,
): Promise<Record<Name, 'collected' | 'still in memory'>> => {
  const sentinels = new Sentinels();
  const registry = new Registry((batch: Batch) => batch.reported++);
  const subjects: unknown[] = [registry];
  /** By name, the objects of each try. */
  const tracked = new Map<Name, Batch[]>();
  for (let i = 0; i < ATTEMPTS; i++) {
    const track: Track<Name> = (name, object) => {
      sentinels.grow();
      const attempts = tracked.get(name) ?? [];
      tracked.set(name, attempts);
      const batch = (attempts[i] ??= { refs: [], reported: 0 });
      batch.refs.push(new Ref(object));
      registry.register(object, batch);
      return object;
    };
    subjects.push(await use(track));
  }
  await sleep(); // A new `WeakRef` holds its object until the task is over.
  const isAllCollected = (): boolean => [...tracked.values()].every((attempts) => attempts.some(isReported));
  const hasCollected = await sentinels.awaitCollection(createWaiter(isAllCollected));
  const verdicts = [...tracked].map(([name, attempts]) => {
    const isRetained = hasCollected && !attempts.some(isCollected);
    return [name, isRetained ? 'still in memory' : 'collected'];
  });
  subjects.length = 0; // They had to live until here, with all that they hold.
  return Object.fromEntries(verdicts) as Record<Name, 'collected' | 'still in memory'>;
};
