two-queues:
  title: Two queues, and a row for each outcome
  about: The service only publishes to the urgent or the bulk queue. A worker checks the consent, sends, and records the outcome. Four bulk workers cannot use up the quota.
  parts:
    shop: { calls: [{ to: api }] }
    api: { calls: [{ to: db }, { to: queue }, { to: queue-2 }] }
    queue:
      { title: Login codes, workers: 3, tries: 20, calls: [{ to: db }, { to: provider, timeoutMs: 300 }] }
    queue-2:
      { title: Marketing, workers: 4, tries: 20, calls: [{ to: db }, { to: provider, timeoutMs: 300 }] }
    db:
      cores: 2
      tables:
        outcomes:
          columns: { user: number, key: string, status: string }
          partitionKey: [user]
          sortKey: [key]
        optOuts: { columns: { user: number, topic: string }, partitionKey: [user], sortKey: [topic] }

outbox-and-relay:
  title: Deliveries as an outbox, with a relay and leases
  about: The lesson’s schema, with one destination for each user. A relay publishes the deliveries that are due to the urgent or the bulk queue, and a worker claims each with a lease.
  parts:
    shop: { calls: [{ to: api }] }
    api: { calls: [{ to: db }] }
    queue:
      { title: Login codes, workers: 5, tries: 20, calls: [{ to: db }, { to: provider, timeoutMs: 300 }] }
    queue-2:
      { title: Marketing, workers: 4, tries: 20, calls: [{ to: db }, { to: provider, timeoutMs: 300 }] }
    queue-3: { title: Relay, everyMs: 500, calls: [{ to: db }, { to: queue }, { to: queue-2 }] }
    db:
      cores: 4
      tables:
        notifications:
          columns: { user: number, key: string, topic: string, text: string }
          partitionKey: [user]
          sortKey: [key]
        deliveries:
          columns:
            { user: number, key: string, isUrgent: boolean, status: string, attempts: number, dueAt: number }
          partitionKey: [user]
          sortKey: [key]
          indexes: [{ columns: [dueAt] }]
        preferences: { columns: { user: number, optOuts: json }, partitionKey: [user] }

codes-from-the-service:
  title: One queue, and codes straight from the service
  about: Every notification is published to one queue, whose only worker sends four at a time. The service also sends each login code itself, so its message only matters if that attempt fails.
  from: two-queues
  tight: true
  parts:
    api: { calls: [{ to: db }, { to: queue }, { to: provider, timeoutMs: 300 }] }
    queue: { title: null, workers: 1, batch: 4 }
    queue-2: null
  handlers:
    - replace: for (const notification of notifications) await deliver(notification, context);
      with: await Promise.all(notifications.map((notification) => deliver(notification, context)));
    - replace: |-
        const queue = notification.topic === 'login' ? context.queue : context.queue2;
            await queue.publish(notification);
      with: |-
        const isUrgent = notification.topic === 'login';
            // The delay lets the service finish first, so that the worker finds the outcome and saves the quota.
            await context.queue.publish(notification, { delayMs: isUrgent ? 300 : 0 });
            if (isUrgent) await deliver(notification, context).catch(() => undefined);
    - replace: |-
        // The urgent and the bulk queue run the same code, on separate workers.
          queue: work,
          queue2: work,
      with: 'queue: work,'
