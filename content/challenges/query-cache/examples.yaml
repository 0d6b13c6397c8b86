search: { query: Cheap bikes, page: 1 }
remove: { url: 'https://example.com/cheap/1' }
