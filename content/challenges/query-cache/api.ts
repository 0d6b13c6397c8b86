export interface Query {
  /**
   * Words, separated by spaces, of up to 200 characters in all. Case and extra spaces make no difference: ` Cheap  bikes`
   * is the same query as `cheap bikes`. Everything else does, including punctuation and the order of the words.
   */
  query: string;
  /** Which ten results to return, from 1 to 100. */
  page: number;
}

export interface Answer {
  /** Up to ten, the best first. There may be none. */
  results: { url: string; snippet: string }[];
  /** False if a shard of the index did not respond, so that results may be missing. */
  complete: boolean;
}

export interface Api {
  /** An answer of the index to this query and page, from which removed URLs may be left out. */
  search(input: Query): Promise<Answer>;
  /**
   * Stops showing exactly this URL, for every query. The index has already dropped it for good, so only earlier answers
   * contain it. The request may be repeated.
   */
  remove(input: { url: string }): Promise<void>;
}

export interface ThirdParties {
  index: {
    /** Runs a query on all shards. Calls fail above the quota of 100 per second, which allows a burst of 20. */
    search(input: Query): Promise<Answer>;
  };
}
