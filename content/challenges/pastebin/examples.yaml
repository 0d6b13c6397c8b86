create: { text: Hello, ttlMs: 60000 }
view: { id: '{{create}}' }
