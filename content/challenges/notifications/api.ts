/** Users can opt out of each of these separately. */
export type MarketingTopic = 'offers' | 'news';

export interface Notification {
  user: number;
  /** Any text that the caller chooses. It is unique only for one user: all recipients of a campaign have the same key. */
  key: string;
  /** A `login` code is urgent, and nobody can opt out of it. */
  topic: 'login' | MarketingTopic;
  text: string;
}

export interface Api {
  /**
   * Accepts a notification for sending. The caller may repeat the request, even months later. If the request fails, the
   * notification may or may not be sent.
   */
  notify(input: Notification): Promise<void>;
  /** Stops a topic for good, including its notifications that are still waiting. */
  optOut(input: { user: number; topic: MarketingTopic }): Promise<void>;
  /** What has become of a notification. It is called only after `notify` has succeeded. */
  status(input: { user: number; key: string }): Promise<'pending' | 'sent' | 'suppressed'>;
}

export interface ThirdParties {
  provider: {
    /**
     * Shows a notification on the user's phone. A call does nothing if one in the last 24 hours had the same
     * `idempotencyKey`, for any user. Calls fail above the quota of 100 per second, which allows a burst of 20.
     */
    send(input: { user: number; key: string; text: string; idempotencyKey?: string }): Promise<void>;
  };
}
