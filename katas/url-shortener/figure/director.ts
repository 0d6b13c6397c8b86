import type { App, Env } from '../solution/env.ts';
import { ask, baseUrl, type Asked, type Sent } from './ask.ts';
import { Ledger, type Entry } from './ledger.ts';
import { fractionOf } from './luck.ts';
import { Stage } from './stage.ts';
import type { Act, Input, Instance, Message, Move, Trace } from './trace.ts';

export const cacheMs = 5_000;
const mostLinks = 2_000;

/** A URL that changes if the app normalises, decodes, encodes or lower-cases it. */
const urlOf = (number: number): string => `https://example.com?No=%23${number}`;
const pathOf = ({ code }: Entry) => `/${code}`;
const apiOf = ({ code }: Entry) => `/api/links/${code}`;

/** Runs `moves` against two instances of an app and records what they do. Never rejects. */
export async function direct(createApp: (env: Env) => App, { moves, letters }: Input): Promise<Trace> {
  const acts: Act[] = [];
  try {
    const director = new Director(createApp, letters);
    for (const move of moves) acts.push(await director.act(move));
    return { acts };
  } catch (error) {
    return { acts, broken: error instanceof Error ? error.message : String(error) };
  }
}

class Director {
  readonly #stage = new Stage();
  readonly #apps: Record<Instance, App>;
  readonly #ledger: Ledger;
  readonly #codes: number;
  readonly #luck: Record<Instance, () => number> = { a: () => 0, b: () => 0 };
  /** The seeds used so far, each with the link that it produced. */
  readonly #drawn = new Map<number, Entry | undefined>();
  #made = 0;
  #asked = 0;
  #draws = 0;
  #shortening = 0;
  #aliases = 0;
  /** Responses that were sent before the app had counted the visit. */
  #uncounted: [Message, Entry][] = [];

