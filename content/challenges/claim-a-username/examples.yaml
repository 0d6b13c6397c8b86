claim: { name: ada, user: user-1 }
ownerOf: { name: ada }
