# yaml-language-server: $schema=../../../katas/interview.schema.json
opening: Design a site where people publish videos.

questions:
  uploads:
    ask: How large are the uploads, and how many are there?
    answer: An original has 100 to 300 MB. In each second, about ten uploads start and nine finish.
    requirement: About nine uploads of 200 MB finish per second.
    why: That is about 14 Gbit/s, which every component on the path of a file has to carry.
  qualities:
    ask: Do we serve a video as it was uploaded?
    answer: No, it needs 360p, 720p and 1080p, which together are half the original’s size. A third party encodes them, one in each call. Do not list a video until all three play.
    requirement: A video is listed only when all three of its renditions can be downloaded.
    why: One upload becomes three slow tasks, each of which can fail alone. A video that appears too early has a broken player.
  waiting:
    ask: Should the uploader wait until the video is ready?
    answer: No, she closes her laptop once you accept the upload. In our scaled-down model, the video must normally play 5 s later. It may be late if the encoder is down or a server crashes, but never lost.
    requirement: An accepted upload is never lost, and normally plays within 5 s.
    why: After your response, nobody is left to retry. Finishing the work is your system’s responsibility.
  audience:
    ask: What does the viewers’ traffic look like?
    answer: They list a channel’s ten newest videos 150 times per second, and watch 80 videos per second. When one goes viral, twenty times as many viewers arrive, nearly all for that video.
    requirement: There are 150 lists and 80 views per second, and twenty times the views when a video goes viral.
    why: Far more bytes leave than a few servers can send, and a viral video concentrates the reads on one key.
  unfinished:
    ask: Does every upload finish?
    answer: One in ten is abandoned, and others take up to 12 hours. Clients also send an upload again, even weeks later. The video must still be listed once.
    requirement: Uploads can be abandoned, take 12 hours or be repeated, and each video is listed once.
    why: Abandoned uploads accumulate among the real videos, and a late repeat can undo finished work.

  flags:
    ask: Which FFmpeg options do we encode with?
    answer: Treat the encoder as a black box.
    why: The options are a specialist’s tuning. Your design depends on how long encoding takes, and on what it produces.
  portrait:
    ask: Do we have to support portrait videos and other aspect ratios?
    answer: Yes. The player adds black bars where it needs them.
    why: The player fits the picture to the screen, and downloads the same file as any other.
  vendor:
    ask: Is CloudFront a better CDN for us than Akamai?
    answer: Assume that they are alike.
    why: Either would be the same box in your diagram. Choosing a vendor comes long after the design.
  workers:
    ask: How many encoding workers are enough?
    answer: I would like to see you calculate that.
    why: It follows from the rate of uploads and the time that each takes. Ask for those.
  blobs:
    ask: Can the files go in the database?
    answer: Would you put them there?
    why: This asks the interviewer to check a guess. Ask how large the files are, and you can answer it yourself.
  file-picker:
    ask: Do people upload from browsers, or from mobile apps too?
    answer: From both, through the same API.
    why: The same bytes arrive from either. What matters is how many there are, and whether an upload can be interrupted.

