checkRequest: { account: acme }
checkLogin: { user: ada }
