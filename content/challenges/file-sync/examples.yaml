missingChunks: { folder: work, hashes: [a1b2] }
upload: { PUT: '{{missingChunks.0.uploadUrl}}' }
commit: { folder: work, commitId: commit-1, file: notes, baseVersion: 0, hashes: [a1b2] }
changes: { folder: work, after: 0 }
locate: { folder: work, hash: a1b2 }
download: { GET: '{{locate}}' }
collect: { folder: work }
