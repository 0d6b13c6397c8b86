pay: { seller: ada, payment: payment-1, cents: 5000 }
webhook: { id: event-1, type: succeeded, seller: ada, payment: payment-1, cents: 5000 }
refund: { seller: ada, payment: payment-1, refund: refund-1, cents: 1000 }
statement: { seller: ada, payment: payment-1 }
balances: { seller: ada }
