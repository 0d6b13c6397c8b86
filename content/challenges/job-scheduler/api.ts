export interface Status {
  /** A job is `pending` while it waits or runs. It is `dead` once the lease of its last attempt has expired. */
  state: 'pending' | 'succeeded' | 'cancelled' | 'dead';
  /** The result of a job that has succeeded. */
  result?: string | null;
}

export interface Api {
  /**
   * A user adds a job under a unique ID, which can be any text. `runAt` is a time like `Date.now()`, and may be years
   * ahead or long past. A repeat has the same input and changes nothing, even after the job has ended.
   */
  schedule(input: { job: string; runAt: number; maxAttempts: number }): Promise<void>;
  /**
   * A user cancels a job that has been scheduled. Returns true if no worker has claimed it, also for a repeat, and false
   * if a worker has a lease or the job has succeeded. After a lease has expired, either answer is allowed.
   */
  cancel(input: { job: string }): Promise<boolean>;
  /** A user asks about a job that has been scheduled. */
  status(input: { job: string }): Promise<Status>;
  /**
   * A worker starts an attempt, with a lease of 2 s. Returns a fencing token, which is higher than the job's earlier
   * tokens. Returns null if the job is not due, is leased, has ended or has no attempts left. A claim whose response is
   * lost may count as an attempt.
   */
  claim(input: { job: string }): Promise<number | null>;
  /**
   * A worker extends its lease to 2 s from now. Returns false if the job has been claimed again or has ended. If the
   * lease has merely expired, either answer is allowed.
   */
  renew(input: { job: string; token: number }): Promise<boolean>;
  /** A worker records its result. It is refused like `renew`, but the repeat of an accepted call returns true. */
  complete(input: { job: string; token: number; result: string }): Promise<boolean>;
}

export interface ThirdParties {
  workers: {
    /**
     * Announces any number of jobs. If the call succeeds, a worker calls `claim` for each within 300 ms, and gives up if
     * the answer is null. Delivery is at least once: other workers may claim the job too, at once or much later.
     */
    notify(input: { jobs: string[] }): Promise<void>;
  };
}
