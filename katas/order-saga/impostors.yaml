# yaml-language-server: $schema=../impostors.schema.json
a-majority-commits:
  stage: commit
  test: 'commits when all services have voted yes, and no sooner'
  belief: 'Agreement takes a majority, as in Raft.'
  edits:
    order.ts:
      - find: 'awaited.length === 0'
        put: 'awaited.length < services.length / 2'

a-no-is-forgotten:
  stage: service
  test: 'stays with a no when a unit has become free'
  belief: 'A no changes nothing, so there is nothing to remember.'
  edits:
    service.ts:
      - find: 'if (!this.#shares.has(id)) this.#record('
        put: "if (!this.#shares.has(id) && this.#units().free === 0) return false;\nif (!this.#shares.has(id)) this.#record("

a-vote-is-an-ack:
  stage: shop
  test: 'stands by its decision when votes come late'
  belief: 'A service that answers has heard the last message.'
  edits:
    order.ts:
      - find: 'answer.type === ANSWERS[message.type] &&'
        put: "(answer.type === ANSWERS[message.type] || (answer.type === 'vote' && answer.yes)) &&"
      - find: "if (answer.type === 'vote' &&"
        put: "if (message.type === 'prepare' && answer.type === 'vote' &&"

aborts-only-those-who-voted:
  stage: commit
  test: 'aborts at the first no, and tells all services'
  belief: 'Who has not voted holds nothing.'
  edits:
    order.ts:
      - find: 'decided(id, answer.yes, services)'
        put: 'decided(id, answer.yes, services.filter((service) => !awaited.includes(service)))'

aborts-what-is-being-prepared:
  stage: shop
  test: 'ignores an ask while it is collecting the votes'
  belief: 'No decision on disk means no.'
  edits:
    shop.ts:
      - find: 'if (!order) this.#moveOn'
        put: 'if (!order || !mustSurvive(order)) this.#moveOn'

client-before-disk:
  stage: shop
  test: 'keeps its word, after whichever write or message the shop crashes'
  belief: 'Only services act on a decision.'
  edits:
    shop.ts:
      - find: 'if (mustSurvive(order)) this.#save();'
        put: "this.#answerClients(order);\nif (mustSurvive(order)) this.#save();"

decision-deleted-after-first-ack:
  stage: shop
  test: 'answers an ask with the decision, also after all acks and a crash'
  belief: 'A decision that has arrived need not stay on disk.'
  edits:
    shop.ts:
      - find: 'else this.#moveOn(next);'
        put: "else this.#moveOn(next);\nif (message.type === 'ack') {\n  this.#env.storage.set('orders', [...this.#orders].filter(([id]) => id !== message.id));\n  this.#env.storage.sync();\n}"

decision-not-synced:
  stage: shop
  test: 'goes on repeating its decisions after a restart'
  belief: 'What is written is on disk.'
  edits:
    shop.ts:
      - find: "this.#env.storage.set('orders', kept);\nthis.#env.storage.sync();"
        put: "this.#env.storage.set('orders', kept);"

each-prepare-puts-off-the-ask:
  stage: service
  test: 'goes on asking while the same prepare or a look keeps coming'
  belief: 'To set a timer again does no harm.'
  edits:
    service.ts:
      - find: 'if (!this.#shares.has(id)) this.#record('
        put: "this.#askLater(id);\nif (!this.#shares.has(id)) this.#record("

each-vote-restarts-the-time:
  stage: shop
  test: 'aborts when a vote is missing for 500 ms, whatever else comes meanwhile'
  belief: 'The time limit is for silence.'
  edits:
    shop.ts:
      - find: 'const next = answered('
        put: "this.#deadlines.set(message.id, this.#env.now() + TIME_LIMIT_MS);\nconst next = answered("

early-abort-forgotten:
  stage: service
  test: 'holds nothing for a prepare that comes after the decision'
  belief: 'There is nothing to abort in an order that never came.'
  edits:
    service.ts:
      - find: "this.#record(id, message.commit ? 'taken' : 'none');"
        put: "if (this.#shares.has(id)) this.#record(id, message.commit ? 'taken' : 'none');"

