import { describe, expect, it } from 'vitest';
import { createNotation } from './notation.ts';

const files = {
  'cache.py': 'class Cache:\n    def __init__(self, *, ttl_ms, now): ...\n    def get_or_load(self): ...\n',
  'records.py': `@dataclass(frozen=True)
class Draft:
    author: str
    text: str = ""


@dataclass(frozen=True)
class Message(Draft):
    seq: int


@dataclass
class Job(Generic[V, R]):
    map: Callable[[str], V]
    reduce: Callable[[V], R]
`,
};
const { code, prose } = createNotation(files, {
  replaces: ['cache.ts'],
  types: 'records.py',
  names: { size: '__len__', has: '__contains__', from: 'author' },
  phrases: { 'load rejects': 'load fails', 'an array of slots': 'an array of slots' },
});

describe('code', () => {
  it.each([
    ['const cache = new Cache({ ttlMs: 5, now });', 'cache = Cache(ttl_ms=5, now=now)'],
    ['new Cache({ now: () => 0 })', 'Cache(now=lambda: 0)'],
    ["cache.has('a'); // true", "'a' in cache  # True"],
    ['cache.size === 0', 'len(cache) == 0'],
    ["cache.getOrLoad('isNew', undefined)", "cache.get_or_load('isNew', None)"],
    ["{ from: 'ann' }", "Draft(author='ann')"],
    ["{ from: 'ann', seq: 1 }", "Message(author='ann', seq=1)"],
    ['{ a: null, b: [false] }', "{'a': None, 'b': [False]}"],
    ["Map(1) { 'a' => NaN }", "{'a': nan}"],
    ['Cache({ a: 1 }, { ttlMs: 2 })', "Cache({'a': 1}, ttl_ms=2)"],
    ["{ from: 'ann', text: 'hi', seq: 1 }", "Message(author='ann', text='hi', seq=1)"],
    ['{ map, reduce }', 'Job(map=map, reduce=reduce)'],
    ["new Map([['a', new Set([1])]])", "{'a': {1}}"],
    ['Set(0) {}', 'set()'],
    ['Infinity', 'math.inf'],
    ['Math.max(1, Math.ceil(this.#ttlMs))', 'max(1, math.ceil(self._ttl_ms))'],
    ['#nodesFrom', '_nodes_from'],
    ['report?.(found?.id)', 'report(found.id)'],
    ['lru-cache.ts', 'lru_cache.py'],
  ])('writes %s as %s', (javascript, python) => expect(code(javascript)).toBe(python));
});

describe('prose', () => {
  it.each([
    ['expected true, received undefined', 'expected True, received None'],
    ['getOrLoad throws a RangeError', 'get_or_load raises a ValueError'],
    ['stores undefined, null, 0, false or NaN', 'stores None, 0, False or nan'],
    ["cache.getOrLoad('a', () => …) → a promise", "cache.get_or_load('a', lambda: …) → an awaitable"],
    ["// last: { from: 'ann' }", "# last: Draft(author='ann')"],
    ['load rejects with an array', 'load fails with a list'],
  ])('writes %s as %s', (javascript, python) => expect(prose(javascript)).toBe(python));

  it.each([
    'false positives: the number of false negatives',
    'it has the true size, as JavaScript and iOS do',
    'resolves a collision, and a reload rejects nothing',
    'an array of slots',
    "stores 'it throws an array', 'ttlMs' and 'new Map()'",
    'a bracket (that is never closed',
  ])('leaves alone: %s', (text) => expect(prose(text)).toBe(text));
});
