# yaml-language-server: $schema=../rules.schema.json
features:
  - odd names and texts
  - a clock that is set back
  - a loss of power
  - retention
  - compaction
rules:
  - rule: 'Records have the offsets 0, 1, 2 … and are read in the order in which they came'
    test: 'tells each record its place, and reads them in order'
    with:
      odd names and texts: 'takes any text as a value: empty, of several lines, with quotes, signs and zeros in it'
      a clock that is set back: 'notes when each record came, and keeps the order of arrival if the clock is set back'
      a loss of power: 'gives back key, value, time and offset as they were, and counts on'
      retention: 'counts on when the last record is gone, also after a loss of power'
      compaction: 'keeps the last record of each key, at its offset'

  - rule: 'read gives no more than max records, and next is where to read on'
    test: 'reads from an offset on, at most so many, and says where to read on'
    with:
      odd names and texts: { never: 'it is about numbers, not texts' }
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'tells a reader who goes on all that it would have learnt from the whole log, whenever it is compacted'
      retention: 'tells who reads a retired offset where the partition begins now'
      compaction: 'passes over offsets that were compacted: whoever reads there gets what comes next'

  - rule: 'Offsets that were never given are refused'
    test: 'refuses offsets and partitions that there are not with a RangeError'
    with:
      odd names and texts: { never: 'it is about numbers, not texts' }
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'gives back key, value, time and offset as they were, and counts on'
      retention: 'counts on when the last record is gone, also after a loss of power'
      compaction: 'passes over offsets that were compacted: whoever reads there gets what comes next'

  - rule: 'A key keeps its partition, which depends on nothing else but their number'
    test: 'decides by the key and the number of partitions alone, not by what came before'
    with:
      odd names and texts: 'gives every key one of the partitions, and counts the offsets of each by itself'
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'lays a key where it lay before, also with many partitions'
      retention: 'lays keys where they lay, and records without a key in turn, whatever was removed meanwhile'
      compaction: 'lays keys where they lay, and records without a key in turn, whatever was removed meanwhile'

  - rule: 'Records without a key go to the partitions in turn'
    test: 'lays records without a key into the partitions in turn'
    with:
      odd names and texts: 'takes the empty text for a key like any other'
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: { never: 'the brief lets the turn be forgotten' }
      retention: 'lays keys where they lay, and records without a key in turn, whatever was removed meanwhile'
      compaction: 'lays keys where they lay, and records without a key in turn, whatever was removed meanwhile'

  - rule: 'Each partition has one owner, shares are even, and no more move than must'
    test: 'moves no more partitions than it must'
    with:
      odd names and texts: "takes '__proto__', 'constructor' and the empty text for names like any other"
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'has the same members, shares and generations, and lets no older generation commit'
      retention: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'
      compaction: 'leaves groups, their members and their offsets as they are, also after a loss of power'

  - rule: 'A group goes on at the offset that it committed last'
    test: 'goes on at the beginning first, and then at the offset that was committed'
    with:
      odd names and texts: "takes '__proto__', 'constructor' and the empty text for names like any other"
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'goes on where a group had committed, and commits are confirmed too'
      retention: 'leaves to a group what it committed, and its generation, and lets one that has not begun go on where the partition begins'
      compaction: 'keeps groups without members, and names of any kind, through compact and a loss of power'

  - rule: 'Only the present generation can commit'
    test: 'lets no older generation commit, nor one that is still to come'
    with:
      odd names and texts: "takes '__proto__', 'constructor' and the empty text for names like any other"
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'has the same members, shares and generations, and lets no older generation commit'
      retention: 'leaves to a group what it committed, and its generation, and lets one that has not begun go on where the partition begins'
      compaction: 'leaves groups, their members and their offsets as they are, also after a loss of power'

  - rule: Calls that are refused or repeated change nothing
    test: is the same after a call that changes nothing, also in what it does later
    with:
      odd names and texts: { never: 'it is about calls, not texts' }
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: has done each call wholly or not at all, at whatever moment the power fails, and can then be asked again
      retention: removes nothing, and changes nothing, if all is young enough
      compaction: knows a repetition of a record that was compacted, also after a loss of power

  - rule: 'What a call has done is there after a loss of power, and a call is never half done'
    test: 'has done each call wholly or not at all, at whatever moment the power fails, and can then be asked again'
    with:
      odd names and texts: 'gives back key, value, time and offset as they were, and counts on'
      a clock that is set back: 'gives back key, value, time and offset as they were, and counts on'
      a loss of power: 'finds what is appended after a loss of power again after the next one'
      retention: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'
      compaction: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'

  - rule: 'The last number of a producer is a repetition and gets the first answer'
    test: 'gives the first answer again when a producer repeats its last record, and appends nothing'
    with:
      odd names and texts: 'counts each producer by itself, and those without a name not at all'
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'does so after a loss of power, too, and for a record that lies in another partition than the next'
      retention: 'knows a repetition of a record that was removed'
      compaction: 'knows a repetition of a record that was compacted, also after a loss of power'

  - rule: 'retain removes what is older from the beginning, and who reads there is told'
    test: 'removes what is older, and not what is just as old'
    with:
      odd names and texts: { never: 'it looks at times only' }
      a clock that is set back: 'removes from the beginning only: what comes after a record that stays, stays'
      a loss of power: 'never brings back what was removed, if it is asked for less the next time'
      retention: 'never brings back what was removed, if it is asked for less the next time'
      compaction: 'begins after the last record that was retired, also where compaction has left holes'

  - rule: 'compact keeps the last record of each key'
    test: 'keeps the last record of each key, at its offset'
    with:
      odd names and texts: 'keeps all records without a key, and takes the empty text for a key'
      a clock that is set back: 'keeps the record that came last, though the clock was set back before it'
      a loss of power: 'leaves each partition as it was or as it shall be, at whatever moment the power fails in retain or compact'
      retention: 'begins where it began when it is compacted after records were retired'
      compaction: 'tells a reader who goes on all that it would have learnt from the whole log, whenever it is compacted'

  - rule: 'A tombstone stays for tombstoneMs, and what it covers never comes back'
    test: 'keeps a tombstone for tombstoneMs, so that all readers can learn that the key is gone, and then removes it'
    with:
      odd names and texts: 'removes tombstones at once with a tombstoneMs of 0, and nothing that only looks like one'
      a clock that is set back: 'keeps the record that came last, though the clock was set back before it'
      a loss of power: 'never brings back what was deleted, however long ago'
      retention: { never: 'retention begins with the oldest: what a tombstone covers goes before it' }
      compaction: 'removes a tombstone like any other record once its key has a value again'

  - rule: 'What a log returns or acknowledges after an I/O error is durable'
    test: 'makes a call durable when it is retried after an I/O error'
    with:
      odd names and texts: { never: 'it is about files, not texts' }
      a clock that is set back: { never: 'no time is looked at' }
      a loss of power: 'loses nothing when a file operation fails while the log is being opened'
      retention: 'loses nothing when retain or compact is retried after an I/O error'
      compaction: 'loses nothing when retain or compact is retried after an I/O error'
