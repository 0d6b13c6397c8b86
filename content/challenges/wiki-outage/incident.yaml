scenario: outage
component: cache
cause: silent-node
causes:
  silent-node:
    text: One machine has stopped responding, and the calls to it tie up all the threads.
    evidence: At 10 s, the cache goes from three running instances to two. The wiki servers run out of threads while their CPU utilisation falls, and the traces show requests waiting for a response from the cache.
  more-traffic:
    text: Traffic has risen sharply, and the machines have too few cores to serve it.
    evidence: The dashed load line stays at about 600 requests per second.
    remedy: more-servers
  evictions:
    text: Popular entries have been evicted, and fetching them again uses up all the capacity.
    evidence: That would keep the database saturated, but it is idle between short bursts of reads.
    remedy: larger-cache
  costly-reads:
    text: Each read has become more expensive, and the requests queue for a free core.
    evidence: The cache uses less CPU than before, and the traces show almost no waiting for a core.
    remedy: more-database-cores
  hot-key:
    text: One article has become very popular, and its reads saturate a single machine.
    evidence: Even the busiest cache node has most of its CPU to spare.
    remedy: coalescing
postmortem:
  title: 'Wikimedia: Incidents/20130508-memcached (2013)'
  url: https://wikitech.wikimedia.org/wiki/Incidents/20130508-memcached