  constructor(createApp: (env: Env) => App, letters: number) {
    const env = (at: Instance): Env => ({
      store: this.#stage.store(at),
      now: () => this.#stage.now,
      random: () => this.#luck[at](),
      baseUrl,
      cache: { entries: 100, ttlMs: cacheMs },
    });
    this.#codes = 62 ** letters;
    this.#apps = { a: createApp(env('a')), b: createApp(env('b')) };
    const owner = createApp({ ...env('a'), store: this.#stage.store(), cache: { entries: 1, ttlMs: 1 } });
    this.#ledger = new Ledger(owner, cacheMs);
    this.#stage.isTaken = (key) => this.#shortening > 0 && this.#ledger.holds(key);
  }

  async act(move: Move): Promise<Act> {
    const madeBefore = this.#made;
    this.#stage.messages = [];
    this.#uncounted = [];
    await this.#do(move);
    // A visit that is still uncounted is lost, which the link's state reports instead.
    for (const [answer, link] of this.#uncounted)
      if (await this.#ledger.isCounted(link)) answer.fault = 'answered before it is counted';
    const { messages } = this.#stage;
    const links = await this.#ledger.states();
    return { move, messages, links, made: this.#made > madeBefore ? this.#made : null };
  }

  #do(move: Move): Promise<void> {
    switch (move.do) {
      case 'shorten':
        return this.#shorten('a', this.#draw());
      case 'until-taken':
        return this.#shortenUntilTaken();
      case 'both-shorten': {
        const draw = this.#draw();
        return this.#both((at) => this.#shorten(at, draw));
      }
      case 'both-alias':
        return this.#claim(++this.#aliases === 1 ? 'guide' : `guide-${this.#aliases}`);
      case 'visit':
        return this.#withLink(move.link, (link) => this.#visit(move.at, link));
      case 'both-visit':
        return this.#withLink(move.link, (link) => this.#both((at) => this.#visit(at, link)));
      case 'change':
        return this.#withLink(move.link, (link) => this.#change(link));
      case 'delete':
        return this.#withLink(move.link, (link) => this.#delete(link));
      case 'wait':
        this.#stage.now += cacheMs;
        this.#stage.say({ from: 'store', to: 'store', text: `${cacheMs / 1_000} seconds pass` });
        return Promise.resolve();
    }
  }

  async #withLink(number: number, run: (link: Entry) => Promise<void>): Promise<void> {
    const link = this.#ledger.entries[number];
    if (link) await run(link);
  }

  /** Picks one of as many seeds as there are codes, so that seeds collide as often as codes would. */
  #draw(): number {
    return Math.floor(fractionOf(11, this.#draws++) * this.#codes);
  }

  async #shortenUntilTaken(): Promise<void> {
    let draw = this.#draw();
    while (!this.#drawn.has(draw) && this.#asked < mostLinks) {
      await this.#shorten('a', draw, false);
      this.#stage.messages = [];
      draw = this.#draw();
    }
    const older = this.#drawn.get(draw);
    if (older) this.#ledger.show(older);
    await this.#shorten('a', draw);
  }

  /** Both instances request one alias concurrently: one must get it, and the other must receive a conflict. */
  async #claim(alias: string): Promise<void> {
    const before = this.#made;
    const draw = this.#draw();
    await this.#both((at) => this.#shorten(at, draw, true, alias));
    const last = this.#stage.messages.at(-1);
    if (last && this.#made !== before + 1) last.fault ??= `one of the two should get /${alias}`;
  }

  async #shorten(at: Instance, draw: number, isShown = true, alias?: string): Promise<void> {
    // Each seed has its own random sequence, so equal seeds produce the same first code, however the app derives it.
    let place = 0;
    this.#luck[at] = () => fractionOf(draw, place++);
    const url = urlOf(++this.#asked);
    this.#shortening++;
    const { response, answer } = await this.#ask(at, 'POST', '/api/links', { url, alias });
    this.#shortening--;
    const body: unknown = await response?.json().catch(() => undefined);
    const code: unknown = typeof body === 'object' && body !== null && 'code' in body ? body.code : undefined;
    const isMade = response?.status === 201 && typeof code === 'string';
    answer.text += isMade ? ` ${code}` : '';
    const isTaken = alias !== undefined && response?.status === 409;
    if (isMade) this.#made++;
    else if (!isTaken) answer.fault ??= 'a new link was expected, with 201';
    if (isMade && alias !== undefined && code !== alias) answer.fault = `the alias ${alias} was asked for`;
    const entry = isMade ? this.#ledger.add(code, url, isShown) : undefined;
    if (entry || !this.#drawn.has(draw)) this.#drawn.set(draw, entry);
  }

  async #visit(at: Instance, link: Entry): Promise<void> {
    const { response, answer } = await this.#ask(at, 'GET', pathOf(link));
    const location = response?.headers.get('location') ?? null;
    if (location !== null) {
      answer.text += ` to ${location.replace('https://example.com', '…')}`;
      link.visits++;
    }
    const verdict = this.#ledger.judge(link, at, this.#stage.now, location);
    if (verdict?.isFault) answer.fault = verdict.text;
    else if (verdict) answer.text += ` (${verdict.text})`;
    const isEnded = link.wanted === null && location === null;
    if (isEnded && response?.status !== 410) answer.fault ??= '410 was expected: there was a link here';
    if (location === null || answer.fault !== undefined) return;
    if (response?.status !== 302) answer.fault = '302 was expected: browsers remember a permanent redirect';
    else if (!(await this.#ledger.isCounted(link))) this.#uncounted.push([answer, link]);
  }

  async #change(link: Entry): Promise<void> {
    const url = `${link.url}&v=${link.changes.length + 2}`;
    const { response, answer } = await this.#ask('a', 'PATCH', apiOf(link), { url });
    if (response?.status === 200) link.changes.push({ wanted: url, at: 'a', when: this.#stage.now });
    else if (link.wanted !== null) answer.fault = 'the link was expected, with 200';
  }

  async #delete(link: Entry): Promise<void> {
    const { response, answer } = await this.#ask('a', 'DELETE', apiOf(link));
    if (response?.status === 204) link.changes.push({ wanted: null, at: 'a', when: this.#stage.now });
    else if (link.wanted !== null) answer.fault = '204 was expected';
  }

  /** Runs an action on both instances concurrently, alternating their store calls. */
  async #both(run: (at: Instance) => Promise<void>): Promise<void> {
    let open = 2;
    this.#stage.isHolding = true;
    const ends = (['a', 'b'] as const).map((at) => run(at).finally(() => open--));
    const done = Promise.all(ends);
    done.catch(() => undefined);
    let last: Instance | undefined;
    for (let turns = 0; turns < 100 && open > 0; turns++) {
      await this.#stage.rest(() => open);
      last = this.#stage.release(last);
    }
    this.#stage.isHolding = false;
    while (this.#stage.release(undefined));
    await done;
  }
  #ask(at: Instance, ...request: Sent): Promise<Asked> {
    return ask(this.#stage, this.#apps[at], at, request);
  }
}
