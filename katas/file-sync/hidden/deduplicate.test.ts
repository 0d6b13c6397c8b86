import { expect, it } from 'vitest';
import { fc, property, story, type Story } from 'lockstep/kit';
import { hashOf } from './hashes';
import { fixedChunks, upload } from './sync';

/** An empty store. The returned function uploads a file's chunks to it, and reports what that took. */
function openStore(s: Story) {
  const stored = new Map<string, string>();
  const [missing, lookups] = s.spy('store.missing', (hashes: readonly string[]) =>
    hashes.filter((hash) => !stored.has(hash)),
  );
  const [put, puts] = s.spy('store.put', (hash: string, chunk: string) => void stored.set(hash, chunk));
  const [logged] = s.spy('upload', (chunks: string[]) => upload(chunks, { missing, put }));
  return (chunks: string[]) => {
    const hashes = logged([...chunks]);
    return {
      hashes,
      rebuilt: hashes.map((hash) => stored.get(hash)),
      uploaded: puts
        .splice(0)
        .map(([, chunk]) => chunk)
        .sort(),
      lookups: lookups.splice(0).length,
    };
  };
}

it(
  'cuts a file into chunks, with a shorter last one',
  story('If the remainder is dropped or padded, other devices receive a corrupt file.', (s) => {
    const [cut] = s.spy('fixedChunks', fixedChunks);
    expect(cut('aaabbbcc', 3)).toEqual(['aaa', 'bbb', 'cc']);
    expect(cut('ab', 3)).toEqual(['ab']);
  }),
);

it(
  'makes no empty chunk',
  story('An empty chunk costs a request, and gives the same file a different list of hashes.', (s) => {
    const [cut] = s.spy('fixedChunks', fixedChunks);
    expect(cut('aaabbb', 3)).toEqual(['aaa', 'bbb']);
    expect(cut('', 3)).toEqual([]);
  }),
);

it(
  'uploads only the chunk that has changed',
  story('Editing one slide must not upload the whole presentation again.', (s) => {
    const save = openStore(s);
    expect(save(['aaa', 'bbb', 'c']).uploaded, 'chunks uploaded').toEqual(['aaa', 'bbb', 'c']);
    expect(save(['aaa', 'xxx', 'c']).uploaded, 'chunks uploaded').toEqual(['xxx']);
  }),
);

it(
  'uploads a repeated chunk once',
  story('A disk image may contain the same block of zeros a million times.', (s) => {
    expect(openStore(s)(['000', 'abc', '000']).uploaded, 'chunks uploaded').toEqual(['000', 'abc']);
  }),
);

it(
  'returns the hash of every chunk, in order',
  story('Other devices rebuild the file from this list, including its old and repeated chunks.', (s) => {
    const save = openStore(s);
    save(['bbb']);
    const chunks = ['aaa', 'bbb', 'aaa', 'c'];
    const { hashes, rebuilt } = save(chunks);
    expect(rebuilt, 'the chunks that the hashes refer to').toEqual(chunks);
    expect(hashes).toEqual(chunks.map(hashOf));
  }),
);

it(
  'checks all chunks in one request',
  story('At 50 ms per round trip, checking 400 chunks one by one takes 20 seconds.', (s) => {
    const chunks = Array.from({ length: 400 }, (_, index) => `chunk ${index}`);
    expect(openStore(s)(chunks).lookups, 'calls to store.missing').toBeLessThanOrEqual(1);
  }),
);

const files = fc.string({ unit: fc.constantFrom('a', 'A', ' ', '\n'), maxLength: 12 });

it(
  'stores random files intact, and no chunk twice',
  property(
    {
      why: 'Deduplication must save bandwidth without changing any file.',
      seed: 1,
      runs: 80,
      of: fc.tuple(fc.array(files, { maxLength: 4 }), fc.integer({ min: 1, max: 4 })),
    },
    ([versions, size], s) => {
      const [cut] = s.spy('fixedChunks', fixedChunks);
      const save = openStore(s);
      const known = new Set<string>();
      for (const file of versions) {
        const chunks = [...(file.match(new RegExp(`.{1,${size}}`, 'gs')) ?? [])];
        expect(cut(file, size)).toEqual(chunks);
        const { rebuilt, uploaded } = save(chunks);
        expect(rebuilt, 'the chunks that the hashes refer to').toEqual(chunks);
        expect(uploaded, 'chunks uploaded').toEqual(
          [...new Set(chunks)].filter((one) => !known.has(one)).sort(),
        );
        for (const chunk of chunks) known.add(chunk);
      }
    },
  ),
);

it(
  'uploads all of 1,200 new chunks',
  story('If only the first chunks are checked, other devices cannot rebuild a large file.', (s) => {
    const chunks = Array.from({ length: 1_200 }, (_, index) => `slide ${index}`);
    const stored = new Set<string>();
    s.say('upload 1,200 different chunks to an empty store');
    upload(chunks, { missing: (hashes) => [...hashes], put: (_hash, chunk) => void stored.add(chunk) });
    expect(stored.size, 'the number of chunks uploaded').toBe(1_200);
  }),
);
