task-per-rendition:
  limit db.renditions.query to 20 in queue: A video has three renditions.
  drop option consistency from db.renditions.query in queue: This design has no replicas, so every read goes to the primary.
  drop option consistency from db.videos.get in queue: This design has no replicas, so every read goes to the primary.
  return for continue after done.length in queue: This design’s queue delivers one message at a time.
  return for continue after video in queue: This design’s queue delivers one message at a time.
  drop guard on video in queue: A client completes only a video that it has created, and no row is deleted.
  do not await cache.set in watch: A title that is not cached is read from the database next time.
  join id and quality without a separator in queue: All IDs have the same length, so the keys stay distinct.
