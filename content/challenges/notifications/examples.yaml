notify: { user: 1, key: spring-sale, topic: offers, text: Half price today }
status: { user: 1, key: spring-sale }
optOut: { user: 1, topic: offers }
