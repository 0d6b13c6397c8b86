import { dayMs, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api } from './api.ts';

/** An account or a user, and what is known about it from outside. */
interface Caller {
  name: string;
  /** How many of its checks have not ended yet. */
  open: number;
  ended: Exchange[];
  /** When an account last sent more than its limit. */
  exceededAt: number;
}

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const requestsPerSecond = 10;
/** A fixed window allows this many around its boundary. */
const extraRequests = 20;
const penaltyMs = 3_000;
const faultFactor = 5;
const loginsPerHour = 5;
/** From the first arrival until 6 s after the cache's faults in scenarios.yaml have ended. */
const recoveredMs = 10_500;

const hourOf = (time: number): number => Math.floor(time / hourMs);
const allowedOf = ({ ended }: Caller): Exchange[] => ended.filter(({ output }) => output);

/** How many checks may have been counted since a time. */
function countSince({ open, ended }: Caller, time: number): number {
  return open + ended.filter(({ answeredAt }) => answeredAt >= time).length;
}

function atOnce(length: number, send: () => Promise<unknown>): Promise<unknown> {
  return Promise.all(Array.from({ length }, send));
}

async function inTurn(count: number, send: () => Promise<unknown>): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) await send();
}

const workload: Workload<Api> = (world) => {
  const callers = new Map<string, Caller>();
  let mayCacheFail = world.scenario.startsWith('cache-');
  let areFaultsPast = false;
  let hasStarted = false;
  const hasRecentFault = (): boolean => world.faults.length > 0 && !areFaultsPast;

  function callerNamed(name: string): Caller {
    const caller = callers.get(name) ?? { name, open: 0, ended: [], exceededAt: 0 };
    callers.set(name, caller);
    return caller;
  }

  async function track(caller: Caller, check: Promise<Exchange>): Promise<Exchange> {
    caller.open += 1;
    const answer = await check;
    caller.open -= 1;
    caller.ended.push(answer);
    return answer;
  }

  /** Checks every period that ends with this answer. */
  function checkRate(account: Caller, answer: Exchange): void {
    const factor = mayCacheFail || hasRecentFault() ? faultFactor : 1;
    const newestFirst = allowedOf(account).sort((a, b) => b.sentAt - a.sentAt);
    for (const [index, { sentAt }] of newestFirst.entries()) {
      const count = index + 1;
      const ms = Math.ceil(answer.answeredAt - sentAt);
      const most = factor * Math.ceil((requestsPerSecond * ms) / 1_000 + extraRequests);
      if (count <= most) continue;
      const message = `\`${account.name}\` was allowed ${count} requests in ${ms} ms, but may get at most ${most}. Counting stopped at the first request too many.`;
      return world.fail('request-limit', message, allowedOf(account).slice(-3));
    }
  }

  async function request(name: string): Promise<void> {
    const account = callerNamed(name);
    if (countSince(account, world.now() - 1_000) >= requestsPerSecond) account.exceededAt = world.now();
    const answer = await track(account, world.call('checkRequest', { account: name }));
    if (answer.output) return checkRate(account, answer);
    if (answer.ok && account.exceededAt < answer.sentAt - penaltyMs) {
      const message = `A request of \`${name}\` was rejected, although the account was within its limit.`;
      world.fail('request-allowed', message, account.ended.slice(-3));
    }
    // Outside a search, the objectives judge failed checks.
    const hasCrashed = world.faults.some((fault) => fault.startsWith('crash'));
    if (!answer.ok && world.isSearch && !hasCrashed)
      world.fail('request-allowed', 'A check failed, although its service was running.', [answer]);
  }

  async function login(name: string): Promise<void> {
    const user = callerNamed(name);
    const answer = await track(user, world.call('checkLogin', { user: name }));
    if (!answer.ok) return;
    const allowed = allowedOf(user).filter(({ sentAt }) => hourOf(sentAt) === hourOf(answer.answeredAt));
    const attempts = countSince(user, answer.sentAt - hourMs);
    if (answer.output && allowed.length > loginsPerHour) {
      const message = `\`${name}\` was allowed ${allowed.length} login attempts in one hour.`;
      world.fail('login-limit', message, allowed);
    }
    if (!answer.output && attempts <= loginsPerHour && !hasRecentFault()) {
      const message = `\`${name}\` was rejected, although this was only attempt ${attempts} in the last hour.`;
      world.fail('login-allowed', message, user.ended.slice(-3));
    }
  }

  /** Sends at a fixed interval, without waiting for the answers. */
  async function repeat(everyMs: number, forMs: number, send: () => Promise<unknown>): Promise<void> {
    const sent: Promise<unknown>[] = [];
    for (let ms = 0; ms < forMs; ms += everyMs) {
      sent.push(send());
      await world.sleep(everyMs);
    }
    await Promise.all(sent);
  }

  async function exceedLimit(): Promise<void> {
    const send = (): Promise<void> => request('broken-script');
    const isFlood = world.scenario === 'normal' || world.scenario === 'cache-unreachable';
    if (world.scenario === 'bursts') await repeat(1_000, 6_000, () => atOnce(25, send));
    else await repeat(isFlood ? 8 : 40, 4_500, send);
    // Once its script is fixed, the account must be served again.
    await world.sleep(penaltyMs + 100);
    await send();
  }

  /** A limiter must return to its shared counters when the cache is back. */
  async function exceedLimitAfterRecovery(): Promise<void> {
    if (!mayCacheFail) return;
    await world.sleep(recoveredMs);
    mayCacheFail = false;
    await repeat(30, 4_000, () => request('second-script'));
  }

  /** These callers test the limits from both sides. Ordinary ones stay far below them. */
  function startBusyCallers(): Promise<unknown> {
    hasStarted = true;
    return Promise.all([
      exceedLimit(),
      exceedLimitAfterRecovery(),
      repeat(125, 7_000, () => request('steady-shop')),
      repeat(2_300, 6_000, () => atOnce(requestsPerSecond, () => request('bursty-shop'))),
      repeat(1_100, 5_000, () => atOnce(4, () => login('alice'))),
      repeat(700, 5_000, () => login('bob')),
    ]);
  }

  const guess = (): Promise<void> => login('alice');
  const shop = (): Promise<void> => request('steady-shop');
  const useAllAttempts = (): Promise<void> => inTurn(loginsPerHour + 1, guess);

  const stories: Record<string, Story> = {
    'An account sends two requests': { play: () => world.race(shop, shop) },
    'Two checks race for a user’s first attempt': { play: () => world.race(guess, guess) },
    'Two checks race for a user’s last attempt': {
      setup: () => inTurn(loginsPerHour - 1, guess),
      play: () => world.race(guess, guess),
    },
    'An attacker comes back later': {
      async setup() {
        // A run starts on the hour.
        for (const waitMs of [55 * minuteMs, 61 * minuteMs, dayMs]) {
          await useAllAttempts();
          await world.skip(waitMs);
        }
      },
    },
  };

  return {
    stories,
    arrivals: {
      checkRequest: (key) => (hasStarted ? request(`account-${key}`) : startBusyCallers()),
      checkLogin: (key) => login(`user-${key}`),
    },
    settleMs: world.isSearch ? 6_000 : 12_000,
    async audit() {
      await useAllAttempts();
      // No counter or lock may outlast its window.
      await world.skip(3 * hourMs);
      areFaultsPast = true;
      await useAllAttempts();
      await inTurn(extraRequests + 5, shop);
    },
  };
};

export default workload;
