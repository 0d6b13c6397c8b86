import { expect, test } from 'vitest';
import { maxThroughput, peakRate, responseTime, type State } from './model.ts';

const one: State = { servers: 1, workMs: 200 };
const two: State = { ...one, servers: 2 };
const halved: State = { ...one, workMs: 100 };
const ms = (state: State, rate: number) => Math.round(responseTime(state, rate) * 1000);

test('without load, latency equals the service time for any number of servers', () => {
  expect([one, two, halved].map((state) => ms(state, 0))).toEqual([200, 200, 100]);
});

test('a second server and half the service time both raise capacity from 5 to 10 per second', () => {
  expect([one, two, halved].map(maxThroughput)).toEqual([5, 10, 10]);
  expect(responseTime(one, peakRate)).toBe(Infinity);
});

test('at peak load, latency is 256 ms with two servers and 175 ms with half the service time', () => {
  expect([two, halved].map((state) => ms(state, peakRate))).toEqual([256, 175]);
});
