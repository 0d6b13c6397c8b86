export interface Api {
  /**
   * Stores any text, even an empty one, for `ttlMs`, which is from 0 to ten years. Returns the ID for its link: 7 to 12
   * letters, digits, `-` or `_`.
   */
  create(input: { text: string; ttlMs: number }): Promise<string>;
  /** The text of a paste, or null if there is no such paste or it has expired. */
  view(input: { id: string }): Promise<string | null>;
}
