timeline-table:
  drop guard on celebrities.expiresAt in celebritiesFollowedBy: The list is then read for every timeline, which only costs more.
  drop guard on celebrities.names.length in celebritiesFollowedBy: A query for no authors returns no rows.
  drop guard on db.celebrities.get in queue: The count of the followers then recognises the celebrity again.
  swallow db.celebrities.get in queue: The count of the followers then recognises the celebrity again.
  return for continue after db.celebrities.get in queue: This design’s queue delivers one message at a time.
  limit db.celebrities.query to 1000 in celebritiesFollowedBy: There are dozens of celebrities, not thousands.
cached-ids:
  limit db.celebrities.query to 1000 in pulledIds: There are dozens of celebrities, not thousands.
  halve max of listLength: A list that overflows loses its rebuilt IDs first, and is then rebuilt again.
  do not await cache.prepend in pushedIds: A list without the rebuilt IDs is rebuilt again by the next read.
  swallow cache.prepend in pushedIds: A list without the rebuilt IDs is rebuilt again by the next read.
  drop guard on celebrities.expiresAt in pulledIds: The list is then read for every timeline, which only costs more.
  drop guard on celebrities.names.length in pulledIds: A query for no authors returns no rows.
  limit db.posts.query to 20 in hydrate: A page has at most ten posts.
  do not await Promise.all of cache.set in hydrate: A post that is not cached is read from the database next time.
  swallow cache.set in hydrate: A post that is not cached is read from the database next time.
  swallow db.celebrities.get in queue: The count of the followers then recognises the celebrity again.
  drop guard on db.celebrities.get in queue: The count of the followers then recognises the celebrity again.
  return for continue after db.celebrities.get in queue: This design’s queue delivers one message at a time.
