/**
 * Each check answers true to allow its request, or false to reject it. A check is never retried. Names are
 * case-sensitive, and may have any characters.
 */
export interface Api {
  /** An account may send 10 API requests per second, even all at once. */
  checkRequest(input: { account: string }): Promise<boolean>;
  /** A user's password may be tried 5 times per hour. It does not matter whether the password is right. */
  checkLogin(input: { user: string }): Promise<boolean>;
}
