import { expect, it } from 'vitest';
import { courseStorage } from './course-storage.ts';
import { allUnsavedCode, codeJournal } from './journal.ts';
import { memoryStorage } from './memory-storage.ts';

const code = (text: string) => ({ files: { 'a.ts': text }, base: 1, kataVersion: 1 });

function claimedByAnotherTab() {
  const storage = memoryStorage();
  const one = codeJournal('lru', storage, 'one');
  const two = codeJournal('lru', storage, 'two');
  one.write(code('from one'));
  two.readAll().forEach(two.claim);
  return { storage, one, two };
}

it('reads the entries that released versions wrote, and skips corrupt ones', () => {
  const storage = memoryStorage();
  storage.setItem('lockstep:unsaved:lru:a', JSON.stringify(code('mine')));
  storage.setItem('lockstep:unsaved:lru:b', '{');
  storage.setItem('lockstep:unsaved:lru:c', 'null');
  storage.setItem('lockstep:unsaved:lru-2:a', JSON.stringify(code('another kata')));
  expect(codeJournal('lru', storage).readAll()).toEqual([code('mine')]);
  expect(allUnsavedCode(storage).map(({ slug }) => slug)).toEqual(['lru', 'lru-2']);
});

it('removes a claimed entry only after its replacement is written', () => {
  const { storage, two } = claimedByAnotherTab();
  const { setItem } = storage;
  storage.setItem = () => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  expect(two.write(code('from two'))).toBe(false);
  expect(two.readAll()).toEqual([code('from one')]);
  storage.setItem = setItem;
  expect(two.write(code('from two'))).toBe(true);
  expect(two.readAll()).toEqual([code('from two')]);
});

it('keeps a claimed entry that its tab has rewritten since', () => {
  const { one, two } = claimedByAnotherTab();
  one.write(code('newer'));
  two.clear();
  expect(two.readAll()).toEqual([code('newer')]);
});

it('does not mistake blocked storage for an erasure', () => {
  const storage = memoryStorage();
  let isBlocked = false;
  const open = () => {
    if (isBlocked) throw new DOMException('blocked', 'SecurityError');
    return storage;
  };
  const journal = codeJournal('lru', courseStorage(open));
  journal.write(code('mine'));
  isBlocked = true;
  expect([journal.wasRemoved(), journal.readAll(), journal.write(code('more'))]).toEqual([false, [], false]);
});
