/** Tests the less common forms of Mermaid and PlantUML, and the limit of a diagram's executions. */
import { expect, test } from 'vitest';
import type { TraceReader } from '../../src/formats/format';
import { authoredLinesOf } from '../../src/trace/authored';
import { diagramOriginOf } from '../../src/trace/authored-diagram';
import { labelOf } from '../../src/trace/trace';
import { lanes, open } from './drawn';

const mermaid = (...lines: string[]): TraceReader => open(['sequenceDiagram', ...lines].join('\n'));

test('one percent sign starts a comment of Mermaid', () => {
  const reader = mermaid('% A->>C: no', 'A->>B: 50% done', '  %no space');
  expect([lanes(reader), labelOf(reader.trace, 0), reader.problems]).toEqual([['A', 'B'], '50% done', []]);
});

test.each([
  ['participant B@{ type: database, alias: Order store }'],
  ['participant B @{ alias: "Order store", "type": "database" }'],
  ['participant B @{', '  "type": "database",', '  "alias": "Order store"', '}'],
  ['participant B@{', '  alias: Order store', '  type: database', '}'],
  ['participant B@{', '  type: database', '} as Order store'],
])('reads the data of %s %s', (...lines) => {
  const reader = mermaid(...lines, 'B->>A: get');
  const [declared] = diagramOriginOf(reader.trace)!.participants;
  expect([lanes(reader), declared?.shape, reader.problems]).toEqual([['Order store', 'A'], 'database', []]);
});

test('data without an end adds no lane, and is reported', () => {
  const reader = mermaid('participant B@{', 'A->>B: get');
  expect([lanes(reader), reader.problems]).toMatchObject([['A', 'B'], [{ line: 2 }]]);
});

test('decodes the names of punctuation and of symbols', () => {
  const { trace } = mermaid('A->>B: put#lpar;k#rpar; #rarr; #lbrace;1#comma; 2#rbrace; &ne; #nothing;');
  expect(labelOf(trace, 0)).toBe('put(k) → {1, 2} ≠ #nothing;');
});

test('a note of PlantUML keeps its lines, and its event has the same text as on one line', () => {
  const { trace } = open(
    '@startuml\na -> b : m\nnote right\n  The **term** is current\n  No transfer\nend note\n@enduml',
  );
  expect(authoredLinesOf(trace)![1]!.paragraphs).toEqual(['The term is current', 'No transfer']);
  expect(trace.detail(2)).toMatchObject({ text: 'The term is current No transfer' });
});

test('an execution beyond the limit is refused with that limit', () => {
  const branches = Array.from({ length: 1_100 }, (_, k) => `${k === 0 ? 'alt' : 'else'} case ${k}\nA->>B: m${k}`);
  const { problems } = open(['sequenceDiagram', ...branches, 'end'].join('\n'), { execution: 1_050 });
  expect(problems.map(({ message }) => message)).toEqual([
    'execution 1050 cannot be opened; the limit is 1000 executions of a diagram',
  ]);
});
