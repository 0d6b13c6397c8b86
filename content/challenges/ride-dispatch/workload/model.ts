/** What is known about drivers, rides and offers from outside the design. */
import type { Exchange } from 'lockstep/lab';
import type { Point } from '../api.ts';

export interface Driver {
  id: string;
  position: Point;
  offlineAt: number;
  reports: { position: Point; at: number; request?: Exchange }[];
  offers: Offer[];
}

/** A ride, and what is known about it from outside. */
export interface Ride {
  id: string;
  rider: string;
  pickup: Point;
  /** How long the drivers of its first offers take to accept. Later ones are prompt. */
  delaysMs: number[];
  offers: Offer[];
  requested?: Exchange<boolean>;
  requestedAt: number;
  /** When its `end` was first sent, and the answer. */
  endsAt: number;
  ended?: Exchange;
}

export interface Offer {
  ride: Ride;
  driver: Driver;
  at: number;
  expiresAt: number;
  accepted?: Exchange;
}

export const radius = 1_000;
export const toleranceMetres = 50;
export const reportMs = 2_000;
export const offerMs = 2_000;
export const indexingMs = 1_000;
/** The brief's 4 s, less a margin for designs that round the time of a report. */
const onlineMs = 3_500;
export const staleMs = 6_000;
export const moveOnMs = 3_000;
export const recoveryMs = 10_000;
export const never = Infinity;
/** Cells of any round size meet here. */
export const corner = { x: 6_000, y: 6_000 };

const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);
export const shifted = ({ x, y }: Point, east: number, north = 0): Point => ({ x: x + east, y: y + north });
export const isGranted = (ride: Ride): boolean => ride.requested?.output === true;
export const hasDriver = (ride: Ride): boolean => ride.offers.some(({ accepted }) => accepted);
export const endedAt = (ride: Ride): number => ride.ended?.answeredAt ?? never;
export const requestOf = (offer: Offer): Exchange | undefined => offer.accepted ?? offer.ride.requested;

/** From the pickup to each position that a design may be using between two times. */
export function distancesOf({ reports }: Driver, { pickup }: Ride, from: number, to: number): number[] {
  const usable = reports.filter(({ at }) => at >= from - staleMs && at <= to);
  return usable.map(({ position }) => distance(position, pickup));
}

/** Whether every design must regard the driver as a candidate for the whole period. */
export function isCandidate(driver: Driver, ride: Ride, from: number, to: number): boolean {
  // A quick way to rule out most of the city.
  if (distance(driver.position, ride.pickup) > 2 * radius) return false;
  const received = driver.reports.flatMap(({ request }) => (request?.ok ? request : []));
  const isKnown = received.some(({ answeredAt }) => answeredAt <= from - indexingMs);
  const isOnline = received.some(({ sentAt }) => sentAt >= to - onlineMs);
  const isEngaged = driver.offers.some((offer) => {
    if (offer.ride === ride) return offer.at <= to;
    // A reservation starts before its offer arrives, and may wait for a sweeper afterwards.
    const freeAt = Math.max(offer.expiresAt, offer.accepted ? endedAt(offer.ride) : 0) + moveOnMs;
    return offer.at - offerMs <= to && freeAt >= from;
  });
  return isKnown && isOnline && !isEngaged && Math.max(...distancesOf(driver, ride, from, to)) < radius;
}

/** Leaves out the offers to a driver who had been asked before. */
export const firstOffers = ({ offers }: Ride): Offer[] =>
  offers.filter((offer) => offer === offers.find(({ driver }) => driver === offer.driver));
