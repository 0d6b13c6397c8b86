createChat: { chat: 1, members: [1, 2] }
send: { chat: 1, sender: 1, clientId: message-1, text: Hello }
history: { chat: 1, after: 0 }
unread: { chat: 1, user: 2 }
markRead: { chat: 1, user: 2, upTo: '{{send}}' }
