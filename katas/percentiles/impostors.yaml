sorts-as-text:
  stage: median
  test: returns the middle latency
  belief: An array of numbers is sorted numerically by default.
  edits:
    percentiles.ts:
      - find: toSorted((a, b) => a - b)
        put: toSorted()

sorts-in-place:
  stage: median
  test: leaves the list unchanged
  belief: The caller does not mind if its list is sorted.
  edits:
    percentiles.ts:
      - find: latencies.toSorted(
        put: (latencies as number[]).sort(

fractional-index:
  stage: median
  test: accepts an even number of latencies
  belief: The middle of a list is always at (length - 1) / 2.
  edits:
    percentiles.ts:
      - find: return percentile(latencies, 50);
        put: return latencies.toSorted((a, b) => a - b)[(latencies.length - 1) / 2];

rounds-to-nearest:
  stage: percentile
  test: rounds the rank up
  belief: The nearest rank is found by rounding to the nearest integer.
  edits:
    percentiles.ts:
      - find: Math.ceil(
        put: Math.round(

floors-the-index:
  stage: percentile
  test: keeps a rank that is already a whole number
  belief: Rounding down is the same as rounding up and subtracting 1.
  edits:
    percentiles.ts:
      - find: sorted[rankOf(p, sorted.length) - 1]
        put: sorted[Math.floor((p * sorted.length) / 100)]

whole-percentiles:
  stage: percentile
  test: tells the p99.9 from the p99 and the maximum
  belief: A percentile is a whole number.
  edits:
    percentiles.ts:
      - find: (p * count)
        put: (Math.round(p) * count)

averages-percentiles:
  stage: merge
  test: adds the histograms of all servers
  belief: The percentile of several servers is the mean of their percentiles.
  edits:
    percentiles.ts:
      - find: // Counts can be added across servers. Percentiles cannot.
        put: if (servers.length > 1) return sum(servers.map((one) => mergedPercentile(bounds, [one], p))) / servers.length;

worst-server:
  stage: merge
  test: adds the histograms of all servers
  belief: The percentile of several servers is that of the slowest one.
  edits:
    percentiles.ts:
      - find: // Counts can be added across servers. Percentiles cannot.
        put: if (servers.length > 1) return Math.max(...servers.map((one) => mergedPercentile(bounds, [one], p)));

passes-the-rank:
  stage: merge
  test: stays in a bucket whose last request has the rank
  belief: The running total must exceed the rank.
  edits:
    percentiles.ts:
      - find: seen >= rank
        put: seen > rank

merges-in-place:
  stage: merge
  test: leaves the histograms unchanged
  belief: The first histogram can hold the totals.
  edits:
    percentiles.ts:
      - find: const rank = rankOf(p, sum(merged));
        put: const rank = rankOf(p, sum(Object.assign(servers[0], merged)));

counts-in-32-bits:
  stage: merge
  test: handles billions of requests
  belief: A count fits in 32 bits.
  edits:
    percentiles.ts:
      - find: total + count
        put: (total + count) >>> 0

divides-first:
  stage: percentile
  kind: edge
  test: adds no rounding error to the rank
  belief: The order of multiplying and dividing does not matter.
  edits:
    percentiles.ts:
      - find: Math.ceil((p * count) / 100)
        put: Math.ceil((p / 100) * count)

merge-divides-first:
  stage: merge
  kind: edge
  test: adds no rounding error to the merged rank
  belief: A percentile is a fraction of the total.
  edits:
    percentiles.ts:
      - find: rankOf(p, sum(merged))
        put: Math.ceil((p / 100) * sum(merged))

last-1000-latencies:
  stage: percentile
  test: tells the p99.9 from the p99 and the maximum
  belief: The latest 1,000 requests represent all of them.
  edits:
    percentiles.ts:
      - find: latencies.toSorted
        put: latencies.slice(-1_000).toSorted
