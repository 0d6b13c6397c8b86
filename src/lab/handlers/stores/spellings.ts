/** What Redis, SQL, DynamoDB, MongoDB, S3 and SQS call the options, comparisons and methods of the stores. */
const otherNames: Record<string, string> = {
  ttlMs: 'ttl ex px expire expires expiry expiresIn expiresInMs expiresAt expiration ttlSeconds maxAge',
  ifAbsent: 'nx ifNotExists ifMissing onlyIfAbsent',
  ifPresent: 'xx ifExists onlyIfPresent',
  ifEquals: 'if ifEq ifEqual ifValue ifMatch expected cas',
  if: 'where condition conditionExpression when',
  descending: 'desc reverse rev order direction ascending asc scanIndexForward',
  orderBy: 'sort sortBy',
  limit: 'take count top first max stop',
  offset: 'skip start from',
  max: 'limit cap maxLen maxLength maxSize',
  consistency: 'consistent consistentRead strong',
  delayMs: 'delay delaySeconds after afterMs',
  group: 'key groupId messageGroupId partition partitionKey',
  ne: 'neq not',
  lte: 'le',
  gte: 'ge',
  get: 'findOne findUnique getItem getObject read download',
  getMany: 'mget multiGet getAll batchGet',
  query: 'find findMany select scan where list all count getMany getAll batchGet',
  insert: 'create add insertOne putIfAbsent',
  put: 'set upsert save write upload putItem putObject putMany insertMany batchPut',
  set: 'put add setEx setNx expire cas compareAndSet',
  update: 'updateOne updateItem patch',
  delete: 'del remove unlink evict invalidate deleteOne deleteItem deleteObject compareAndDelete',
  increment: 'inc incr incrBy decr decrBy decrement',
  prepend: 'lPush push unshift',
  has: 'exists head headObject',
  downloadUrl: 'url getUrl signedUrl getSignedUrl',
  sortedAdd: 'zAdd',
  sortedIncrement: 'zIncrBy zIncrement',
  sortedRemove: 'zRem zRemove',
  sortedRange: 'zRange zRevRange',
  sortedScore: 'zScore',
  publish: 'send sendMessage push add enqueue emit',
};

const simplify = (name: string): string => name.toLowerCase().replaceAll(/[$_]/g, '');

/** The known name that an unknown one probably stands for. */
export function suggest(unknown: string, known: readonly string[]): string | undefined {
  const spellingsOf = (name: string): string[] => [name, ...(otherNames[name]?.split(' ') ?? [])];
  return known.find((name) => spellingsOf(name).map(simplify).includes(simplify(unknown)));
}