early-undo-in-memory:
  stage: everything
  test: 'has every result and undo on disk before it answers'
  belief: 'What changes no number need not be on disk.'
  edits:
    service.ts:
      - find: "this.#record(id, 'none');"
        put: "if (this.#shares.has(id)) this.#record(id, 'none');\n    else this.#shares.set(id, 'none');"

every-buy-is-new:
  stage: commit
  test: 'gives the same answer to all who ask for one order, early or late'
  belief: 'The services know the id, so asking them again does no harm.'
  edits:
    shop.ts:
      - find: 'if (known) this'
        put: 'if (known && known.awaited.length > 0) this'

first-step-not-stored:
  stage: everything
  test: 'finishes or undoes a saga, after whichever write or message a node crashes'
  belief: 'Before the first result, a saga has done nothing.'
  edits:
    shop.ts:
      - find: 'if (mustSurvive(order)) this.#save();'
        put: "const isFirst = order.message.type === 'step' && order.awaited[0] === this.#env.peers[0];\nif (mustSurvive(order) && !isFirst) this.#save();"

gives-up-waiting:
  stage: service
  test: 'holds and asks for as long as the shop is silent'
  belief: 'After half a second without a word, the shop must have aborted.'
  edits:
    service.ts:
      - find: 'readonly #options: ServiceOptions;'
        put: "readonly #options: ServiceOptions;\nreadonly #asked = new Map<string, number>();"
      - find: 'this.#env.send(this.#options'
        put: "this.#asked.set(id, (this.#asked.get(id) ?? 0) + 1);\nif (this.#asked.get(id) === 6) return this.#record(id, 'none');\nthis.#env.send(this.#options"

late-result-goes-on:
  stage: saga
  test: 'keeps going back when a result comes late'
  belief: 'The step has worked after all, so the sale can be saved.'
  edits:
    order.ts:
      - find: 'answer.type === ANSWERS[message.type] &&'
        put: "(answer.type === ANSWERS[message.type] || answer.type === 'result') &&"

late-step-after-its-undo:
  stage: saga
  test: 'takes nothing for a step that comes after its undo'
  belief: 'An undo of an unknown order has nothing to do.'
  edits:
    service.ts:
      - find: "this.#record(id, 'none');"
        put: "if (this.#shares.has(id)) this.#record(id, 'none');"

one-time-for-the-saga:
  stage: saga
  test: 'repeats each step, and gives each its own 500 ms'
  belief: 'An order has 500 ms.'
  edits:
    shop.ts:
      - find: 'this.#deadlines.set('
        put: 'if (!this.#deadlines.has(order.message.id)) this.#deadlines.set('

presumed-abort-not-stored:
  stage: shop
  test: 'aborts an order that it does not know, and remembers that'
  belief: 'What is presumed need not be remembered.'
  edits:
    shop.ts:
      - find: 'this.#moveOn(decided(id, false, this.#env.peers))'
        put: 'this.#env.send(from, decided(id, false, []).message)'

recovery-rewrites-its-log:
  stage: everything
  test: 'survives a second crash of the shop, at any point after the first'
  belief: 'Nothing crashes while it recovers.'
  edits:
    shop.ts:
      - find: 'for (const order of this.#orders.values()) this.#announce(order);'
        put: "this.#env.storage.set('orders', []);\nfor (const order of this.#orders.values()) this.#announce(order);\nthis.#save();"

refuses-before-it-has-undone:
  stage: saga
  test: 'undoes the steps before a refused one in reverse order, and then refuses'
  belief: 'The outcome is certain, so the client may hear it.'
  edits:
    order.ts:
      - find: 'if (awaited.length > 0) return undefined;'
        put: "if (awaited.length > 0 && message.type !== 'undo') return undefined;"

restart-frees-what-is-held:
  stage: service
  test: 'still holds after a crash, and asks again'
  belief: 'A database rolls back what is open when it restarts.'
  edits:
    service.ts:
      - find: 'for (const id of this.#shares.keys()) this.#askLater(id);'
        put: "for (const [id, share] of this.#shares) if (share === 'held') this.#record(id, 'none');"

restart-turns-back:
  stage: everything
  test: 'gives a step its time anew after a restart, and then turns back'
  belief: 'What a crash has interrupted is aborted, as in two-phase commit.'
  edits:
    shop.ts:
      - find: 'values()) this.#announce(order);'
        put: "values())\n  if (order.awaited.length > 0) this.#moveOn(timedOut(order, this.#env.peers) ?? order);"

