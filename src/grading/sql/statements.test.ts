import { expect, test } from 'vitest';
import { bindParameters, splitStatements, withoutExplain } from './statements.ts';

test.for([
  "SELECT ';', 'it''s;'",
  "SELECT E'\\';'",
  "SELECT '\\'",
  'SELECT 1 AS ";"',
  'DO $a$ BEGIN PERFORM $$;$$; END $a$',
  'SELECT a$b$ FROM t',
  'SELECT /* ; /* ; */ ; */ 1 -- ;\r\n + 1',
  'CREATE RULE r AS ON INSERT TO t DO (SELECT 1; SELECT 2)',
  'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; END',
  'BEGIN',
])('%j is one statement', (text) => {
  expect(splitStatements(`-- a;\n${text};; END; -- b`)).toEqual([
    { text, start: 6 },
    { text: 'END', start: text.length + 9 },
  ]);
});

test.for(["SELECT 'a; b", 'SELECT /* a; b', 'SELECT $$ a; b'])('%j is passed on whole', (text) => {
  expect(splitStatements(text)).toEqual([{ text, start: 0 }]);
});

test('parameters are replaced, but not in casts, strings, comments or longer names', () => {
  const values = new Map(Object.entries({ ':id': "'$&'", $1: '7' }));
  expect(bindParameters("(:id, $1, $10, :ids, a::id, ':id') -- :id", values)).toBe(
    "('$&', 7, $10, :ids, a::id, ':id') -- :id",
  );
});

test.for(['\n', '\r\n'])('the data of COPY is not read as SQL, with the line ending %j', (end) => {
  const script = ['COPY t FROM stdin; TABLE a; -- rows:', "it's; /*", '\\.', 'TABLE b'].join(end);
  expect(splitStatements(script)).toEqual([
    { text: 'COPY t FROM stdin', start: 0, input: `it's; /*${end}` },
    { text: 'TABLE a', start: script.indexOf('TABLE a') },
    { text: 'TABLE b', start: script.indexOf('TABLE b') },
  ]);
});

test.for(['', 'EXPLAIN ', 'explain /* ) */ analyse verbose -- a\n', 'EXPLAIN(ANALYZE, COSTS off)'])(
  'the prefix %j is removed from a query',
  (prefix) => expect(withoutExplain(`${prefix}(SELECT 1)`)).toBe('(SELECT 1)'),
);
