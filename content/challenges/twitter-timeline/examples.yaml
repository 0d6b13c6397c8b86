follow: { user: ada, authors: [bob] }
post: { id: 1, author: bob, text: Hello }
timeline: { user: ada }