silence-is-a-no:
  stage: saga
  test: 'also undoes a step whose result never came'
  belief: 'A step that timed out has failed.'
  edits:
    order.ts:
      - find: 'message.id, awaited[0])'
        put: "message.id, services[services.indexOf(awaited[0] ?? '') - 1])"

silent-after-restart:
  stage: shop
  test: 'goes on repeating its decisions after a restart'
  belief: 'Who needs the decision will ask.'
  edits:
    shop.ts:
      - find: 'for (const order of this.#orders.values()) this.#announce(order);'
        put: ''

taken-at-prepare:
  stage: commit
  test: 'holds a unit when it votes yes, and takes it on commit'
  belief: 'A unit that is promised is as good as sold.'
  edits:
    service.ts:
      - find: "this.#claim(id, 'held')"
        put: "this.#claim(id, 'taken')"

told-then-logged:
  stage: shop
  test: 'keeps its word, after whichever write or message the shop crashes'
  belief: 'The services should not have to wait for the disk.'
  edits:
    shop.ts:
      - find: "if (mustSurvive(order)) this.#save();\nthis.#announce(order);"
        put: "this.#announce(order);\nif (mustSurvive(order)) this.#save();"

undo-in-order-of-the-steps:
  stage: saga
  test: 'undoes the steps before a refused one in reverse order, and then refuses'
  belief: 'The order of undos does not matter.'
  edits:
    order.ts:
      - find: ": saga('undo', id, services[place - 1]);"
        put: ": { message: { type: 'undo', id }, awaited: services.slice(0, place) };"
      - find: "if (message.type === 'undo') return saga('undo', id, services[place - 1]);"
        put: "if (message.type === 'undo') return { message: { ...message }, awaited: order.awaited.slice(1) };"
      - find: "saga('undo', message.id, awaited[0])"
        put: "{ message: { type: 'undo', id: message.id }, awaited: services.slice(0, services.indexOf(awaited[0] ?? '') + 1) }"
    shop.ts:
      - find: 'for (const service of awaited)'
        put: "for (const service of message.type === 'undo' ? awaited.slice(0, 1) : awaited)"

undoes-what-never-happened:
  stage: saga
  test: 'gives back what the step of that order took, once'
  belief: 'To undo is to add one.'
  edits:
    service.ts:
      - find: "this.#record(id, 'none');"
        put: "if (!this.#shares.has(id)) this.#options.free++;\n    this.#record(id, 'none');"

votes-then-syncs:
  stage: service
  test: 'has every vote and ack on disk before it is sent'
  belief: 'It is enough to sync before the method returns.'
  edits:
    service.ts:
      - find: "this.#env.storage.sync();\nthis.#askLater(id);"
        put: 'this.#askLater(id);'
      - find: 'this.#handle(message));'
        put: "this.#handle(message));\nthis.#env.storage.sync();"

service-names-ignore-case:
  stage: shop
  test: needs the vote and the ack of every service, however similar their names are
  belief: Host names do not depend on case.
  edits:
    order.ts:
      - find: order.awaited.filter((service) => service !== from)
        put: order.awaited.filter((service) => service.toLowerCase() !== from.toLowerCase())

saga-normalises-names:
  stage: everything
  test: runs and undoes a saga in the order of its services, whatever they are called, across restarts
  belief: Names that look the same are one service.
  edits:
    order.ts:
      - find: services.indexOf(from)
        put: services.findIndex((service) => service.normalize() === from.normalize())

services-joined-on-disk:
  stage: shop
  test: needs the vote and the ack of every service, however similar their names are
  belief: A list of names can be stored with commas between them.
  edits:
    shop.ts:
      - find: this.#env.storage.set('orders', kept);
        put: "this.#env.storage.set('orders', kept.map(([id, order]) => [id, { ...order, awaited: order.awaited.join(',').split(',').filter(Boolean) }]));"

