# yaml-language-server: $schema=../impostors.schema.json
skips-single-values:
  stage: shuffle
  test: reduces each key once, with its values in order
  belief: A single value is already reduced.
  edits:
    map-reduce.ts:
      - find: '[key, fold(key, values)]'
        put: '[key, values.length === 1 ? (values[0] as unknown as R) : fold(key, values)]'

drops-repeated-values:
  stage: shuffle
  test: counts words
  belief: The values of a key form a set.
  edits:
    map-reduce.ts:
      - find: 'fold(key, values)]'
        put: 'fold(key, [...new Set(values)])]'

one-shared-partition:
  stage: partitions
  test: partitions pairs by the hash of their key
  belief: Array.fill creates a new array for each element.
  edits:
    map-reduce.ts:
      - find: 'Array.from({ length: partitions }, (): Pair<V>[] => [])'
        put: 'new Array<Pair<V>[]>(partitions).fill([])'

combines-each-line:
  stage: partitions
  test: combines across the whole split
  belief: The combiner runs on the output of each call of map.
  edits:
    map-reduce.ts:
      - find: 'job.combine ? aggregate(mapped, job.combine) : mapped'
        put: 'job.combine ? split.flatMap((line) => aggregate(job.map(line), job.combine!)) : mapped'

reduce-as-combiner:
  stage: partitions
  test: emits every pair if there is no combiner
  belief: The reduce function can always serve as the combiner.
  edits:
    map-reduce.ts:
      - find: 'job.combine ? aggregate(mapped, job.combine) : mapped'
        put: 'aggregate(mapped, job.combine ?? (job.reduce as unknown as (key: string, values: V[]) => V))'

reduces-too-early:
  stage: workers
  test: starts reducing only after every map task
  belief: The map phase is over when no map task is left in the queue.
  edits:
    map-reduce.ts:
      - find: 'const outputs = await Promise.all('
        put: 'const outputs = await whenLastIsDone('
      - find: 'interface Task {'
        put: |-
          async function whenLastIsDone<T>(tasks: Promise<T>[]): Promise<T[]> {
            const done: T[] = [];
            for (const task of tasks) void task.then((output) => done.push(output));
            await tasks.at(-1);
            return done;
          }

          interface Task {

counts-duplicates:
  stage: workers
  test: uses only the first result of a task
  belief: Every map output that arrives belongs in the shuffle.
  edits:
    map-reduce.ts:
      - find: 'const { partitions } = cluster;'
        put: |-
          const { partitions } = cluster;
          const received: Pair<V>[][][] = splits.map(() => Array.from({ length: partitions }, () => []));
      - find: 'splits.map((split) => runTask((worker) => worker.map(job, split, partitions))),'
        put: |-
          splits.map((split, index) =>
            runTask(async (worker) => {
              const output = await worker.map(job, split, partitions);
              output.forEach((pairs, partition) => received[index][partition].push(...pairs));
              return received[index];
            }),
          ),

reuses-crashed-workers:
  stage: workers
  test: reruns the task of a crashed worker elsewhere
  belief: A worker is available whenever its attempt has ended.
  edits:
    map-reduce.ts:
      - find: 'if (--alive === 0)'
        put: |-
          idle.unshift(worker);
          if (--alive === 0)

discards-late-results:
  stage: workers
  test: accepts the original if it beats its backup
  belief: An attempt that times out has failed.
  edits:
    map-reduce.ts:
      - find: 'if (isRunning) enqueue(task);'
        put: |-
          if (isRunning) enqueue(task);
          isRunning = false;
      - find: 'resolve(await call(worker));'
        put: |-
          const result = await call(worker);
          if (!isRunning) return void (idle.push(worker), dispatch());
          resolve(result);

runs-obsolete-backups:
  stage: workers
  test: drops a queued backup when its task finishes
  belief: Whatever is in the queue still needs to run.
  edits:
    map-reduce.ts:
      - find: 'queue = queue.filter((task) => !task.isFinished);'
        put: ''

backs-up-crashed-attempts:
  stage: workers
  test: starts no backup for an attempt that has crashed
  belief: The timer only needs to check whether the task has finished.
  edits:
    map-reduce.ts:
      - find: 'if (isRunning) enqueue(task);'
        put: 'enqueue(task);'

fixed-timeout:
  stage: workers
  test: waits for backupAfterMs, however long that is
  belief: An attempt is a straggler after 100 ms, as in the example.
  edits:
    map-reduce.ts:
      - find: 'sleep(backupAfterMs)'
        put: 'sleep(100)'

sorts-splits-as-text:
  stage: workers
  test: keeps more than ten splits in order
  belief: The default sort puts numbers in order.
  edits:
    map-reduce.ts:
      - find: 'outputs.map((output) => output[partition] ?? [])'
        put: '[...outputs.keys()].sort().map((split) => outputs[split]?.[partition] ?? [])'

skips-empty-lines:
  stage: partitions
  test: keeps empty lines and values of 0
  belief: An empty line has nothing to map.
  edits:
    map-reduce.ts:
      - find: split.flatMap(
        put: split.filter(Boolean).flatMap(

skips-falsy-values:
  stage: partitions
  test: keeps empty lines and values of 0
  belief: A value of 0 adds nothing to a result.
  edits:
    map-reduce.ts:
      - find: inputs.flat()
        put: inputs.flat().filter(([, value]) => value)

at-most-1000-values:
  stage: partitions
  test: combines and reduces 1,200 values of one key
  belief: No key has more than 1,000 values.
  edits:
    map-reduce.ts:
      - find: fold(key, values)
        put: fold(key, values.slice(0, 1_000))

skips-falsy-results:
  stage: workers
  test: keeps an empty key and a result of 0
  belief: A key whose result is 0 has no result.
  edits:
    map-reduce.ts:
      - find: results.flat()
        put: results.flat().filter(([, result]) => result)
