befriend: { user: 1, other: 2 }
friends: { user: 2 }
unfriend: { user: 1, other: 2 }