steps-in-object-order:
  stage: everything
  test: runs and undoes a saga in the order of its services, whatever they are called, across restarts
  belief: The keys of an object keep the order in which they were added.
  edits:
    shop.ts:
      - find: opened(request, this.#env.peers)
        put: opened(request, this.#services)
      - find: answered(order, from, message, this.#env.peers)
        put: answered(order, from, message, this.#services)
      - find: '  start(): void {'
        put: |2-
            get #services(): string[] {
            return Object.keys(Object.fromEntries(this.#env.peers.map((peer) => [peer, true])));
          }

          start(): void {

clients-by-prefix:
  stage: shop
  test: keeps orders apart when one ID is a prefix of another
  belief: A waiting client is found by the start of its key.
  edits:
    shop.ts:
      - find: id !== order.message.id
        put: '!id.startsWith(order.message.id)'

knows-orders-by-substring:
  stage: everything
  test: still rejects aborted and undone orders after it has restarted, stored new ones and restarted again
  belief: An order is known if its ID occurs in the joined list of IDs.
  edits:
    service.ts:
      - find: if (!this.#shares.has(id))
        put: if (![...this.#shares.keys()].join().includes(id))

gives-up-after-1000-repeats:
  stage: everything
  test: finishes its decisions and undos after a day of downtime, however many attempts they take
  belief: A service that has ignored 1,000 messages will never answer.
  edits:
    shop.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #repeats = new Map<string, number>();
      - find: else this.#repeat(order);
        put: else if (this.#repeats.set(id, (this.#repeats.get(id) ?? 0) + 1).get(id) !== 1_000) this.#repeat(order);

stops-asking-after-1000:
  stage: service
  test: holds and asks for as long as the shop is silent
  belief: A shop that has ignored 1,000 asks will never answer.
  edits:
    service.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #asks = new Map<string, number>();
      - find: "this.#env.send(this.#options.shop, { type: 'ask', id });"
        put: |-
          if (this.#asks.set(id, (this.#asks.get(id) ?? 0) + 1).get(id) === 1_000) return;
          this.#env.send(this.#options.shop, { type: 'ask', id });

drops-old-work-at-restart:
  stage: everything
  test: finishes its decisions and undos after a day of downtime, however many attempts they take
  belief: After an hour of downtime, unfinished orders are obsolete.
  edits:
    shop.ts:
      - find: for (const order of this.#orders.values()) this.#announce(order);
        put: |-
          if (this.#env.now() - (this.#env.storage.get<number>('saved at') ?? 0) > 3_600_000) return;
          for (const order of this.#orders.values()) this.#announce(order);
      - find: this.#env.storage.set('orders', kept);
        put: |-
          this.#env.storage.set('saved at', this.#env.now());
          this.#env.storage.set('orders', kept);

second-restart-loses-finished-orders:
  stage: everything
  test: still knows finished orders after it has restarted, stored new ones and restarted again
  belief: Orders that were finished before the restart are on disk already.
  edits:
    shop.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #finished: ReadonlySet<string>;
      - find: this.#orders = new Map(env.storage.get<[string, Order][]>('orders'));
        put: |-
          this.#orders = new Map(env.storage.get<[string, Order][]>('orders'));
          this.#finished = new Set([...this.#orders].filter(([, { awaited }]) => awaited.length === 0).map(([id]) => id));
      - find: filter(([, order]) => mustSurvive(order))
        put: filter(([id, order]) => mustSurvive(order) && !this.#finished.has(id))

second-restart-loses-refusals:
  stage: everything
  test: still rejects aborted and undone orders after it has restarted, stored new ones and restarted again
  belief: Refusals from before the restart are on disk already.
  edits:
    service.ts:
      - find: 'readonly #env: Env;'
        put: |-
          readonly #env: Env;
          readonly #refused: ReadonlySet<string>;
      - find: this.#options = options;
        put: |-
          this.#options = options;
          this.#refused = new Set(env.storage.get<[string, Share][]>('shares')?.filter(([, share]) => share === 'none').map(([id]) => id));
      - find: set('shares', [...this.#shares])
        put: set('shares', [...this.#shares].filter(([order]) => !this.#refused.has(order)))

service-removes-then-adds:
  stage: service
  test: has every vote and ack on disk before it is sent
  belief: To change a record, remove it and add the new one.
  edits:
    service.ts:
      - find: this.#shares.set(id, share);
        put: |-
          this.#shares.delete(id);
          this.#env.storage.set('shares', [...this.#shares]);
          this.#shares.set(id, share);
