/** Whole metres east and north of the city's corner, each from 0 to 20,000. Distances are straight lines. */
export interface Point {
  x: number;
  y: number;
}

export interface Api {
  /** A driver's phone sends this every 2 s, also during a ride. It never retries, and it stops without notice. */
  report(input: Point & { driver: string }): Promise<void>;
  /**
   * A rider asks to be picked up, under a unique ID `ride`. Returns false if the rider has another ride that has not
   * ended. Otherwise the search goes on until a driver accepts or the ride ends, even if no driver is near yet. A repeat
   * returns true while the ride lasts; afterwards it may return anything, but must not restart the ride.
   */
  request(input: Point & { ride: string; rider: string }): Promise<boolean>;
  /**
   * A driver accepts an offer. Returns whether the ride is now this driver's, also for a repeat. It must return false
   * once the ride has ended, and may do so once the offer has expired.
   */
  accept(input: { ride: string; driver: string }): Promise<boolean>;
  /**
   * A ride whose request returned true is cancelled or completed, which frees its rider and its driver. A repeat changes
   * nothing, however late it is.
   */
  end(input: { ride: string; rider: string }): Promise<void>;
}

export interface ThirdParties {
  phones: {
    /**
     * Shows an offer until `expiresAt`: use `Date.now() + 2_000`, taken when you reserve the driver. The driver accepts or
     * ignores it. Repeating the call is harmless. A call that fails may still have shown the offer.
     */
    offer(input: { ride: string; driver: string; expiresAt: number }): Promise<void>;
  };
}
