import { expect, it } from 'vitest';
import { markDict } from '../dicts.ts';
import { readVocabulary } from './vocabulary.ts';

const source = `@dataclass
class Entry:
    log_index: int
    note: str = ''
@dataclass
class Timed(Entry):
    at: int
@dataclass
class Vote:
    type: ClassVar[str] = 'vote'
    term: int
`;
const { recordOf, nameOf } = readVocabulary({ 'log.py': source });

it.each([
  [{ logIndex: 1 }, 'Entry'],
  [{ logIndex: 1, at: 2 }, 'Timed'],
  [{ type: 'vote', to: 'n2' }, 'Vote'],
  [{ note: 'a' }, undefined],
  [markDict({ logIndex: 2 }), undefined],
])('finds that the dataclass of %j is %s', (value, name) => {
  expect(recordOf(value)?.name).toBe(name);
});

it('respells members, but not classes', () => {
  expect(['logIndex', 'LogEntry'].map(nameOf)).toEqual(['log_index', 'LogEntry']);
});
