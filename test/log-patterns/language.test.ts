/** Tests the problems and the completion of pattern files. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { completePatterns } from '../../src/log-patterns/complete';
import { parsePatterns } from '../../src/log-patterns/parse';
import { patternFile } from '../../src/log-patterns/shape';
import { schemaOf } from '../../src/scenario/schema/json-schema';
import { root } from '../bundled';

it.each([
  ["rules:\n  - match: 'a(b'", '2:14 this ( is not closed'],
  ['rules:\n  - match: a\n    rol: leader', '3:5 '],
  [
    'rules:\n  - match: (?<term>a)\n    term: $trem',
    '3:11 no expression has the group (?<trem>…); did you mean $term?',
  ],
  ['rules:\n  - role: leader', '2:5 '],
  ['rules:\n  - match: a\n    send: { to: b }', '3:5 '],
  ['time: x\nrules: [{ match: a }]', '1:7 the expression needs the group (?<time>…)'],
  ['rules: &a [{ match: a }]', '1:11 YAML anchors and aliases are not supported'],
  ['', '1:1 a pattern file needs "rules"'],
])('refuses %j at its line', (text, expected) => {
  const { patterns, problems } = parsePatterns('', text);
  const messages = problems.map(({ line, column, message }) =>
    `${line}:${column} ${message}`.slice(0, expected.length),
  );
  expect([patterns, messages]).toEqual([undefined, [expected]]);
});

it('warns of an example that its rule does not match', () => {
  const { patterns, problems } = parsePatterns(
    '',
    'rules:\r\n  - match: won\r\n    examples:\r\n      - n1 won\r\n      - n1 lost',
  );
  expect([patterns?.rules, problems.map(({ severity, line }) => `${severity} ${line}`)]).toEqual([
    [{ line: 2, match: 'won' }],
    ['warning 5'],
  ]);
});

it.each([
  ['|', 'rules'],
  ['rules:\n  - |', 'match'],
  ['rules:\n  - match: a\n    ro|', 'role'],
  ['rules:\n  - match: a\n    vote: { | }', 'for'],
  ["rules:\n  - match: 'term (?<n>.+)'\n    term: $|", '$n'],
  ['rules:\n  - match: a\n    role: |', undefined],
])('completes %j', (text, first) =>
  expect(completePatterns(text.replace('|', ''), text.indexOf('|'))[0]?.label).toBe(first),
);

it('documents every key of the schema', () => {
  type Schema = { properties: { [key: string]: { items: Schema } } };
  const { properties } = schemaOf(patternFile, []) as Schema;
  const keys = [...Object.keys(properties), ...Object.keys(properties['rules']!.items.properties)];
  const docs = readFileSync(join(root, 'docs', 'reference-logs.md'), 'utf8');
  expect(keys.filter((key) => key !== 'rules' && !docs.includes(`\`${key}`))).toEqual([]);
});
