import { expect, it } from 'vitest';
import { draftsOf, linesOf, runDraft } from './drafts-fixture.ts';

const solution = `export class Voter {
  heard = [];
  constructor(readonly env) {}
  receive(from) { this.heard.push(from); }
  request(id, number) {
    this.env.send('n2', { id, yes: true });
    this.env.send('n3', { id, copy: true });
    this.env.reply(number, id * 10);
  }
}`;

/** Clients call n1 at 10 and 50 ms. The suite's own nodes answer each message at once, and keep the last one. */
const steps = `
  const last = {};
  const peer = (env) => ({ receive(from, message) { last[env.id] = message; env.send(from, 'ok'); } });
  const create = (env) => (env.id === 'n1' ? new code.Voter(env) : peer(env));
  const network = { latency: { low: 2, high: 2 } };
  const requests = [{ at: 10, node: 'n1', request: 1 }, { at: 50, node: 'n1', request: 2 }];
  const schedule = { seed: 1, nodes: ['n1', 'n2', 'n3'], until: 0, requests };
  const world = kit.startWorld({ create, network }, schedule, { trace: true });
  world.advance(100);`;

it.each([
  {
    right: 'push(from)',
    wrong: 'push()',
    check: "expect(world.node('n1').heard.length).toBe(4)",
    ending: "expect(world.node('n1').heard?.length).toBe(4);",
  },
  {
    right: 'id * 10',
    wrong: 'id * 11',
    check: 'expect(world.run().operations[1].result).toBe(20)',
    ending: 'expect(responses[1]).toBe(20);',
  },
  {
    right: 'yes: true',
    wrong: 'yes: false',
    check: 'expect([last.n2]).toEqual([{ id: 2, yes: true }])',
    ending: "expect(sentTo('n2')).toEqual([{ id: 2, yes: true }]);",
  },
  {
    right: 'yes: true',
    wrong: 'no: true',
    check: "expect([last.n2.no ? 'no to n2' : '']).not.toContain('no to n2')",
    ending: "expect(sentTo('n2')).not.toContainEqual({ id: 2, no: true });",
  },
  {
    right: 'heard.push',
    wrong: 'typo.push',
    check: 'expect(world.run().failure).toBeUndefined()',
    ending: 'if (failure) throw',
  },
])(
  'writes a test that fails with `$wrong` and passes with `$right`',
  async ({ right, wrong, check, ending }) => {
    const faulty = solution.replace(right, wrong);
    const [draft = ''] = await draftsOf(faulty, steps + check);
    expect(linesOf(draft).at(-1)).toContain(ending);
    await expect(runDraft(faulty, draft)).rejects.toThrow();
    await runDraft(solution, draft);
  },
);

const failing = "expect(world.node('n1').heard).toEqual([]);";

it('lets puppets send what the suite’s nodes sent, and offers the hidden simulation last', async () => {
  const drafts = await draftsOf(solution, steps + failing);
  expect(drafts[0]).toContain("env.id === 'n1' ? new Voter(env) : puppet(env)");
  expect(drafts[0]).toContain('network: { latency: { low: 2, high: 2 } }');
  expect(drafts[0]).toContain("{ at: 12, node: 'n2', request: { to: 'n1', message: 'ok' } }");
  expect(drafts.at(-1)).toContain("hiddenSimulation('stage › a', {");
});

it('delays a response within the same millisecond, and everything after it', async () => {
  const instant = steps.replace('low: 2, high: 2', 'low: 0, high: 0');
  const withCrash = instant.replace('until: 0', "until: 0, faults: [{ kind: 'crash', node: 'n3', at: 80 }]");
  const [draft] = await draftsOf(solution, withCrash + failing);
  expect(draft).toContain("{ at: 11, node: 'n2'");
  expect(draft).toContain("{ at: 51, node: 'n1', request: 2 }");
  expect(draft).toContain("node: 'n3', at: 82");
});

it('offers only the hidden simulation if it cannot write how a node is created', async () => {
  const drafts = await draftsOf(solution, steps.replace('Voter(env)', 'Voter(env, Symbol())') + failing);
  expect(drafts).toEqual([expect.stringContaining('hiddenSimulation(')]);
});
