mark-and-sweep:
  swallow db.transaction in missingChunks: The device gets no URLs, so a commit that lacks chunks is refused, and the device starts again.
  limit tx.versions.query to 20 in commit: At most one version has the commit’s ID.
  swallow objects.has in commit: The commit is refused for its missing chunks, and the device starts again.
  halve limit of db.versions.query in changes: A device asks for pages until it gets no changes.
  limit db.versions.query to 20 in collect: Only one row has this version of the file.
  swallow db.chunks.query in collect: The rows stay as they are, so the next collection does the work.
  swallow db.chunks.update in collect: Only a chunk whose row is marked is deleted, and the next collection marks the others.
  swallow db.chunks.query in collect (2): The rows stay as they are, so the next collection does the work.
  do not await db.chunks.delete in collect: If the row stays, the next collection deletes the object again, and then the row.
  swallow db.chunks.delete in collect: If the row stays, the next collection deletes the object again, and then the row.
  drop column folder from tx.versions.query in commit: A commit’s ID is unique among all folders, so the query is only slower.
  take 0 for no rows.at in changes: Sequence numbers start at 1.
  limit db.files.query to 1000 in collect: A folder has at most 200 files.
  limit db.chunks.query to 1000 in collect (2): A folder has at most 1,000 unused chunks.
reference-counts:
  swallow db.transaction in missingChunks: The device gets no URLs, so a commit that lacks chunks is refused, and the device starts again.
  swallow objects.has in commit: The commit is refused for its missing chunks, and the device starts again.
  limit db.files.query to 20 in changes: A device asks for pages until it gets no changes.
  swallow db.chunks.query in collect: The rows stay as they are, so the next collection does the work.
  do not await db.transaction in collect: The next collection finds the key in `trash`, or the chunk in `chunks`.
  swallow db.transaction in collect: The next collection finds the key in `trash`, or the chunk in `chunks`.
  swallow db.trash.query in collect: The rows stay as they are, so the next collection does the work.
  do not await db.trash.delete in collect: If the row stays, the next collection deletes the object again, and then the row.
  swallow db.trash.delete in collect: If the row stays, the next collection deletes the object again, and then the row.
  take 0 for no rows.at in changes: Sequence numbers start at 1.
  limit db.chunks.query to 1000 in collect: A folder has at most 1,000 unused chunks.
  limit db.trash.query to 1000 in collect: A folder has at most 1,000 unused chunks.
  skip db.trash.delete in collect: Each collection deletes the old objects again. That wastes calls, but no chunk can get one of their keys.
