no-tombstones:
  stage: versions
  kind: core
  test: does not resurrect a value from a replica that missed the delete
  belief: A deleted key needs no space on disk.
  edits:
    local_store.py:
      - find: set(PREFIX + key, merged)
        put: set(PREFIX + key, merged if merged.siblings else Copy())

confirmed-by-key:
  stage: handoff
  kind: core
  test: keeps a newer hint when an older one is acknowledged
  belief: An ack for a key covers every hint for that key.
  edits:
    hints.py:
      - find: self._hints.get((hint.replica, hint.key)) == hint
        put: (hint.replica, hint.key) in self._hints

tree-without-versions:
  stage: trees
  kind: core
  test: finds a key whose version differs
  belief: The hashes only have to find missing keys.
  edits:
    tree.py:
      - find: hash32(f"{len(key)}:{key}{version}")
        put: hash32(key)
