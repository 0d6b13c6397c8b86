record: { line: '{"id":"s1","product":"lamp","units":2}' }
unitsSold: { product: lamp }
