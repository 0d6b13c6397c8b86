export interface Post {
  /** A positive integer below 2⁵³. Like a Snowflake ID, it is unique, and a newer post has a higher one. A retry has the same ID. */
  id: number;
  /** An account's name has letters, digits and `_`, and is case-sensitive. */
  author: string;
  /** Any text of at most 280 characters. */
  text: string;
}

export interface Api {
  /**
   * Makes `user` follow up to 50 more accounts. Their earlier posts may be shown or left out. Following an account again,
   * or following oneself, changes nothing.
   */
  follow(input: { user: string; authors: string[] }): Promise<void>;
  /** Publishes a post. */
  post(input: Post): Promise<void>;
  /** The 10 newest posts by `user` and the accounts that they follow, the highest ID first. */
  timeline(input: { user: string }): Promise<Post[]>;
}
