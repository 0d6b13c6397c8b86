/** The situations in which the stories begin. */
import type { FaultKind, Story, World } from 'lockstep/lab';
import type { Api, Point } from '../api.ts';
import type { City } from './city.ts';
import { corner, never, reportMs, shifted, type Driver, type Offer, type Ride } from './model.ts';

export function createScenes(world: World<Api>, city: City) {
  const { drivers, onPhone, waitFor, newDriver, newRide, drive, request, findDriver } = city;

  const hail = (rider?: string): Promise<Ride> => findDriver(newRide(corner, [], rider));
  const untilKnown = (): Promise<void> => world.sleep(reportMs + 200);

  /** A new driver comes online, and stays in one place. */
  function park(position: Point, id?: string): Driver {
    const driver = newDriver(position, never, id);
    onPhone(drive(driver));
    return driver;
  }

  /** The story starts once the drivers at these positions are known. At its end, all drivers go offline. */
  const withDrivers = (positions: Point[], play: () => Promise<unknown>, faults?: FaultKind[]): Story => ({
    faults,
    async play() {
      for (const position of positions) park(position);
      if (positions.length > 0) await untilKnown();
      await play();
      for (const driver of drivers.values()) driver.offlineAt = world.now();
    },
  });

  /** Four drivers wait around the corner. The first is the nearest. */
  function onTheStreet(play: () => Promise<unknown>, faults?: FaultKind[]): Story {
    const positions = [-100, 250, -400, 550].map((metres) => shifted(corner, metres, metres));
    return withDrivers(positions, play, faults);
  }

  /** Requests a ride, whose first offer only `play` answers. Without an offer, the audit reports the waiting ride. */
  async function withOffer(play: (offer: Offer) => Promise<unknown>): Promise<void> {
    const ride = newRide(corner, [never]);
    await request(ride);
    await waitFor(() => ride.offers.length > 0);
    if (ride.offers[0]) await play(ride.offers[0]);
  }

  const afterOffer = (play: (offer: Offer) => Promise<unknown>, faults?: FaultKind[]): Story =>
    onTheStreet(() => withOffer(play), faults);

  return { hail, untilKnown, park, withDrivers, onTheStreet, withOffer, afterOffer };
}
