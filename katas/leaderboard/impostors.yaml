stale-entry:
  stage: top
  test: keeps one entry per player after an update
  belief: Replacing the entry in the map also replaces it in the sorted list.
  edits:
    leaderboard.ts:
      - find: if (old) this.#sorted.splice(this.#sorted.indexOf(old, this.countBetter(old.score)), 1);
        put: void old;

removes-by-score:
  stage: top
  test: updates the right one of several tied players
  belief: The old score identifies the old entry.
  edits:
    leaderboard.ts:
      - find: this.#sorted.indexOf(old, this.countBetter(old.score))
        put: this.countBetter(old.score)

best-score-only:
  stage: top
  test: moves a player down when the score gets worse
  belief: Scores only improve.
  edits:
    leaderboard.ts:
      - find: const old = this.#byPlayer.get(player);
        put: |-
          const old = this.#byPlayer.get(player);
          if (old && this.#compare(old.score, score) < 0) return;

ignores-compare:
  stage: top
  test: orders scores with the given compare
  belief: A higher score is always better.
  edits:
    leaderboard.ts:
      - find: this.#compare(entry.score, score) < 0
        put: entry.score > score

position-as-rank:
  stage: rank
  test: gives tied players the same rank, and skips the next
  belief: A rank is a position in the list.
  edits:
    leaderboard.ts:
      - find: this.countBetter(score) + 1
        put: this.#sorted.findIndex((entry) => entry.player === player) + 1

zero-is-unknown:
  stage: rank
  test: ranks a score of 0, but not an unknown player
  belief: A falsy score means that the player is missing.
  edits:
    leaderboard.ts:
      - find: 'return score === undefined ? undefined : this.countBetter(score) + 1;'
        put: 'return score ? this.countBetter(score) + 1 : undefined;'

counts-by-scanning:
  stage: rank
  test: needs few comparisons among 2,000 players
  belief: Counting is cheap.
  edits:
    leaderboard.ts:
      - find: return binarySearch(this.#sorted, (entry) => this.#compare(entry.score, score) < 0);
        put: return this.#sorted.filter((entry) => this.#compare(entry.score, score) < 0).length;

steps-through-ties:
  stage: rank
  test: needs few comparisons when most players are tied
  belief: Only a few players ever share a score.
  edits:
    leaderboard.ts:
      - find: return binarySearch(this.#sorted, (entry) => this.#compare(entry.score, score) < 0);
        put: |-
          let count = binarySearch(this.#sorted, (entry) => this.#compare(entry.score, score) <= 0);
          while (count > 0 && this.#compare(this.#sorted[count - 1].score, score) === 0) count--;
          return count;

equal-shares:
  stage: shards
  test: finds the winners when they are all on one shard
  belief: Hashing spreads the winners evenly over the shards.
  edits:
    leaderboard.ts:
      - find: shard.top(k)
        put: shard.top(Math.ceil(k / shards.length))

fetches-everything:
  stage: shards
  test: fetches at most k entries from each shard
  belief: An exact result needs every entry.
  edits:
    leaderboard.ts:
      - find: shard.top(k)
        put: shard.top(Infinity)

guesses-the-direction:
  stage: shards
  test: merges with the given compare
  belief: Scores are always in ascending or descending order.
  edits:
    leaderboard.ts:
      - find: compare(a.score, b.score)
        put: compare(1, 0) * (a.score - b.score)

adds-ranks:
  stage: shards
  test: ranks a product among the products of all shards
  belief: The global rank is the sum of the local ranks.
  edits:
    leaderboard.ts:
      - find: rank + shard.countBetter(score), 1)
        put: rank + shard.countBetter(score) + 1, 0)

own-shard-only:
  stage: shards
  test: ranks a product among the products of all shards
  belief: The shard that stores a product knows its rank.
  edits:
    leaderboard.ts:
      - find: return shards.reduce(
        put: return shards.filter((shard) => shard.score(player) !== undefined).reduce(

tie-means-same-number:
  stage: top
  test: updates the right player when different scores tie
  belief: Two scores tie only if they are the same number, so the name can order the rest.
  edits:
    leaderboard.ts:
      - find: this.#sorted.indexOf(old, this.countBetter(old.score))
        put: this.#place(old)
      - find: this.#sorted.splice(this.countBetter(score), 0, entry);
        put: this.#sorted.splice(this.#place(entry), 0, entry);
      - find: '/** The best `k` entries, best first. */'
        put: |-
          #place({ player, score }: Entry): number {
            return binarySearch(this.#sorted, (entry) =>
              entry.score === score ? entry.player < player : this.#compare(entry.score, score) < 0,
            );
          }

rank-of-the-same-number:
  stage: rank
  test: gives different scores the same rank if they tie
  belief: A player’s rank is the position of the first entry with the same number.
  edits:
    leaderboard.ts:
      - find: this.countBetter(score) + 1
        put: this.#sorted.findIndex((entry) => entry.score === score) + 1

finds-the-player-by-scanning:
  stage: rank
  test: reads about as fast among 10,000 players as among 50
  belief: A loop is cheap as long as it does not call compare.
  edits:
    leaderboard.ts:
      - find: return this.#byPlayer.get(player)?.score;
        put: return this.#sorted.find((entry) => entry.player === player)?.score;

keeps-the-best-1000:
  stage: rank
  test: ranks the last of 1,200 players
  belief: Only the best 1,000 entries need to stay sorted.
  edits:
    leaderboard.ts:
      - find: this.#byPlayer.set(player, entry);
        put: |-
          this.#byPlayer.set(player, entry);
          this.#sorted.splice(1_000);
