counter-row:
  do not await db.outbox.update in deliver: The claim only avoids a repeated push, which devices ignore.
  swallow db.outbox.update in deliver: The claim only avoids a repeated push, which devices ignore.
  swallow db.messages.get in deliver: The next line throws, so the entry stays in the outbox.
  drop option consistency from db.messages.get in deliver: The replica that had the outbox entry also has its message.
  drop guard on message in deliver: An outbox entry is committed together with its message.
  do not await db.outbox.delete in deliver: If the entry stays, its message is pushed again.
  swallow db.outbox.delete in deliver: If the entry stays, its message is pushed again.
  move tx.messages.query out of its transaction in send: The unique index rejects the commit of a duplicate, and the phone’s retry finds the original.
  swallow context.db.outbox.query in queue: The job runs again a second later.
  do not await Promise.allSettled of deliver in queue: An entry stays in the outbox until its push has succeeded.
  swallow deliver in queue: An entry stays in the outbox until its push has succeeded.
  expire tx.chats.insert after a day in createChat: A missing counter counts as 0, and the first message replaces the row and its TTL.
append-to-log:
  drop option consistency from db.messages.query in lastSeq: A stale number is taken already, so the insert fails and the loop tries again.
  do not await db.messages.update in push: A message that is not marked is pushed again.
  swallow db.messages.update in push: A message that is not marked is pushed again.
  swallow lastSeq in send: The insert tries number 1, which is either right or taken.
  swallow db.messages.insert in send: The loop finds the message if it was stored, and otherwise tries again.
  do not await push in send: The recovery job pushes whatever is not marked.
  swallow db.messages.query in send: The unique index rejects the next insert too, and the loop looks again.
  drop guard on isFirst in markRead: After the insert, the update’s condition does not hold.
  swallow context.db.messages.query in queue: The job runs again two seconds later.
  limit context.db.messages.query to 20 in queue: Pushed messages are marked, so the next run of the job gets the next 20.
  do not await Promise.allSettled of push in queue: A message is marked only after its push has succeeded.
  swallow push in queue: A message is marked only after its push has succeeded.
latest-push:
  do not await db.outbox.delete in deliver: If the entry stays, its message is pushed again.
  swallow db.outbox.delete in deliver: If the entry stays, its message is pushed again.
  move tx.messages.query out of its transaction in send: The unique index rejects the commit of a duplicate, and the phone’s retry finds the original.
  swallow context.db.outbox.query in queue: The job runs again half a second later.
  do not await Promise.allSettled of deliver in queue: An entry stays in the outbox until its push has succeeded.
  swallow deliver in queue: An entry stays in the outbox until its push has succeeded.
  skip db.outbox.delete in deliver: The latest message of each chat is then pushed again and again, which devices ignore.
  limit context.db.outbox.query to 1000 in queue: Pushed entries are deleted, so the next run of the job gets the rest.
  expire tx.chats.insert after a day in createChat: A missing counter counts as 0, and the first message replaces the row and its TTL.