whiteboard:
  correct:
    ask: A teacher uploads a 5 MB clip. Her client misses your response, and sends the file again. The encoder makes 360p, 720p or 1080p in one call of 200 to 600 ms. Her channel must list the clip once, by the time at which she started, and only when all three play. How do you organise the encoding and publish the video?
    change: I supply a service that receives the files, object storage, and a queue with workers. A video gets its ID and its row when the upload starts.
    approaches:
      task-per-video:
        from: one-table
        say: Each file that arrives queues one task. Its worker encodes and stores all three renditions, even if they exist, and then marks the video’s row as ready.
        tradeOff: One write publishes the video, and a second task only overwrites the same renditions. But a duplicate or a failure repeats all three encodings.
        parts:
          cdn: null
          users:
            calls:
              [{ to: balancer, only: [create, complete, list, watch] }, { to: objects-2, only: [download] }]
          queue: &default-retries { tries: null, retryDelayMs: null }
          db:
            tables: &by-time
              videos:
                columns: { channel: string, id: string, title: string, state: string, createdAt: number }
                partitionKey: [channel]
                sortKey: [id]
                indexes: [{ columns: [channel, createdAt] }]
        handlers:
          - { replace: 'uploadUrl: objects.uploadUrl(id)', with: 'uploadUrl: null' }
          - { replace: 'async complete() {', with: 'async complete({ id, file }, { objects }) {' }
          - replace: // The object store has the file, and has already told the queue.
            with: await objects.put(id, file);
      task-per-rendition:
        say: Each rendition is a task. Its worker writes a row for that rendition, and then reads the rows from the primary. If it finds three, it upserts a listing, keyed by start time and ID.
        tradeOff: A repeated task overwrites its own row, and a failure repeats just one encoding. In return, every task fetches the original, and you need more tables and more workers.
        parts: &three-tasks
          cdn: null
          cache: null
          users:
            calls:
              [{ to: balancer, only: [create, complete, list, watch] }, { to: objects, only: [download] }]
          api: { calls: [{ to: db }, { to: objects }, { to: queue }] }
          queue: *default-retries
        handlers:
          - &no-url { replace: 'objects.uploadUrl(`${id}/original`)', with: 'null' }
          - &store-the-file
            replace: 'async complete({ id }, { queue }) {'
            with: 'async complete({ id, file }, { objects, queue }) { await objects.put(`${id}/original`, file);'
          - &no-get { replace: await cache.get(id).catch(() => undefined), with: undefined }
          - &no-set { replace: 'await cache.set(id, title).catch(() => undefined);', with: '' }
      count-the-tasks:
        say: Each rendition is a task. Its worker stores the result and increments the video’s counter atomically, so no update is lost. At three, it upserts the listing.
        tradeOff: The counter counts tasks, not renditions. A file that is sent twice causes six tasks, and the first three to finish need not include 1080p.
        fails: launch
        rule: playable
        parts: *three-tasks
        handlers: [*no-url, *store-the-file, *no-get, *no-set]
      time-in-the-key:
        say: Each rendition is a task, which records its result in a row. A worker that finds all three appends the video to the channel’s listings, under the current time.
        tradeOff: Each append has a new key, so a repeated task lists the video again. The list is also ordered by the end of the encoding, not by the start of the upload.
        fails: launch
        rule: listed-once
        parts: *three-tasks
        handlers: [*no-url, *store-the-file, *no-get, *no-set]

  scale:
    ask: Nine uploads of about 200 MB now finish per second, and viewers download over 80 renditions of about 33 MB. A transfer to storage may take 1 s, and a request to your service 300 ms. A core costs $30 a month and carries 500 Mbit/s. Sending 1 TB to users costs $0.03 from a CDN and $0.30 from elsewhere. You have $2,600 a month. Which way do the files travel?
    approaches:
      direct-and-cdn:
        from: one-table
        say: Clients upload to the object store with a pre-signed URL, so the store has to announce each file to the queue. Viewers download through a CDN.
        tradeOff: The service handles only metadata, so it stays small, and the downloads get the lower price. But the service never sees a file, so any check of its contents has to wait for a worker.
        parts:
          users:
            calls:
              - { to: balancer, only: [create, complete, list, watch] }
              - { to: objects, only: [upload] }
              - { to: cdn, only: [download] }
          cdn: &files-only { calls: [{ to: objects-2 }] }
          queue: *default-retries
          db: &larger { cores: 8, tables: *by-time }
      through-the-service:
        say: Uploads pass through the service, which I scale out behind the balancer. The store accepts no writes from clients. Viewers download through a CDN.
        tradeOff: The service receives about 14 Gbit/s and sends it on to the store. More instances share that traffic, but each request still waits for the whole transfer of its file, which takes too long.
        fails: normal
        rule: p99Ms
        parts:
          users:
            {
              calls: [{ to: balancer, only: [create, complete, list, watch] }, { to: cdn, only: [download] }],
            }
          cdn: *files-only
          queue: *default-retries
          db: *larger
      store-serves-viewers:
        from: one-table
        say: Clients use pre-signed URLs to upload and to download. The object store scales by itself, so it can serve the viewers directly.
        tradeOff: The store keeps up, but every byte that it sends to a viewer costs ten times as much as from a CDN. That traffic takes the design over its budget.
        fails: budget
        parts:
          cdn: null
          users:
            calls:
              - { to: balancer, only: [create, complete, list, watch] }
              - { to: objects, only: [upload] }
              - { to: objects-2, only: [download] }
          queue: *default-retries
          db: *larger

  survive:
    ask: The encoder rejects every call for 3 s. On another day, workers crash halfway through their tasks. The uploaders have closed their laptops, and each accepted video must still play within 10 s. What happens to a task that does not finish?
    change: A video may also go viral, so the CDN now caches lists for 1 s, and the details of a playable video for a minute.
    approaches:
      keep-retrying:
        from: one-table
        say: The queue delivers it up to 12 times, with a backoff that grows from 100 ms to 1.6 s. The next worker starts from the beginning, even if some renditions are already stored.
        tradeOff: The attempts span about 13 s, which outlasts the outage, and every step is safe to repeat. You pay for some encodings twice, and a file that can never be encoded is tried 12 times.
        parts: &cached { db: { tables: *by-time } }
      five-attempts:
        from: one-table
        say: The queue delivers it up to five times, with a backoff that doubles from 100 ms. That covers transient errors, and a corrupt file cannot keep the workers busy.
        tradeOff: The four delays add up to 1.5 s, so good videos use up their attempts during the outage. Nothing encodes them once the encoder is back.
        fails: encoder-outage
        rule: never-lost
        parts: { db: { tables: *by-time }, queue: { tries: 5 } }
      claim-the-video:
        from: one-table
        say: The queue delivers it up to 12 times, with backoff. A worker claims the video with a conditional write, and releases it after an error. Others drop a claimed task as a duplicate.
        tradeOff: A worker that crashes cannot release its claim, and the claim never expires. The next worker drops the task, so the video is never published.
        fails: crashes
        rule: never-lost
        parts: *cached
        handlers:
          - replace: const file = await objects.get(id);
            with: |-
              if (!(await db.videos.update(keyOf(id), { state: 'encoding' }, { if: { state: 'pending' } }))) return;
              try {
              const file = await objects.get(id);
          - replace: "await db.videos.update(keyOf(id), { state: 'ready' });"
            with: |-
              await db.videos.update(keyOf(id), { state: 'ready' });
              } catch (error) {
                await db.videos.update(keyOf(id), { state: 'pending' }, { if: { state: 'encoding' } });
                throw error;
              }
      resume-from-renditions:
        from: one-table
        say: The queue delivers it up to 12 times, with backoff. A worker first looks in the store, and acknowledges the task at once if all three renditions are there, to save the encoding.
        tradeOff: Storing the renditions is not the last step. If a worker stops before it marks the row as ready, the next one acknowledges the task, and the video is never listed.
        fails: crashes
        rule: never-lost
        parts: *cached
        handlers:
          - replace: const file = await objects.get(id);
            with: |-
              const stored = await Promise.all(qualities.map((quality) => objects2.get(`${id}/${quality}`)));
              if (stored.every(Boolean)) return;
              const file = await objects.get(id);

  every-fault:
    ask: Every upload gets a row with its title when it starts. One in ten is abandoned, and a faulty client can abandon a thousand in an afternoon. Others deliver their file 12 hours later. A channel’s list must show its ten newest playable videos. What do you do about the rows of unfinished uploads?
    approaches:
      state-in-the-index:
        from: one-table
        say: I leave them in the table for good. The index is ordered by channel, state and start time, so a list reads ten rows from the range of ready videos.
        tradeOff: A list examines no unfinished upload, and a late file still finds its row. But abandoned rows take up storage indefinitely, and publishing a video has to move its index entry.
      filter-after-limit:
        from: one-table
        say: They expire after a day unless they become ready, which keeps them rare. A list fetches the channel’s newest 100 rows, and returns the first ten that are ready.
        tradeOff: The limit is applied before the filter. A burst of abandoned uploads fills all 100 rows, and the channel’s videos vanish from its list until those rows expire.
        fails: every-fault
        rule: never-lost
        parts: *cached
        handlers:
          - { replace: 'createdAt: Date.now() }', with: 'createdAt: Date.now() }, { ttlMs: 86_400_000 }' }
          - { replace: "{ state: 'ready' }", with: "{ state: 'ready' }, { ttlMs: Infinity }" }
          - replace: "await db.videos.query({ channel, state: 'ready' }, newest)"
            with: "(await db.videos.query({ channel }, { ...newest, limit: 100 })).filter(({ state }) => state === 'ready').slice(0, 10)"
      abandoned-after-an-hour:
        say: They expire after an hour, and a list reads on until it has ten ready videos. A later file still gets encoded, since the store announces it to the queue.
        tradeOff: The late file is encoded, but its row has gone, and its title with it. The worker has nothing to mark as ready, so an accepted upload never appears.
        fails: every-fault
        rule: never-lost
        parts: *cached
