/** What handlers can call. It has no imports, because the editor reads it as the documentation of the API. */

/** A video or another large file. Only an object store can hold it. */
export interface MediaFile {
  readonly kb: number;
}

/** A value to equal, or comparisons that must all hold. A value that is undefined is an error. */
export type Condition<Value> =
  Value | { in?: readonly Value[]; ne?: Value; lt?: Value; lte?: Value; gt?: Value; gte?: Value };

/** Conditions on columns, which must all hold. */
export type Where<Row> = { [Column in keyof Row]?: Condition<Row[Column]> };

export interface ReadOptions {
  /** `strong` reads from the primary. Otherwise a replica answers, if there is one, and it may be behind. */
  consistency?: 'eventual' | 'strong';
}

export interface QueryOptions<Row> extends ReadOptions {
  /** By default, the order of the key or the index that the query uses. */
  orderBy?: keyof Row | readonly (keyof Row)[];
  descending?: boolean;
  limit?: number;
}

export interface Expiry {
  /**
   * The time to live, in milliseconds. After it, what was written is absent for every call, and costs no storage. With 0
   * or less it has expired already, and with `Infinity` it never expires.
   */
  ttlMs?: number;
}

type NullableColumn<Row> = { [Column in keyof Row]: null extends Row[Column] ? Column : never }[keyof Row];

/** A row to write. A column that may be null can be left out. */
export type NewRow<Row> = Omit<Row, NullableColumn<Row>> & Partial<Row>;

/** Each call is atomic, except a `put` of several rows. Other requests run between two calls. */
export interface Table<Row, Key extends keyof Row, Incremented = Row> {
  /** The row with this primary key. */
  get(key: Pick<Row, Key>, options?: ReadOptions): Promise<Row | undefined>;
  /**
   * The rows that match, at most 10,000. Without the partition key, a query goes to every shard. Without a key or an
   * index that starts with its columns, it scans the table.
   */
  query(where: Where<Row>, options?: QueryOptions<Row>): Promise<Row[]>;
  /** Adds a row. Resolves to false, and does nothing, if its key or a unique value is taken. */
  insert(row: NewRow<Row>, options?: Expiry): Promise<boolean>;
  /** Adds or replaces a row and its TTL, or up to 10,000 rows with one call to each of their shards. */
  put(rows: NewRow<Row> | readonly NewRow<Row>[], options?: Expiry): Promise<void>;
  /**
   * Changes some columns of a row. Resolves to false if there is no such row, or if it does not match `if`. Without
   * `ttlMs`, the row expires when it would have.
   */
  update(
    key: Pick<Row, Key>,
    changes: Partial<Omit<Row, Key>>,
    options?: { if?: Where<Row> } & Expiry,
  ): Promise<boolean>;
  /**
   * Adds to number columns, and resolves to the new row. If the row is missing, it is first created from `key`, which
   * may have other columns too, with 0 in the remaining number columns. Only then does `ttlMs` apply.
   */
  increment(
    key: Pick<Row, Key> & Partial<Row>,
    amounts: { [Column in Exclude<keyof Row, Key>]?: number },
    options?: Expiry,
  ): Promise<Incremented>;
  /** Resolves to false if there is no such row, or if it does not match `if`. */
  delete(key: Pick<Row, Key>, options?: { if: Where<Row> }): Promise<boolean>;
}

export type Database<Tables, TransactionTables> = Tables & {
  /**
   * Runs `work` as one serializable transaction of up to 500 reads and written rows: all its writes take effect, or none. If another
   * request changes what it has read, `work` runs again, for at most ten attempts in all. A transaction that writes to several
   * shards needs two rounds to commit. In a transaction, `increment` returns nothing, so it never conflicts.
   *
   * `work` never sees an inconsistent state: a read that would show one does not return, not even to a `catch` or a
   * `finally`, and `work` starts again. If `work` throws, nothing is written.
   */
  transaction<Result>(work: (tx: TransactionTables) => Promise<Result>): Promise<Result>;
};

/** Any value that JSON can hold. The handler knows its type. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Stored = any;

/** A member of a sorted set, with its score. */
export interface Scored<Member = string | number> {
  member: Member;
  score: number;
}

