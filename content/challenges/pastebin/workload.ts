import {
  awkwardTexts,
  countPossibleIds,
  dayMs,
  isArithmeticSequence,
  isCollisionLikely,
  longHistory,
  lookAlikeTexts,
  provokeIdCollision,
  type Exchange,
  type Story,
  type Workload,
} from 'lockstep/lab';
import type { Api } from './api.ts';

interface Paste {
  id: string;
  text: string;
  /** It expires at some time between these, because the service may read its clock at any point of the request. */
  liveUntil: number;
  goneAfter: number;
  created: Exchange;
}

const month = 30 * dayMs;
const largeLength = 900_000;
const realPastes = 1e9;

const largeText = (sentence: string): string => sentence.padEnd(largeLength, sentence);

const workload: Workload<Api> = (world) => {
  const { random } = world;
  const expiryMs = 1_000 + world.graceMs;
  const words = world.isSearch ? 0 : 20_000;
  const filler = Array.from({ length: words }, () => random.uint32().toString(36)).join(' ');
  const pastes: Paste[] = [];
  const byId = new Map<string, Paste>();

  function newText(): string {
    // People often paste the same thing, with different expiry times.
    if (pastes.length > 0 && random.chance(0.03))
      return (pastes.at(-random.int(1, Math.min(5, pastes.length))) as Paste).text;
    const start = random.int(0, 100_000);
    const text = `${random.uint32()} ${filler.slice(start, start + random.int(1_000, 19_000))}`;
    return world.scenario === 'large-pastes' && random.chance(0.02) ? largeText(text) : text;
  }

  async function create(ttlMs: number, text = newText()): Promise<Paste | undefined> {
    const created = await world.call('create', { text, ttlMs });
    if (!created.ok) return undefined;
    const id = created.output;
    if (typeof id !== 'string' || !/^[\w-]{7,12}$/.test(id)) {
      world.fail('short-link', 'The ID of a paste must be a string of 7 to 12 letters, digits, `-` or `_`.', [
        created,
      ]);
      return undefined;
    }
    const paste = {
      id,
      text,
      created,
      liveUntil: created.sentAt + ttlMs - 1,
      goneAfter: created.answeredAt + ttlMs + 1,
    };
    const other = byId.get(id);
    if (other) world.fail('same-text', `Two pastes were given the link \`${id}\`.`, [other.created, created]);
    else byId.set(id, paste);
    pastes.push(paste);
    return paste;
  }

  async function view(paste: Paste | undefined): Promise<void> {
    if (!paste) return;
    const { id, text, liveUntil, goneAfter, created } = paste;
    const viewed = await world.call('view', { id });
    if (!viewed.ok) return;
    const fail = (invariant: string, message: string): void =>
      world.fail(invariant, message, [created, viewed]);
    if (viewed.output === null) {
      if (viewed.answeredAt < liveUntil)
        fail('same-text', `The paste \`${id}\` was not found, although it had not expired.`);
    } else if (viewed.output !== text)
      fail('same-text', `The link \`${id}\` did not return the text that was pasted.`);
    else if (viewed.sentAt > goneAfter + expiryMs)
      fail('expiry', `The paste \`${id}\` was shown more than a second after it had expired.`);
  }

  async function viewExpired(paste: Paste | undefined): Promise<void> {
    if (paste) await world.sleep(paste.goneAfter + expiryMs + 100 - world.now());
    await view(paste);
  }

  async function viewUnknown(id: string): Promise<void> {
    const viewed = await world.call('view', { id });
    if (viewed.ok && viewed.output !== null)
      world.fail('same-text', 'A link that was never given out must return null.', [viewed]);
  }

  /** It needs a few hundred pastes. */
  function checkIds(): void {
    const ids = pastes.map(({ id }) => id);
    const latest = pastes.slice(-3).map(({ created }) => created);
    const possible = countPossibleIds(ids);
    if (possible < 5e10) {
      const message = `The characters that vary allow only ${possible.toLocaleString('en')} different IDs, which is too few for a billion pastes.`;
      world.fail('short-link', message, latest);
    }
    // Anyone can try the few thousand IDs that differ from their own only in the last two characters.
    const sorted = pastes.toSorted((a, b) => (a.id < b.id ? -1 : 1));
    const pairs = sorted.slice(1).map((paste, at) => [sorted[at] as Paste, paste] as const);
    const close = pairs.filter(([one, other]) => one.id.slice(0, -2) === other.id.slice(0, -2));
    for (const [one, other] of close.length > pastes.length / 10 ? close : []) {
      const message = `Anyone with the link \`${one.id}\` can guess \`${other.id}\`, and read that paste.`;
      world.fail('short-link', message, [one.created, other.created]);
    }
  }

  async function createAndOpen(text: string): Promise<void> {
    const paste = await create(month, text);
    await view(paste);
    await view(paste);
  }

  const stories: Record<string, Story> = {
    'Two pastes are opened at once': {
      play: () =>
        world.race(
          () => createAndOpen('A stack trace'),
          () => createAndOpen(largeText('A log file. ')),
        ),
    },
    'A paste is opened until it expires': {
      play: () =>
        world.race(async () => {
          const paste = await create(5_000, 'A password');
          await world.sleep(4_000);
          await view(paste);
          await viewExpired(paste);
          await view(paste);
        }),
    },
    'Two people paste the same text': {
      async play() {
        const text = largeText('A licence. ');
        await world.race(
          () => create(month, text),
          async () => viewExpired(await create(1_000, text)),
        );
      },
    },
    'A text is pasted again while its first paste expires': {
      async play() {
        const text = largeText('A licence. ');
        const first = await create(1_000, text);
        await world.sleep(1_100);
        await world.race(
          () => view(first),
          () => create(month, text),
        );
      },
    },
    'Unusual and nearly equal texts': {
      async setup() {
        for (const text of [...awkwardTexts, ...lookAlikeTexts.flat()]) await createAndOpen(text);
        await viewUnknown('constructor');
      },
    },
    'A paste lives for years': {
      async setup() {
        await view(await create(36 * month, 'A recipe'));
        await view(await create(month, 'A shopping list'));
        await world.skip(35 * month);
      },
    },
    'Many pastes expire together': {
      async setup() {
        for (let count = 0; count < longHistory; count += 1) await create(6_000, `Note ${count}`);
      },
      async play() {
        await viewExpired(pastes.at(-1));
        await Promise.all(random.shuffle(pastes).slice(0, 20).map(view));
      },
    },
    'One of a billion pastes draws an ID that is taken': {
      async setup() {
        // Equal texts also make an ID collide that is a hash of the text and of chance.
        const next = async (): Promise<string | undefined> =>
          (await create(month + pastes.length, 'A note'))?.id;
        const ids = await provokeIdCollision(world, realPastes, next);
        // With different texts, it also shows if the second paste writes anything before it finds its ID taken.
        for (const resize of isCollisionLikely(ids, realPastes) ? [String, largeText] : []) {
          await world.withSameRandomNumbers(
            async () => (await create(month, resize('Mine. ')))?.id,
            (keysHaveId) => create(month, resize(keysHaveId ? 'Yours. ' : 'Mine. ')),
          );
        }
        if (!isArithmeticSequence(ids)) return;
        const message =
          'The IDs of a service differ by a constant step, so a few links give away all the others.';
        world.fail(
          'short-link',
          message,
          pastes.slice(0, 3).map(({ created }) => created),
        );
      },
    },
  };

  return {
    stories,
    async setup() {
      const count = world.scenario === 'normal' ? 1_500 : 200;
      for (let i = 0; i < count; i += 1) await create(month);
    },
    arrivals: {
      async create() {
        const isBrief = random.chance(0.3);
        const paste = await create(isBrief ? random.int(300, 1_500) : month);
        if (!paste) return;
        // The author opens the link at once.
        await view(paste);
        if (isBrief) await viewExpired(paste);
      },
      async view(key) {
        if (random.chance(0.99)) await view(pastes[key % pastes.length]);
        else await viewUnknown(`no${random.uint32().toString(36)}`);
      },
    },
    async audit() {
      if (!world.isSearch) checkIds();
      for (const paste of pastes.slice(-500)) await view(paste);
    },
  };
};

export default workload;
