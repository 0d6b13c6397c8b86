/** Two different users, in either order. A user's ID is a positive integer below 2⁵³. */
export interface Pair {
  user: number;
  other: number;
}

export interface Api {
  /** Makes the two users friends of each other. If they are friends already, nothing changes. */
  befriend(input: Pair): Promise<void>;
  /** Ends their friendship, whichever of them started it. If they are not friends, nothing changes. */
  unfriend(input: Pair): Promise<void>;
  /** All the friends of a user, in any order. A user has between 0 and 1,200. */
  friends(input: { user: number }): Promise<number[]>;
}
