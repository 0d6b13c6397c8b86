import { describe, expect, it } from 'vitest';
import { priceList } from '../model/prices.ts';
import { briefFacts, stageFacts, type StageFacts } from './brief-facts.ts';
import { challengeWith, challengeWithHandlers, clientsWith, scenario } from './challenge-fixture.ts';
import type { Challenge } from './schema.ts';

const textAbout = (challenge: Challenge, title: string): string | undefined =>
  briefFacts(challenge, [])
    .components.find((item) => item.title === title)
    ?.sentences.join(' ');

it('states the objectives of queues only if a design can have one', () => {
  const objectivesOf = (components: object): string =>
    briefFacts(challengeWith(components), []).objectives.join(' ');
  expect(objectivesOf({})).not.toMatch(/queued|dead letter/);
  expect(objectivesOf({ jobs: { kind: 'queue' } })).toMatch(
    /queued messages.* 1 % of writes end as dead letters/,
  );
});

it('describes the traffic of clients without operations', () => {
  const settings = { perSecond: 2_000, writes: 0.1, keys: 50, skew: 0, daily: 0.5 };
  const [traffic] = briefFacts(challengeWith({ users: { kind: 'clients', settings } }), []).traffic;
  expect(traffic?.aside).toBe('2,000 requests/s');
  expect(traffic?.sentences.join(' ')).toMatch(/^10 % .* writes.* 50 keys, all equally popular.* Rises 50 %/);
});

it('names what an operation needs by its title or its kind', () => {
  const users = clientsWith({ view: { perSecond: 1, needs: ['app', 'kind:cache'], skew: 1.2 } });
  const [traffic] = briefFacts(challengeWith({ users, app: { kind: 'service', title: 'Shop' } }), []).traffic;
  expect(traffic?.sentences.join(' ')).toMatch(
    /served by Shop and any cache.*16 times as often as the tenth\.$/,
  );
});

it('names an operation as its handler is named', () => {
  const users = clientsWith({ 'add-like': { perSecond: 0 } });
  expect(briefFacts(challengeWithHandlers({ users }), []).traffic).toEqual([
    { title: 'addLike', aside: 'no rate of its own', sentences: [] },
  ]);
});

it('states each limit of a test once, with the name of the handler', () => {
  const operations = { view: { p99Ms: 2_000 }, 'add-like': { p99Ms: 3_000 } };
  const burst = scenario('burst', { objective: { p99Ms: 2_000 }, operations });
  expect(briefFacts(challengeWithHandlers(), [burst]).scenarios[0]?.sentences.slice(-2)).toEqual([
    'The p99 latency is at most 2 s.',
    'For “addLike”: The p99 latency is at most 3 s.',
  ]);
});

it('says of each component what is fixed, what is chosen and what it may call', () => {
  const challenge = challengeWith({
    app: {
      kind: 'service',
      title: 'Shop',
      required: true,
      settings: { ms: 7, cores: 2 },
      choose: { cores: [2, 4] },
      mayCall: ['app', 'mail'],
    },
    mail: { kind: 'service', title: 'Mail', max: 2, mayCall: ['mail'], after: ['app'] },
  });
  expect(briefFacts(challenge, []).components.map(({ aside }) => aside)).toEqual([
    'required',
    'required',
    'optional, up to 2',
  ]);
  expect(textAbout(challenge, 'Shop')).toMatch(
    /^Fixed: \D+ 7 ms\. You choose: cores \(2 or 4\)\. It may call: Mail\. Each/,
  );
  expect(textAbout(challenge, 'Mail')).toBe(
    'It may call: Mail. A write may reach it only after: Shop. Each machine costs, per month, $60 with 2 cores.',
  );
});

it('lists the prices that apply to a component, with the challenge’s own amounts', () => {
  const challenge = { ...challengeWithHandlers(), prices: { crossZonePerGb: 7, egressPerGb: 9 } };
  expect(textAbout(challenge, 'Database')).toContain(`${priceList.crossZonePerGb.title}: $7`);
  expect(textAbout(challenge, 'Users')).toContain(`${priceList.egressPerGb.title}: $9`);
  expect(textAbout(challenge, 'Users')).not.toContain('$7');
});

it('has a fault model only for searches, with their longest pause', () => {
  const challenge = challengeWithHandlers();
  const searches = [300, 700].map((pauseMs) => scenario('search', { explore: { pauseMs } }));
  expect(briefFacts(challenge, searches).faultModel?.faults.join()).toContain('700 ms');
  expect(briefFacts(challenge, [scenario('peak')]).faultModel).toBeUndefined();
});

it('states and prices the sizes that are offered, and no others', () => {
  const db = { kind: 'database', settings: { cores: 2, shards: 3 }, choose: { cores: [1, 2] } };
  const challenge = challengeWithHandlers({ db });
  expect(textAbout(challenge, 'Database')).toContain('cores (1 or 2)');
  expect(textAbout(challenge, 'Database')).toContain('$61.50 with 1 core or $123 with 2 cores.');
  expect(textAbout(challenge, 'Database')).not.toContain('4 cores');
  expect(textAbout(challenge, 'Queue')).toContain('Each worker costs $30 a month.');
  expect(textAbout(challenge, 'Service')).toContain('timeout (from 10 ms to 60 s)');
});

describe('a stage', () => {
  const users = clientsWith({ pay: { perSecond: 5, objective: { p99Ms: 1_500 } } });
  const challenge = challengeWithHandlers({ users });
  const scenarios = [
    scenario('launch'),
    scenario('normal'),
    scenario('outage', { objective: { errors: 0.5 }, operations: { pay: { p99Ms: 9_000 } } }),
    scenario('faults', { explore: { pauseMs: 500 } }),
  ];
  const factsOf = (ids: string[], change?: Partial<Challenge>): StageFacts =>
    stageFacts({ ...challenge, ...change }, scenarios, { id: 'any', title: '', about: '', scenarios: ids });

  it('with light traffic has its own test and limits, but no faults, queues or budget', () => {
    const facts = factsOf(['launch']);
    expect(facts).toMatchObject({ scenarios: [{}], traffic: [], faultModel: undefined, hasBudget: false });
    expect(facts.objectives).toContain('For “pay”: The p99 latency is at most 1.5 s.');
    expect(facts.objectives.join()).not.toMatch(/queued|dead letter/);
  });

  it('keeps the limits of queues apart', () => {
    expect(factsOf(['normal']).objectives.join()).not.toMatch(/queued|dead letter/);
    expect(factsOf(['normal']).queueObjectives.join()).toMatch(/queued.*dead letter/);
    expect(factsOf(['faults']).queueObjectives).toEqual([]);
  });

  it('with the normal load has the traffic and the budget, except in a review', () => {
    expect(factsOf(['normal'])).toMatchObject({ traffic: [{ title: 'pay' }], hasBudget: true });
    expect(factsOf(['normal'], { investigation: 'review' })).toMatchObject({ traffic: [], hasBudget: false });
  });

  it('leaves out a limit only if all its tests replace it', () => {
    expect(factsOf(['outage']).objectives.join()).not.toMatch(/requests fail|pay/);
    expect(factsOf(['outage', 'launch']).objectives.join()).toMatch(/requests fail.*pay/);
  });

  it('with only fault injection has faults instead of objectives', () => {
    expect(factsOf(['faults']).objectives).toEqual([]);
    expect(factsOf(['faults']).faultModel?.faults.join()).toContain('500 ms');
  });
});
