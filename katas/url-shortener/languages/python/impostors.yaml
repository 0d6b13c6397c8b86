unicode-word-characters:
  stage: refuse
  kind: core
  test: rejects 'bücher' as an alias with 422 invalid-alias
  belief: '`\w` matches only ASCII letters, digits and the underscore.'
  edits:
    validation.py:
      - find: '[A-Za-z0-9_-]'
        put: '[\w-]'

reads-the-whole-body:
  stage: refuse
  kind: edge
  test: stops reading an endless body, and responds with 413
  belief: The size of a body can be checked after it has been read.
  edits:
    validation.py:
      - find: 'async for chunk in request.stream():'
        put: 'for chunk in [await request.body()]:'

float-seconds:
  stage: http
  kind: core
  test: limits the max-age of a 301 to the link’s remaining lifetime
  belief: Dividing two integers gives an integer.
  edits:
    app.py:
      - find: // 1000
        put: / 1000