/**
 * A cache evicts the least recently used entries, and a node that crashes loses them all. Each call is atomic for each
 * key. A key holds a value or a sorted set of at most 1 MB, and a method for another type is an error. `set` and `delete`
 * work on any key. Methods other than `set` apply `ttlMs` only when they create the key.
 */
export interface Cache {
  /** Resolves to undefined on a miss. */
  get(key: string): Promise<Stored>;
  /** The values in the order of the keys, with one call to each of their nodes. */
  getMany(keys: readonly string[]): Promise<Stored[]>;
  /**
   * Replaces the value and its TTL. Resolves to false, and does nothing, if `ifAbsent` is set and the key has a value, or
   * if `ifEquals` is given and is not what `get` would return (compare-and-set). Objects are compared by their contents.
   */
  set(
    key: string,
    value: Stored,
    options?: { ifAbsent?: boolean; ifEquals?: Stored } & Expiry,
  ): Promise<boolean>;
  delete(key: string): Promise<void>;
  /** Deletes the key only if it has this value (compare-and-delete), and resolves to whether it did. */
  delete(key: string, options: { ifEquals: Stored }): Promise<boolean>;
  /** Adds `amount`, or 1, to a number, which starts at 0, and resolves to the sum. A text such as `'5'` is a number too. */
  increment(key: string, amount?: number, options?: Expiry): Promise<number>;
  /** Puts a value at the front of the array at each key, and cuts the array to `max`. `ifPresent` creates no array. */
  prepend(
    keys: string | readonly string[],
    value: Stored,
    options: { max: number; ifPresent?: boolean } & Expiry,
  ): Promise<void>;
  /**
   * Adds members to the sorted set at each key, or replaces their scores, like `ZADD` in Redis. With `max`, it then keeps
   * only so many of the highest scores. `ifPresent` creates no set. A set may be empty.
   */
  sortedAdd(
    keys: string | readonly string[],
    members: Scored | readonly Scored[],
    options?: { max?: number; ifPresent?: boolean } & Expiry,
  ): Promise<void>;
  /** Adds `amount`, or 1, to a member's score, which starts at 0, and resolves to the sum. */
  sortedIncrement(key: string, member: string | number, amount?: number, options?: Expiry): Promise<number>;
  /** Removes a member from the sorted set at each key. */
  sortedRemove(keys: string | readonly string[], member: string | number): Promise<void>;
  /**
   * Members by rank, from the lowest score unless `descending`. Equal scores are in the order of their members. Resolves
   * to undefined on a miss.
   */
  sortedRange(
    key: string,
    options?: { offset?: number; limit?: number; descending?: boolean },
  ): Promise<Scored<Stored>[] | undefined>;
  /** Resolves to undefined if there is no such set or member. */
  sortedScore(key: string, member: string | number): Promise<number | undefined>;
}

/**
 * A queue delivers each message to the handler that has the queue's name: at least once, and in no guaranteed order. A
 * message can be delivered again while a slow worker still has it.
 */
export interface Queue {
  /**
   * A message is at most 256 kB, and is not delivered before `delayMs` has passed. Waiting messages with the same `group`
   * are delivered together, up to the batch size. A group is no lock: several workers can handle its messages at once.
   */
  publish(message: Stored, options?: { group?: string; delayMs?: number }): Promise<void>;
}

/** An object store that is connected to a queue publishes `{ key }` to it for each object that is written. */
export interface ObjectStore {
  /** Adds or replaces an object and its TTL. A CDN does not keep an object beyond the TTL with which it fetched it. */
  put(key: string, value: Stored, options?: Expiry): Promise<void>;
  /** Resolves to undefined if there is no such object. */
  get(key: string): Promise<Stored>;
  /** Whether the object exists, without transferring it. */
  has(key: string): Promise<boolean>;
  delete(key: string): Promise<void>;
  /** A signed URL with which a client can download the object, directly or through a CDN. */
  downloadUrl(key: string): string;
  /** A signed URL with which a client can upload the object directly. */
  uploadUrl(key: string): string;
}

/** The context of an operation's handler has this, besides the components that its service is connected to. */
export interface ResponseControl {
  /** Lets a CDN answer the same request with this response for so long, like `Cache-Control: max-age`. */
  cacheFor: (ms: number) => void;
}
