# yaml-language-server: $schema=../impostors.schema.json
accepts-operations-that-are-too-short:
  stage: apply
  test: refuses to apply [2] to 'abc' with a RangeError that names both lengths, 2 and 3
  belief: What an operation does not mention stays as it is.
  edits:
    operation.ts:
      - find: requireLength(lengthBefore(parts), characters.length);
        put: ''
      - find: return result;
        put: return result + characters.slice(at).join('');

accepts-submissions-that-only-keep:
  stage: sync
  test: 'a server refuses a submission that only keeps, and does not fit with a RangeError that says 6 and 4, and nothing has happened'
  belief: 'What changes nothing fits every text.'
  edits:
    server.ts:
      - find: 'this.#text = apply(this.#text, late);'
        put: "if (late.some((part) => typeof part !== 'number')) this.#text = apply(this.#text, late);"

applies-its-own-operation-again:
  stage: sync
  test: a client does not apply its own operation again when it is acknowledged
  belief: What the server broadcasts is to be applied.
  edits:
    client.ts:
      - find: '#acknowledge(): undefined {'
        put: |-
          #acknowledge(): undefined {
            if (!this.#buffer && this.#inFlight) {
              const length = [...this.#text].length;
              const again = this.#inFlight.map((part) => (typeof part === 'object' ? 0 : part));
              const missing =
                length - again.reduce<number>((sum, part) => sum + (typeof part === 'number' ? part : 0), 0);
              if (missing >= 0) this.#text = apply(this.#text, [...again, missing]);
            }

both-sides-put-their-own-first:
  stage: sync
  test: a server puts what reaches it later in front of what was inserted at the same place before
  belief: 'Whoever transforms names its own operation first: the server what it has, the client what it has.'
  edits:
    server.ts:
      - find: for (const change of this.changesSince(revision)) [late] = transform(late, change.operation);
        put: for (const change of this.changesSince(revision)) [, late] = transform(change.operation, late);

broadcasts-what-came:
  stage: sync
  test: a server transforms a late submission over the change that it missed, and broadcasts what it has become
  belief: The others transform it themselves.
  edits:
    server.ts:
      - find: this.#broadcast(change);
        put: 'this.#broadcast({ ...change, operation: normalize(operation) });'

buffer-restored-when-send-throws:
  stage: converge
  test: a client neither drops nor repeats an edit when send throws in receive and in resend
  belief: What could not be sent goes back into the buffer.
  edits:
    client.ts:
      - find: 'this.#submit(waiting);'
        put: 'try { this.#submit(waiting); } catch (error) { this.#buffer = waiting; throw error; }'

buffered-edit-not-normalized:
  stage: sync
  test: a client sends a single buffered edit in normal form, too
  belief: Whatever is buffered goes through compose, which normalizes it.
  edits:
    client.ts:
      - find: 'compose(this.#buffer, edit) : edit'
        put: 'compose(this.#buffer, edit) : operation'

catch-up-is-cut:
  stage: converge
  test: a server still knows a submission, and gives every change since, after 1,200 other clients have written
  belief: Nobody needs more than 500 changes at once.
  edits:
    server.ts:
      - find: 'for (const change of this.changesSince(revision))'
        put: |-
          this.changesSince(revision);
              for (const change of this.#changes.slice(revision))
      - find: 'return this.#changes.slice(revision)'
        put: 'return this.#changes.slice(revision, revision + 500)'

changes-the-change:
  stage: sync
  test: a client does not change the edits and the changes that it is given
  belief: A change may be brought up to date in its place.
  edits:
    client.ts:
      - find: return this.#follow(change.operation);
        put: |-
          change.operation = this.#follow(change.operation);
          return change.operation;

changes-the-submission:
  stage: sync
  test: a server does not change the submissions that it is given
  belief: A message that has arrived belongs to whoever got it.
  edits:
    server.ts:
      - find: 'receive({ client, number, revision, operation }: Submission): void {'
        put: |-
          receive(submission: Submission): void {
            const { client, number, revision, operation } = submission;
      - find: 'const change = { revision: this.revision + 1, client, number, operation: late };'
        put: 'const change = Object.assign(submission, { revision: this.revision + 1, operation: late });'

checks-no-components:
  stage: apply
  test: refuses a negative count as a component with a TypeError that says component 0
  belief: TypeScript has checked the operation already.
  edits:
    operation.ts:
      - find: 'if (!isComponent(part)) throw new TypeError(`component ${place} is not valid: ${JSON.stringify(part)}`);'
        put: |-
          void place;
          void isComponent;

checks-surrogates-after-merging:
  stage: apply
  test: refuses an emoji in two halves, one insert each, as a component with a TypeError that says component 0
  belief: What counts is what is inserted in the end.
  edits:
    operation.ts:
      - find: if (typeof part === 'string') return !/\p{Surrogate}/u.test(part);
        put: if (typeof part === 'string') return true;
      - find: return result.finish();
        put: |-
          const normal = result.finish();
          const half = normal.findIndex((part) => typeof part === 'string' && /\p{Surrogate}/u.test(part));
          if (half >= 0) throw new TypeError(`component ${half} holds half a character`);
          return normal;

checks-surrogates-at-the-ends-only:
  stage: apply
  test: refuses an insert with half of an emoji between letters as a component with a TypeError that says component 1
  belief: A text is cut at its ends, so that is where halves are.
  edits:
    operation.ts:
      - find: if (typeof part === 'string') return !/\p{Surrogate}/u.test(part);
        put: if (typeof part === 'string') return !/^\p{Surrogate}|\p{Surrogate}$/u.test(part);

client-name-by-prefix:
  stage: converge
  test: a client knows its acknowledgement by its exact name, whatever that is
  belief: A change whose author begins with my name is mine.
  edits:
    client.ts:
      - find: 'change.client === this.#id'
        put: 'change.client.startsWith(this.#id)'

compares-the-moved-cursor:
  stage: transform
  test: moves every cursor in a text of two characters rightly, whatever is done to the text
  belief: What comes next is compared with where the cursor is by now.
  edits:
    transform.ts:
      - find: if (at < cursor || (isOwn && at === cursor)) moved += lengthOf(part);
        put: if (at < cursor || (isOwn && at >= cursor && at <= moved)) moved += lengthOf(part);

composes-digits-as-counts:
  stage: compose
  test: composes inserted digits as text, not as counts
  belief: A component that is greater than 0 is a count.
  edits:
    compose.ts:
      - find: "if (typeof after === 'number') result.add(before);"
        put: "if (typeof after === 'number') result.add(Number(before) > 0 ? Number(before) : before);"

composes-empty-operation-unchecked:
  stage: compose
  test: refuses to compose [1, 'x'] and [] with a RangeError that names the lengths 2 and 0
  belief: An operation without components fits every text.
  edits:
    compose.ts:
      - find: 'requireLength(lengthBefore(other)'
        put: |-
          if (other.length === 0) return one;
            requireLength(lengthBefore(other)

composes-in-flight-and-buffer:
  stage: sync
  test: a client does not compose what is in flight with what is buffered to transform a change over both
  belief: All that is not acknowledged can be treated as one operation.
  edits:
    client.ts:
      - find: 'this.#text = apply(this.#text, theirs);'
        put: |-
          if (pending) [, theirs] = transform(pending, operation);
              this.#text = apply(this.#text, theirs);
      - find: 'let theirs = operation;'
        put: |-
          let theirs = operation;
              const pending = this.#inFlight && this.#buffer && compose(this.#inFlight, this.#buffer);

composes-missed-changes:
  stage: sync
  test: a server transforms over missed changes one by one, and does not compose them first
  belief: To transform over two changes is to transform over their composition.
  edits:
    server.ts:
      - find: 'import { transform }'
        put: |-
          import { compose } from './compose';
          import { transform }
      - find: 'for (const change of this.changesSince(revision)) [late] = transform(late, change.operation);'
        put: |-
          const missed = this.changesSince(revision).map((change) => change.operation);
              if (missed.length > 0) [late] = transform(late, missed.reduce((all, next) => compose(all, next)));

counts-edits-that-it-does-not-send:
  stage: sync
  test: 'a client goes on after edits that change nothing, and after edits that take each other back'
  belief: 'Each edit has its number, whether it is sent or not.'
  edits:
    client.ts:
      - find: 'if (operation) this.#number += 1;'
        put: |-
          if (operation) this.#number += 1;
          if (operation?.every((part) => typeof part === 'number')) this.#inFlight = undefined;

counts-grapheme-clusters:
  stage: apply
  test: 'counts code points, not what is seen: a flag is two, and so is an e with its accent apart'
  belief: A character is what people see as one.
  edits:
    operation.ts:
      - find: 'export const lengthOf = (text: string): number => [...text].length;'
        put: |-
          export const picturesOf = (text: string): string[] =>
            [...new Intl.Segmenter('en').segment(text)].map(({ segment }) => segment);
          export const lengthOf = (text: string): number => picturesOf(text).length;
      - find: const characters = [...text];
        put: const characters = picturesOf(text);

counts-submissions-as-highest-number:
  stage: converge
  test: a server does nothing about a number below the highest that it has taken, even one that it has never seen
  belief: The highest number of a client is the count of its submissions.
  edits:
    server.ts:
      - find: 'set(client, number)'
        put: 'set(client, (this.#taken.get(client) ?? 0) + 1)'

counts-utf-16-units:
  stage: apply
  test: counts an emoji as one character when it keeps
  belief: A character is what `length` counts.
  edits:
    operation.ts:
      - find: 'export const lengthOf = (text: string): number => [...text].length;'
        put: 'export const lengthOf = (text: string): number => text.length;'
      - find: const characters = [...text];
        put: const characters = text.split('');

cursor-moves-behind-what-others-insert:
  stage: transform
  test: leaves a cursor in front of what somebody else inserts right there
  belief: An insert at the cursor moves the cursor.
  edits:
    transform.ts:
      - find: 'export function transformCursor(cursor: number, operation: Operation, isOwn = false): number {'
        put: 'export function transformCursor(cursor: number, operation: Operation, _isOwn = false): number {'
      - find: if (at < cursor || (isOwn && at === cursor)) moved += lengthOf(part);
        put: if (at <= cursor) moved += lengthOf(part);

cursor-zero-unchecked:
  stage: transform
  test: checks the cursor and the whole operation even where the cursor cannot move
  belief: A cursor at the start stays there, whatever the operation is.
  edits:
    transform.ts:
      - find: 'const parts = normalize(operation);'
        put: |-
          if (cursor === 0 && !isOwn) return 0;
            const parts = normalize(operation);

cuts-texts-at-line-breaks:
  stage: apply
  test: counts a line break as a character
  belief: In a regular expression, a dot is any character.
  edits:
    operation.ts:
      - find: |-
          /** JavaScript counts '😀' as 2. Spreading a string gives its code points, so that no pair is ever split. */
          export const lengthOf = (text: string): number => [...text].length;
        put: |-
          const charactersOf = (text: string): string[] => text.match(/./gu) ?? [];

          /** JavaScript counts '😀' as 2. Spreading a string gives its code points, so that no pair is ever split. */
          export const lengthOf = (text: string): number => charactersOf(text).length;
      - find: const characters = [...text];
        put: const characters = charactersOf(text);

cuts-texts-with-slice:
  stage: compose
  test: inserts into what the first has inserted
  belief: To cut a text in two there is `slice`.
  edits:
    reader.ts:
      - find: |-
          const characters = [...part];
          return [characters.slice(0, size).join(''), characters.slice(size).join('')];
        put: return [part.slice(0, size), part.slice(size)];

delete-before-insert:
  stage: apply
  test: puts the insert first where an insert and a delete meet
  belief: First the old word goes, then the new one comes.
  edits:
    operation.ts:
      - find: |-
          if (this.#inserted !== '') this.#done.push(this.#inserted);
          if (this.#deleted > 0) this.#done.push({ delete: this.#deleted });
        put: |-
          if (this.#deleted > 0) this.#done.push({ delete: this.#deleted });
          if (this.#inserted !== '') this.#done.push(this.#inserted);

delete-not-split:
  stage: transform
  test: lets an insert inside a stretch that the other deletes survive, and deletes on both sides of it
  belief: A delete of four characters deletes four characters, from where it begins.
  edits:
    operation.ts:
      - find: '#deleted = 0;'
        put: |-
          #deleted = 0;
          late = 0;
      - find: 'finish(): Operation {'
        put: |-
          finish(): Operation {
            this.#flush();
      - find: "[this.#kept, this.#inserted, this.#deleted] = [0, '', 0];"
        put: "[this.#kept, this.#inserted, this.#deleted, this.late] = [this.late, '', 0, 0];"
    reader.ts:
      - find: 'readonly #rest: Component[];'
        put: |-
          readonly #rest: Component[];
          isInside = false;
      - find: if (sizeOf(part) <= size) return part;
        put: |-
          this.isInside = false;
          if (sizeOf(part) <= size) return part;
          this.isInside = typeof part === 'object';
    transform.ts:
      - find: |-
          if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
          else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs);
        put: |-
          if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs, theirs.isInside);
          else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs, ours.isInside);
      - find: 'const insert = (from: Reader, same: Builder, opposite: Builder): void => {'
        put: 'const insert = (from: Reader, same: Builder, opposite: Builder, isInside: boolean): void => {'
      - find: opposite.keep(lengthOf(text));
        put: |-
          if (isInside) opposite.late += lengthOf(text);
          else opposite.keep(lengthOf(text));

delete-swallows-insert:
  stage: transform
  test: lets an insert inside a stretch that the other deletes survive, and deletes on both sides of it
  belief: Who deletes a stretch deletes what is in it.
  edits:
    reader.ts:
      - find: 'readonly #rest: Component[];'
        put: |-
          readonly #rest: Component[];
          isInside = false;
      - find: if (sizeOf(part) <= size) return part;
        put: |-
          this.isInside = false;
          if (sizeOf(part) <= size) return part;
          this.isInside = typeof part === 'object';
    transform.ts:
      - find: |-
          if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
          else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs);
        put: |-
          if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs, theirs.isInside);
          else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs, ours.isInside);
      - find: |-
          const insert = (from: Reader, same: Builder, opposite: Builder): void => {
            const text = from.take() as string;
        put: |-
          const insert = (from: Reader, same: Builder, opposite: Builder, isInside: boolean): void => {
            const text = from.take() as string;
            if (isInside) {
              opposite.delete(lengthOf(text));
              return;
            }

deletes-twice:
  stage: transform
  test: leaves nothing to do where both delete the same
  belief: Each of two deletes is to be done.
  edits:
    transform.ts:
      - find: |-
          if (typeof yours === 'number') afterTheirs.add(mine);
          if (typeof mine === 'number') afterOurs.add(yours);
        put: |-
          if (typeof yours === 'number' || typeof mine === 'object') afterTheirs.add(mine);
          if (typeof mine === 'number' || typeof yours === 'object') afterOurs.add(yours);

deletes-what-was-inserted-before:
  stage: compose
  test: leaves no trace of what is inserted and deleted again
  belief: What is deleted is deleted, wherever it came from.
  edits:
    compose.ts:
      - find: else if (typeof before === 'number') result.add(after);
        put: else result.add(after);

does-not-answer-submissions-without-effect:
  stage: sync
  test: a server makes a revision of a submission that has nothing left to do, and broadcasts it
  belief: There is nothing to tell when nothing happens.
  edits:
    server.ts:
      - find: this.#broadcast(change);
        put: if (late.some((part) => typeof part !== 'number')) this.#broadcast(change);

does-not-transform-the-buffer:
  stage: sync
  test: a client transforms what waits over somebody else’s change before it sends it
  belief: The buffer has not been sent, so it has nothing to do with what others do.
  edits:
    client.ts:
      - find: if (this.#buffer) [this.#buffer, theirs] = transform(this.#buffer, theirs);
        put: if (this.#buffer) [, theirs] = transform(this.#buffer, theirs);

does-not-transform-what-is-in-flight:
  stage: sync
  test: a client transforms what is in flight over each change, so that the next change meets it as the server will
  belief: What has been sent cannot be changed any more.
  edits:
    client.ts:
      - find: if (this.#inFlight) [this.#inFlight, theirs] = transform(this.#inFlight, theirs);
        put: if (this.#inFlight) [, theirs] = transform(this.#inFlight, theirs);

drops-edits-that-only-keep:
  stage: sync
  test: 'a client refuses an edit that only keeps, too, if it does not fit'
  belief: 'An edit without an insert or a delete does nothing, so it can be dropped at once.'
  edits:
    client.ts:
      - find: 'this.#text = apply(this.#text, edit);'
        put: |-
          if (edit.every((part) => typeof part === 'number')) return;
          this.#text = apply(this.#text, edit);

empty-change-not-remembered:
  stage: converge
  test: a server takes a submission once even if it changes nothing
  belief: What changes nothing can be done twice without harm.
  edits:
    server.ts:
      - find: 'this.#taken.set(client, number);'
        put: "if (late.some((part) => typeof part !== 'number')) this.#taken.set(client, number);"

empty-name-never-acknowledged:
  stage: converge
  test: a client knows its acknowledgement by its exact name, whatever that is
  belief: An empty name is no name.
  edits:
    client.ts:
      - find: 'if (change.client ==='
        put: 'if (change.client && change.client ==='

empty-operation-not-transformed:
  stage: converge
  test: resend sends an operation that has nothing left to do, on the text as it is by then
  belief: An operation without components needs no transforming.
  edits:
    client.ts:
      - find: 'if (this.#inFlight) [this'
        put: 'if (this.#inFlight?.length) [this'

forgets-old-changes:
  stage: sync
  test: a server takes a submission that is 2,000 revisions late
  belief: Nobody is more than a hundred changes behind.
  edits:
    server.ts:
      - find: if (number <= (this.#taken.get(client) ?? 0)) return;
        put: |-
          if (number <= (this.#taken.get(client) ?? 0)) return;
          if (this.revision - revision > 100) return;

forgets-what-it-could-not-send:
  stage: converge
  test: 'a client has done everything else if send throws, and sends again when it is asked to'
  belief: 'What could not be sent is not in flight.'
  edits:
    client.ts:
      - find: 'this.#send({ client: this.#id, number, revision, operation });'
        put: |-
          try {
            this.#send({ client: this.#id, number, revision, operation });
          } catch (error) {
            this.#inFlight = undefined;
            throw error;
          }

gives-up-when-resend-throws:
  stage: converge
  test: a client neither drops nor repeats an edit when send throws in receive and in resend
  belief: What cannot be sent again is no longer in flight.
  edits:
    client.ts:
      - find: 'if (!this.#inFlight) return;'
        put: |-
          try { this.#transmit(); } catch { this.#inFlight = undefined; }
            }

            #transmit(): void {
              if (!this.#inFlight) return;
      - find: 'this.resend();'
        put: 'this.#transmit();'

insert-unicode-normalized:
  stage: apply
  test: inserts blanks, line breaks, accents and invisible characters exactly as they are given
  belief: An accent is the same accent, however it is encoded.
  edits:
    operation.ts:
      - find: 'push(this.#inserted)'
        put: 'push(this.#inserted.normalize())'

inverts-digits-as-counts:
  stage: compose
  test: inverts inserted and deleted digits as text, not as counts
  belief: A component that is greater than 0 is a count.
  edits:
    compose.ts:
      - find: "if (typeof part === 'string') {"
        put: |-
          if (Number(part) > 0) {
                result.keep(Number(part));
                at += Number(part);
                continue;
              }
              if (typeof part === 'string') {

inverts-in-the-new-text:
  stage: compose
  test: finds deleted text again behind what was inserted and deleted before it
  belief: The place counts everything that has been passed.
  edits:
    compose.ts:
      - find: result.delete(lengthOf(part));
        put: |-
          result.delete(lengthOf(part));
          at += lengthOf(part);

inverts-without-deletes:
  stage: compose
  test: finds deleted text again behind what was inserted and deleted before it
  belief: What is deleted takes no place.
  edits:
    compose.ts:
      - find: at += sizeOf(part);
        put: if (typeof part === 'number') at += part;

joins-name-and-number:
  stage: converge
  test: a server tells the first submission of ann1, and of 1ann, from the eleventh of ann
  belief: A name with a number behind it is the name of a submission.
  edits:
    server.ts:
      - find: |-
          /** The number of the last submission that was taken from each client. */
          readonly #taken = new Map<string, number>();
        put: 'readonly #taken = new Set<string>();'
      - find: if (number <= (this.#taken.get(client) ?? 0)) return;
        put: if (this.#taken.has(client + number)) return;
      - find: this.#taken.set(client, number);
        put: this.#taken.add(client + number);

knows-only-the-last-number-again:
  stage: converge
  test: a server knows an old submission again after newer ones of the same client
  belief: A copy has the number of the last one.
  edits:
    server.ts:
      - find: if (number <= (this.#taken.get(client) ?? 0)) return;
        put: if (number === this.#taken.get(client)) return;

late-keep-unchecked:
  stage: sync
  test: a server refuses a submission that is late, only keeps, and does not fit with a RangeError that says 6 and 3, and nothing has happened
  belief: What only keeps needs no transforming, only the new length.
  edits:
    server.ts:
      - find: 'for (const change of this.changesSince(revision)) [late]'
        put: |-
          const since = this.changesSince(revision);
              if (since.length > 0 && late.every((part) => typeof part === 'number')) late = normalize([[...this.#text].length]);
              else for (const change of since) [late]

merges-before-it-drops:
  stage: apply
  test: merges what becomes neighbours when an empty component between them is dropped
  belief: Merge the neighbours, then drop what is empty.
  edits:
    operation.ts:
      - find: const result = new Builder();
        put: 'const result: Component[] = [];'
      - find: |-
          for (const [place, part] of operation.entries()) {
            if (!isComponent(part)) throw new TypeError(`component ${place} is not valid: ${JSON.stringify(part)}`);
            result.add(part);
          }
          return result.finish();
        put: |-
          for (const [place, part] of operation.entries()) {
            if (!isComponent(part)) throw new TypeError(`component ${place} is not valid: ${JSON.stringify(part)}`);
            const last = result.at(-1);
            if (typeof last === 'number' && typeof part === 'number') result.splice(-1, 1, last + part);
            else if (typeof last === 'string' && typeof part === 'string') result.splice(-1, 1, last + part);
            else if (typeof last === 'object' && typeof part === 'object')
              result.splice(-1, 1, { delete: last.delete + part.delete });
            else if (typeof last === 'object' && typeof part === 'string') result.splice(-1, 1, part, last);
            else result.push(part);
          }
          return result.filter((part) => sizeOf(part) > 0);

merges-equal-inserts:
  stage: transform
  test: keeps both of two equal inserts at one place
  belief: If both insert the same, they mean the same.
  edits:
    transform.ts:
      - find: if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
        put: |-
          if (typeof ours.next === 'string' && ours.next === theirs.next) {
            const text = ours.take() as string;
            theirs.take();
            afterTheirs.keep(lengthOf(text));
            afterOurs.keep(lengthOf(text));
          } else if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);

moves-over-by-utf-16-units:
  stage: transform
  test: counts an emoji that the other inserts or deletes as one character
  belief: Elsewhere characters count, but for moving over, `length` is good enough.
  edits:
    transform.ts:
      - find: opposite.keep(lengthOf(text));
        put: opposite.keep(text.length);

moves-the-cursor-back-by-the-whole-delete:
  stage: transform
  test: moves a cursor inside of what somebody else’s operation deletes to where that was
  belief: A delete in front of the cursor moves it back by its length.
  edits:
    transform.ts:
      - find: if (typeof part === 'object') moved -= Math.max(0, Math.min(cursor, end) - at);
        put: "if (typeof part === 'object') moved -= at < cursor ? part.delete : 0;"

moves-the-cursor-by-the-value-of-digits:
  stage: transform
  test: moves a cursor over inserted digits by their length, not by their value
  belief: A component that converts to a number is a count.
  edits:
    transform.ts:
      - find: 'moved += lengthOf(part);'
        put: 'moved += Number(part) || lengthOf(part);'

new-number-each-time:
  stage: converge
  test: resend sends what is in flight again, under the same number, and leaves what waits where it is
  belief: Every message has its own number.
  edits:
    client.ts:
      - find: if (!this.#inFlight) return;
        put: |-
          if (!this.#inFlight) return;
          this.#number += 1;
      - find: if (operation) this.#number += 1;
        put: ''

no-tie-break:
  stage: transform
  test: puts the insert of a first where both insert at one place, whichever text is longer or greater
  belief: Two inserts at one place do not get in each other’s way.
  edits:
    transform.ts:
      - find: if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
        put: |-
          if (typeof ours.next === 'string' && typeof theirs.next === 'string') {
            const [mine, yours] = [ours.take() as string, theirs.take() as string];
            afterTheirs.insert(mine);
            afterTheirs.keep(lengthOf(yours));
            afterOurs.insert(yours);
            afterOurs.keep(lengthOf(mine));
          } else if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);

normalizes-in-place:
  stage: apply
  test: does not change the operation that it is given
  belief: The caller wants the normal form, so the operation may as well become it.
  edits:
    operation.ts:
      - find: return result.finish();
        put: |-
          const parts = result.finish();
          (operation as Component[]).splice(0, operation.length, ...parts);
          return parts;

notes-a-refused-submission:
  stage: sync
  test: a server refuses a submission that does not fit the newest revision with a RangeError that says 3 and 4, and nothing has happened
  belief: A submission is taken when it arrives.
  edits:
    server.ts:
      - find: if (number <= (this.#taken.get(client) ?? 0)) return;
        put: |-
          if (number <= (this.#taken.get(client) ?? 0)) return;
          this.#taken.set(client, number);

notes-a-submission-after-broadcasting:
  stage: converge
  test: a server knows a submission again that comes a second time before broadcast returns
  belief: It does not matter when it is noted that a submission was taken.
  edits:
    server.ts:
      - find: this.#taken.set(client, number);
        put: ''
      - find: this.#broadcast(change);
        put: |-
          this.#broadcast(change);
          this.#taken.set(client, number);

numbers-components-after-dropping-empty-ones:
  stage: apply
  test: refuses a negative count that follows empty components as a component with a TypeError that says component 4
  belief: Empty components are gone before anything else is looked at.
  edits:
    operation.ts:
      - find: for (const [place, part] of operation.entries()) {
        put: |-
          const parts = operation.filter((part) => part !== 0 && part !== '');
          for (const [place, part] of parts.entries()) {

one-at-a-time:
  stage: sync
  test: a client sends all that was edited meanwhile as one operation, when the one in flight is acknowledged
  belief: What was edited is sent, edit by edit, each when the one before is acknowledged.
  edits:
    client.ts:
      - find: import { compose } from './compose';
        put: ''
      - find: '#buffer: Operation | undefined;'
        put: '#buffer: Operation[] = [];'
      - find: 'if (this.#inFlight) this.#buffer = this.#buffer ? compose(this.#buffer, edit) : edit;'
        put: if (this.#inFlight) this.#buffer.push(edit);
      - find: |-
          const waiting = this.#buffer;
          this.#buffer = undefined;
          this.#submit(waiting);
        put: this.#submit(this.#buffer.shift());
      - find: if (this.#buffer) [this.#buffer, theirs] = transform(this.#buffer, theirs);
        put: |-
          this.#buffer = this.#buffer.map((edit) => {
            const [moved, after] = transform(edit, theirs);
            theirs = after;
            return moved;
          });

passes-characters-as-arguments:
  stage: apply
  test: applies operations to a text of 150,000 characters, and inserts as many
  belief: '`concat` takes as many arguments as there are characters.'
  edits:
    operation.ts:
      - find: result += characters.slice(at, end).join('');
        put: result = result.concat(...characters.slice(at, end));

puts-the-insert-of-b-first:
  stage: transform
  test: puts the insert of a first where both insert at one place, whichever text is longer or greater
  belief: 'Courtesy: the other one’s insert comes first.'
  edits:
    transform.ts:
      - find: |-
          if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);
          else if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs);
        put: |-
          if (typeof theirs.next === 'string') insert(theirs, afterOurs, afterTheirs);
          else if (typeof ours.next === 'string') insert(ours, afterTheirs, afterOurs);

resends-on-the-old-revision:
  stage: converge
  test: 'resend sends what is in flight as it is by then: transformed over what has come, and on that revision'
  belief: The operation was made on the revision of back then.
  edits:
    client.ts:
      - find: '#number = 0;'
        put: |-
          #number = 0;
          #sentOn = 0;
      - find: const [number, revision, operation] = [this.#number, this.#revision, this.#inFlight];
        put: const [number, revision, operation] = [this.#number, this.#sentOn, this.#inFlight];
      - find: if (operation) this.#number += 1;
        put: |-
          if (operation) this.#number += 1;
          this.#sentOn = this.#revision;

resends-the-buffer-too:
  stage: converge
  test: resend sends what is in flight again, under the same number, and leaves what waits where it is
  belief: If it has to be sent again anyway, what waits can go with it.
  edits:
    client.ts:
      - find: if (!this.#inFlight) return;
        put: |-
          if (!this.#inFlight) return;
          if (this.#buffer) this.#inFlight = compose(this.#inFlight, this.#buffer);
          this.#buffer = undefined;

returns-undefined-for-changes-without-effect:
  stage: sync
  test: a client returns an operation for somebody else’s change even if that has nothing left to do
  belief: An operation that does nothing is no operation.
  edits:
    client.ts:
      - find: '#follow(operation: Operation): Operation {'
        put: '#follow(operation: Operation): Operation | undefined {'
      - find: return theirs;
        put: "return theirs.every((part) => typeof part === 'number') ? undefined : theirs;"

sends-before-it-shows:
  stage: sync
  test: a client shows its edit before it calls send, so that the answer meets the new text
  belief: Sending takes a while, so it comes first.
  edits:
    client.ts:
      - find: this.#text = apply(this.#text, edit);
        put: const text = apply(this.#text, edit);
      - find: else this.#submit(edit);
        put: |-
          else this.#submit(edit);
          this.#text = text;

sends-every-key:
  stage: sync
  test: a client shows further edits at once but sends nothing while an operation is in flight
  belief: The sooner the server knows, the better.
  edits:
    client.ts:
      - find: |-
          if (this.#inFlight) this.#buffer = this.#buffer ? compose(this.#buffer, edit) : edit;
          else this.#submit(edit);
        put: |-
          const inFlight = this.#inFlight;
          this.#submit(edit);
          if (inFlight) this.#inFlight = compose(inFlight, edit);

sends-then-remembers:
  stage: sync
  test: a client is ready for the answer when it calls send, even if that comes before send returns
  belief: First send, then note down what was sent.
  edits:
    client.ts:
      - find: |-
          this.#inFlight = operation;
          if (operation) this.#number += 1;
          this.resend();
        put: |-
          if (!operation) {
            this.#inFlight = undefined;
            return;
          }
          this.#send({ client: this.#id, number: this.#number + 1, revision: this.#revision, operation });
          this.#inFlight = operation;
          this.#number += 1;

server-counts-utf-16-units:
  stage: sync
  test: a server counts an emoji as one character, in the newest revision and in older ones
  belief: The length of a string is the number of its characters.
  edits:
    server.ts:
      - find: 'apply, normalize,'
        put: 'apply, lengthBefore, normalize, requireLength,'
      - find: '// Throws if'
        put: |-
          requireLength(lengthBefore(late), this.#text.length);
              // Throws if

server-forgets-clients:
  stage: converge
  test: a server still knows a submission, and gives every change since, after 1,200 other clients have written
  belief: A copy comes soon after its original, or never.
  edits:
    server.ts:
      - find: 'this.#taken.get(client) ?? 0'
        put: 'this.#changes.slice(-100).findLast((change) => change.client === client)?.number ?? 0'

skips-changes-of-the-same-client:
  stage: sync
  test: a server transforms a late submission over changes of the same client, too
  belief: A submission has all earlier changes of its author in it.
  edits:
    server.ts:
      - find: ') [late] = transform'
        put: ') if (change.client !== client) [late] = transform'

split-drops-line-breaks:
  stage: compose
  test: splits an insert by code points, with line breaks and accents as characters of their own
  belief: A dot in a pattern matches every character.
  edits:
    reader.ts:
      - find: '[...part]'
        put: 'part.match(/./gu) ?? []'

splits-inserts-through-arguments:
  stage: compose
  test: splits an insert of 300,000 characters in the middle
  belief: An insert that has to be split is short.
  edits:
    reader.ts:
      - find: "characters.slice(size).join('')"
        put: "''.concat(...characters.slice(size))"

stops-broadcasting-after-an-error:
  stage: converge
  test: a server broadcasts the next change after broadcast has thrown
  belief: A connection that was closed stays closed.
  edits:
    server.ts:
      - find: '#text: string;'
        put: |-
          #text: string;
            #isClosed = false;
      - find: 'this.#broadcast(change);'
        put: |-
          try {
                if (!this.#isClosed) this.#broadcast(change);
              } catch {
                this.#isClosed = true;
              }

swaps-insert-and-delete-only-once:
  stage: apply
  test: gathers all inserts and deletes between two kept stretches into one insert and one delete
  belief: An insert after a delete changes places with it.
  edits:
    operation.ts:
      - find: const result = new Builder();
        put: 'const result: Component[] = [];'
      - find: |-
          for (const [place, part] of operation.entries()) {
            if (!isComponent(part)) throw new TypeError(`component ${place} is not valid: ${JSON.stringify(part)}`);
            result.add(part);
          }
          return result.finish();
        put: |-
          for (const [place, part] of operation.entries()) {
            if (!isComponent(part)) throw new TypeError(`component ${place} is not valid: ${JSON.stringify(part)}`);
            if (sizeOf(part) === 0) continue;
            const last = result.at(-1);
            if (typeof last === 'number' && typeof part === 'number') result.splice(-1, 1, last + part);
            else if (typeof last === 'string' && typeof part === 'string') result.splice(-1, 1, last + part);
            else if (typeof last === 'object' && typeof part === 'object')
              result.splice(-1, 1, { delete: last.delete + part.delete });
            else if (typeof last === 'object' && typeof part === 'string') result.splice(-1, 1, part, last);
            else result.push(part);
          }
          return result;

takes-a-lower-number-in-a-gap:
  stage: converge
  test: a server does nothing about a number below the highest that it has taken, even one that it has never seen
  belief: A number that is not in the history is new.
  edits:
    server.ts:
      - find: 'if (number <= (this.#taken.get(client) ?? 0)) return;'
        put: 'if (this.#changes.some((change) => change.client === client && change.number === number)) return;'

takes-back-what-it-could-not-broadcast:
  stage: converge
  test: 'a server has taken a submission even if broadcast throws, and takes it once'
  belief: 'If not all can be told, it has not happened.'
  edits:
    server.ts:
      - find: 'this.#broadcast(change);'
        put: |-
          try {
            this.#broadcast(change);
          } catch (error) {
            this.#changes.pop();
            throw error;
          }

takes-changes-that-come-again:
  stage: converge
  test: a client does nothing about a change that it has had already
  belief: What the server sends is news.
  edits:
    client.ts:
      - find: if (change.revision !== this.#revision + 1) return undefined;
        put: ''

takes-changes-that-come-early:
  stage: converge
  test: a client does nothing about a change that comes before the ones in front of it, and takes it when its turn has come
  belief: Only what is old is to be left out.
  edits:
    client.ts:
      - find: if (change.revision !== this.#revision + 1) return undefined;
        put: if (change.revision <= this.#revision) return undefined;

takes-every-acknowledgement-for-the-latest:
  stage: converge
  test: a client takes an acknowledgement that comes twice for the operation that it belongs to, and not for the next
  belief: An acknowledgement is for what is in flight.
  edits:
    client.ts:
      - find: if (change.revision !== this.#revision + 1) return undefined;
        put: if (change.client !== this.#id && change.revision !== this.#revision + 1) return undefined;

takes-half-a-surrogate-pair:
  stage: apply
  test: refuses an insert that is half of an emoji as a component with a TypeError that says component 1
  belief: Every string is a text.
  edits:
    operation.ts:
      - find: if (typeof part === 'string') return !/\p{Surrogate}/u.test(part);
        put: if (typeof part === 'string') return true;

takes-submissions-that-come-again:
  stage: converge
  test: a server does nothing about a submission that it has taken already
  belief: What arrives has been sent.
  edits:
    server.ts:
      - find: if (number <= (this.#taken.get(client) ?? 0)) return;
        put: ''

transforms-digits-as-counts:
  stage: transform
  test: transforms inserted digits as text, not as counts
  belief: A component that is greater than 0 is a count.
  edits:
    transform.ts:
      - find: 'opposite.keep(lengthOf(text));'
        put: 'opposite.keep(Number(text) > 0 ? Number(text) : lengthOf(text));'

transforms-over-the-last-change-only:
  stage: sync
  test: a server transforms a late submission over every change since its revision, in order, and over none before
  belief: The newest change is the one that it has to fit.
  edits:
    server.ts:
      - find: for (const change of this.changesSince(revision)) [late] = transform(late, change.operation);
        put: for (const change of this.changesSince(revision).slice(-1)) [late] = transform(late, change.operation);

server-names-are-trimmed:
  stage: converge
  test: a server takes submissions of different clients with the same number, and the same words
  belief: Spaces around a name are a typing mistake.
  edits:
    server.ts:
      - find: '#taken.get(client)'
        put: '#taken.get(client.trim())'
      - find: '#taken.set(client,'
        put: '#taken.set(client.trim(),'

server-names-are-normalized:
  stage: converge
  test: a server takes submissions of different clients with the same number, and the same words
  belief: Two names that look the same are the same.
  edits:
    server.ts:
      - find: '#taken.get(client)'
        put: '#taken.get(client.normalize())'
      - find: '#taken.set(client,'
        put: '#taken.set(client.normalize(),'

client-names-are-normalized:
  stage: converge
  test: a client knows its acknowledgement by its exact name, whatever that is
  belief: Two names that look the same are the same.
  edits:
    client.ts:
      - find: change.client === this.#id
        put: change.client.normalize() === this.#id.normalize()

invert-normalizes:
  stage: compose
  test: brings back deleted characters in the Unicode form that they had
  belief: Unicode normalization does not change a text.
  edits:
    compose.ts:
      - find: .join(''))
        put: .join('').normalize())

server-normalizes-first-text:
  stage: sync
  test: a server keeps its text and all changes in the Unicode form in which they came
  belief: Unicode normalization does not change a text.
  edits:
    server.ts:
      - find: this.#text = text;
        put: this.#text = text.normalize();

client-normalizes-first-text:
  stage: sync
  test: a client keeps its text, its edits and all changes in the Unicode form in which they came
  belief: Unicode normalization does not change a text.
  edits:
    client.ts:
      - find: this.#text = text;
        put: this.#text = text.normalize();

server-normalizes-text:
  stage: sync
  test: a server keeps its text and all changes in the Unicode form in which they came
  belief: Unicode normalization does not change a text.
  edits:
    server.ts:
      - find: apply(this.#text, late);
        put: apply(this.#text, late).normalize();

client-normalizes-edits:
  stage: sync
  test: a client keeps its text, its edits and all changes in the Unicode form in which they came
  belief: Unicode normalization does not change a text.
  edits:
    client.ts:
      - find: normalize(operation);
        put: "normalize(operation).map((part) => (typeof part === 'string' ? part.normalize() : part));"

same-text-is-no-edit:
  stage: sync
  test: a client sends an edit that replaces a character by its other Unicode form
  belief: An edit after which the text looks the same changes nothing.
  edits:
    client.ts:
      - find: '    this.#text = apply(this.#text, edit);'
        put: |2-
              const edited = apply(this.#text, edit);
              if (edited !== this.#text && edited.normalize() === this.#text.normalize()) return;
              this.#text = apply(this.#text, edit);

gives-up-after-20-resends:
  stage: converge
  test: resend still sends what is in flight after 200 attempts without an acknowledgement
  belief: A retry limit protects the server.
  edits:
    client.ts:
      - find: '    if (!this.#inFlight) return;'
        put: '    if (!this.#inFlight || this.#tries++ > 20) return;'
      - find: '    this.#inFlight = operation;'
        put: |2-
              this.#inFlight = operation;
              this.#tries = 0;
      - find: '  #number = 0;'
        put: |2-
            #number = 0;
            #tries = 0;
