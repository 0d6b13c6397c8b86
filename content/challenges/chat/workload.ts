import { awkwardTexts, dayMs, longHistory, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api, Message, ThirdParties } from './api.ts';

/** A message that a member has written, and what is known about it from outside. */
interface Draft extends Omit<Message, 'seq'> {
  requests: Exchange[];
  seq?: number;
  /** When a response or a page first showed that it was stored. */
  storedAt: number;
}

interface Chat {
  id: number;
  members: number[];
  /** By sender and client ID. */
  drafts: Map<string, Draft>;
  bySeq: Map<number, Draft>;
  receipts: { user: number; upTo: number; answer?: Exchange }[];
  pushes: { seq: number; at: number }[];
}

const chatCount = 200;
const pageSize = 50;
const texts = ['ok', 'On my way', 'Where are you?', 'See you at eight'];
/** Members of chat 1, in which the stories take place. */
const ann = 1;
const ben = 2;
const cleo = 3;

const identify = ({ sender, clientId }: Omit<Message, 'seq'>): string => `${sender} ${clientId}`;
const draftsOf = (chat: Chat): Draft[] => [...chat.drafts.values()];
const requestsOf = (drafts: readonly Draft[]): Exchange[] => drafts.flatMap(({ requests }) => requests);

/** The highest number that was certainly stored by then. */
function lastStored(drafts: readonly Draft[], time: number): number {
  const stored = drafts.filter(({ storedAt }) => storedAt <= time);
  return Math.max(0, ...stored.map(({ seq = 0 }) => seq));
}

function newChat(id: number): Chat {
  return {
    id,
    members: [id, id + 1, id + 2, id + 3],
    drafts: new Map(),
    bySeq: new Map(),
    receipts: [],
    pushes: [],
  };
}

