import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { platforms } from './list.ts';

test('the platform’s system, Node, locale and time zone are in effect', () => {
  const { locale, timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const name = process.env['LOCKSTEP_PLATFORM'];
  const actual = { name, os: process.platform, node: process.versions.node, locale, timeZone };
  expect(actual).toEqual(platforms.find((platform) => platform.name === name));
});

test('`oldest-node` is the oldest that package.json allows', () => {
  const oldest = platforms.find(({ name }) => name === 'oldest-node');
  expect(`>=${oldest?.node}`).toBe(`${manifest.engines.node}.0.0`);
});
