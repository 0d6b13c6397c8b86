bool-is-a-count:
  stage: apply
  kind: edge
  test: rejects true with a TypeError that mentions component 2
  belief: '`isinstance(value, int)` accepts only integers.'
  edits:
    operation.py:
      - find: type(value) is int
        put: isinstance(value, int)

updates-the-submission:
  stage: sync
  kind: core
  test: a server does not modify a submission
  belief: A submission has the keys of a change, so the server can update the dict and broadcast it.
  edits:
    server.py:
      - find: change = Change(revision=self.revision + 1, client=client, number=number, operation=operation)
        put: |-
          change = submission
          change.update(revision=self.revision + 1, operation=operation)

empty-is-none:
  stage: converge
  kind: core
  test: resend sends an operation that has become a no-op
  belief: '`not operation` is true only if there is no operation.'
  edits:
    client.py:
      - find: |-
          if self._in_flight is None:
              return
        put: |-
          if not self._in_flight:
              return