/** Each phone counts its messages to a chat, so different members use the same client IDs. */
function write(chat: Chat, sender: number, text: string): Draft {
  const earlier = draftsOf(chat).filter((draft) => draft.sender === sender);
  const draft = { sender, clientId: `c${earlier.length + 1}`, text, requests: [], storedAt: Infinity };
  chat.drafts.set(identify(draft), draft);
  return draft;
}

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario } = world;
  /** The 1 s of the invariants, and the time that it takes to fill a cache. */
  const staleMs = 1_200 + world.graceMs;
  const promisedPushMs = ['first-users', 'normal'].includes(scenario) ? 2_000 : 10_000;
  const pushMs = promisedPushMs + world.graceMs;
  const raceChance = scenario === 'first-users' ? 0.3 : 0.04;
  const activeChats = scenario === 'normal' ? chatCount : 40;
  const chats = new Map<number, Chat>();
  const chatAt = (key: number): Chat => chats.get(1 + (key % activeChats)) as Chat;

  async function create(chat: Chat): Promise<void> {
    const answer = await world.call('createChat', { chat: chat.id, members: chat.members });
    if (answer.ok) chats.set(chat.id, chat);
  }

  /** Records the number that a response, a page or a push has given a message. */
  function noteNumber(chat: Chat, draft: Draft, seq: number, shownBy: readonly Exchange[]): void {
    const owner = chat.bySeq.get(seq) ?? draft;
    const evidence = [...new Set([...owner.requests, ...draft.requests, ...shownBy])];
    if (!Number.isInteger(seq) || seq < 1 || seq > chat.drafts.size) {
      const problem = `A message got the number ${JSON.stringify(seq)}, but chat ${chat.id} has received ${chat.drafts.size} in all.`;
      world.fail('no-gaps', problem, [...new Set([...requestsOf(draftsOf(chat).slice(-3)), ...evidence])]);
    } else if (owner !== draft) {
      world.fail('one-number', `Two messages of chat ${chat.id} got the number ${seq}.`, evidence);
    } else if (draft.seq !== undefined && draft.seq !== seq) {
      world.fail('one-number', `One message got the numbers ${draft.seq} and ${seq}.`, evidence);
    } else {
      draft.seq = seq;
      chat.bySeq.set(seq, draft);
    }
  }

  async function send(chat: Chat, draft: Draft): Promise<void> {
    const { sender, clientId, text } = draft;
    const answer = await world.call('send', { chat: chat.id, sender, clientId, text });
    draft.requests.push(answer);
    if (!answer.ok) return;
    noteNumber(chat, draft, answer.output, [answer]);
    draft.storedAt = Math.min(draft.storedAt, answer.answeredAt);
  }

  const say = (chat: Chat, sender: number, text = 'ok'): Promise<void> =>
    send(chat, write(chat, sender, text));

  /** Resolves to whether the page was correct and full, so that another may follow. */
  async function readPage(chat: Chat, after: number): Promise<boolean> {
    const page = await world.call('history', { chat: chat.id, after });
    if (!page.ok) return false;
    let next = after + 1;
    function reject(invariant: string, problem: string): false {
      const suspects = draftsOf(chat).filter(({ seq = next }) => seq === next || seq === next + 1);
      world.fail(invariant, `A page of chat ${chat.id} ${problem}.`, [...requestsOf(suspects), page]);
      return false;
    }
    if (page.output.length > pageSize) return reject('history', `has ${page.output.length} messages`);
    for (const message of page.output) {
      const draft = chat.drafts.get(identify(message));
      if (!draft || draft.text !== message.text)
        return reject('history', 'has a message whose sender, client ID or text is not what was sent');
      if (message.seq !== next) return reject('no-gaps', `has number ${message.seq} where ${next} should be`);
      noteNumber(chat, draft, message.seq, [page]);
      draft.storedAt = Math.min(draft.storedAt, page.answeredAt);
      next += 1;
    }
    if (page.output.length === pageSize) return true;
    const last = lastStored(draftsOf(chat), page.sentAt - staleMs);
    if (next <= last)
      return reject('history', `lacks message ${next}, although the chat has reached ${last}`);
    return false;
  }

  async function markRead(chat: Chat, user: number, upTo: number): Promise<void> {
    const receipt: Chat['receipts'][number] = { user, upTo };
    chat.receipts.push(receipt);
    receipt.answer = await world.call('markRead', { chat: chat.id, user, upTo });
  }

  /** Requests that are recent or have failed may or may not count. In the audit, the history says which messages do. */
  async function countUnread(chat: Chat, user: number, isAudit = false): Promise<void> {
    const count = await world.call('unread', { chat: chat.id, user });
    if (!count.ok) return;
    const since = isAudit ? count.sentAt : count.sentAt - staleMs;
    const drafts = isAudit ? [...chat.bySeq.values()] : draftsOf(chat);
    const own = drafts.filter(({ sender }) => sender === user);
    const receipts = chat.receipts.filter((receipt) => receipt.user === user);
    const settled = receipts.filter(({ answer }) => answer?.ok && answer.answeredAt <= since);
    const lowestPosition = Math.max(lastStored(own, since), ...settled.map(({ upTo }) => upTo));
    const highestPosition = Math.max(
      0,
      ...own.map(({ seq = Infinity }) => seq),
      ...receipts.map(({ upTo }) => upTo),
    );
    const least = Math.max(0, lastStored(drafts, since) - highestPosition);
    const most = drafts.length - lowestPosition;
    if (Number.isInteger(count.output) && count.output >= least && count.output <= most) return;
    const expected = least === most ? least : `${least} to ${most}`;
    const problem = `The unread count of user ${user} in chat ${chat.id} is ${JSON.stringify(count.output)} instead of ${expected}.`;
    const marks = receipts.flatMap(({ answer }) => answer ?? []);
    const sends = requestsOf((own.length > 0 ? own : drafts).slice(-1));
    world.fail('unread', problem, [...sends, ...marks.slice(-2), count]);
  }

  function checkPushes(chat: Chat): void {
    for (const [seq, { storedAt, requests }] of chat.bySeq) {
      const name = `Message ${seq} of chat ${chat.id}`;
      const isPushed = chat.pushes.some((push) => push.seq >= seq && push.at <= storedAt + pushMs);
      if (storedAt === Infinity)
        world.fail('pushed', `${name} was pushed, but is not in the history.`, requests);
      else if (!isPushed)
        world.fail(
          'pushed',
          `${name} was stored, but not pushed within ${promisedPushMs / 1_000} s.`,
          requests,
        );
    }
  }

  const family = newChat(1);

  /** A story that starts after Ann has written three messages. */
  const inConversation = (play: () => Promise<unknown>): Story => ({
    async setup() {
      await create(family);
      for (const text of texts.slice(1)) await say(family, ann, text);
    },
    play,
  });

  const stories: Record<string, Story> = {
    'A chat is created twice': {
      async play() {
        await world.race(() => create(family));
        if (!chats.has(family.id)) return;
        await say(family, ann);
        await markRead(family, ben, lastStored(draftsOf(family), world.now()));
        await create(family);
      },
    },
    'Two members write at once': {
      setup: () => create(family),
      play: () =>
        world.race(
          () => say(family, ann),
          async () => {
            await say(family, ben);
            await readPage(family, 0);
          },
        ),
    },
    'A message is sent twice': inConversation(() => {
      const draft = write(family, ben, 'ok');
      return world.race(
        () => send(family, draft),
        () => send(family, draft),
      );
    }),
    'A member’s second message overtakes the first': {
      setup: () => create(family),
      play: () =>
        world.race(
          () => say(family, ann),
          () => say(family, ann),
        ),
      faults: ['pause', 'late-write'],
    },
    'Two devices send read receipts': inConversation(() =>
      world.race(
        () => markRead(family, ben, 1),
        () => markRead(family, ben, 2),
      ),
    ),
    'A reply overtakes a read receipt': inConversation(() =>
      world.race(
        () => markRead(family, ben, 2),
        () => say(family, ben),
      ),
    ),
    'A phone syncs while a member writes': inConversation(async () => {
      await markRead(family, ben, 1);
      await world.sleep(staleMs);
      await world.race(
        () => Promise.all([readPage(family, 1), countUnread(family, ben), countUnread(family, ann)]),
        () => say(family, cleo),
      );
    }),
    'Workers get a batch from several chats': inConversation(async () => {
      const other = newChat(2);
      const repeated = write(family, ben, 'ok');
      await create(other);
      await world.withBusyWorkers(500, async () => {
        await send(family, repeated);
        await send(family, repeated);
        await say(other, ben);
        await say(family, cleo);
      });
    }),
    'A phone retries after a year and over a thousand messages': {
      async setup() {
        await create(family);
        const first = write(family, ann, 'Hello');
        await send(family, first);
        for (const text of awkwardTexts) await say(family, ann, text);
        await markRead(family, cleo, 5);
        await world.skip(dayMs);
        for (let sent = 1; sent <= longHistory; sent += 1) {
          await say(family, ben, 'A long story. '.repeat(30));
          // Scheduled jobs get time to push what has been sent.
          if (sent % 200 === 0) await world.skip(dayMs);
        }
        await world.skip(366 * dayMs);
        await send(family, first);
      },
    },
  };

  return {
    stories,
    async setup() {
      for (let id = 1; id <= activeChats; id += 1) await create(newChat(id));
    },
    arrivals: {
      async send(key) {
        const chat = chatAt(key);
        const draft = write(chat, random.pick(chat.members), random.pick(texts));
        const requests = [send(chat, draft)];
        if (random.chance(raceChance)) requests.push(say(chat, random.pick(chat.members)));
        if (random.chance(raceChance)) {
          await world.sleep(random.pick([0, 10, 800]));
          requests.push(send(chat, draft));
        }
        await Promise.all(requests);
      },
      async history(key) {
        const chat = chatAt(key);
        const last = lastStored(draftsOf(chat), world.now());
        await readPage(chat, Math.max(0, last - random.int(0, 5)));
      },
      async markRead(key) {
        const chat = chatAt(key);
        const last = lastStored(draftsOf(chat), world.now());
        if (last > 0) await markRead(chat, random.pick(chat.members), random.int(1, last));
      },
      async unread(key) {
        const chat = chatAt(key);
        await countUnread(chat, random.pick(chat.members));
      },
    },
    thirdParties: {
      gateway: {
        push: {
          run(input, cause) {
            const chat = chats.get(input?.chat);
            const draft = input?.message && chat?.drafts.get(identify(input.message));
            if (!chat || !draft || draft.text !== input.message.text)
              return world.fail(
                'pushed',
                'A push lacks its `chat`, or has a `message` that nobody sent there.',
                cause,
              );
            noteNumber(chat, draft, input.message.seq, cause);
            chat.pushes.push({ seq: input.message.seq, at: world.now() });
          },
        },
      },
    },
    // In a scenario, the last retry is sent up to a second after the last arrival.
    settleMs: world.isSearch ? 10_000 : pushMs + 1_000,
    async audit() {
      for (const chat of chats.values()) {
        let after = 0;
        while (await readPage(chat, after)) after += pageSize;
        checkPushes(chat);
        for (const user of chat.members) await countUnread(chat, user, true);
        // One more message reveals a number that was taken but never used.
        const last = chat.bySeq.size;
        const probe = write(chat, random.pick(chat.members), 'Anyone there?');
        await send(chat, probe);
        if (probe.seq === undefined || probe.seq === last + 1) continue;
        const problem = `The next message of chat ${chat.id} got the number ${probe.seq} instead of ${last + 1}.`;
        world.fail('no-gaps', problem, requestsOf(draftsOf(chat).slice(-3)));
      }
    },
  };
};

export default workload;
