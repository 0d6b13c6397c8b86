sync: { user: ada, account: current }
totals: { user: ada, month: '2026-01' }
recategorise: { user: ada, account: current, id: current-1, date: '2026-01-14', category: presents }
