/** The order of the spans in a file changes no word of a report, also if they start at the same time. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import { explanationJson } from '../../../src/span-analysis/json';
import type { Span } from '../../../src/spans/span';
import { groupTraces } from '../../../src/spans/trace-groups';
import { reportLines } from '../../../src/trace/span-report/report';
import { seeds } from '../../sampling';
import { encode } from '../programs/encode';
import { generateProgram, withCancellationsAndTransactions } from '../programs/generate';
import { interpret } from '../programs/interpret';
import { explainAll, span, spanFile } from '../spans';

function outputOf(spans: readonly Span[]): object {
  const explanation = runToEnd(analyzeSpans(spans));
  return { report: reportLines(explanation), json: explanationJson(explanation, spans, []) };
}

/** Truncates each start and keeps each duration, as the JavaScript SDK does with milliseconds. */
function withCoarseStarts(spans: readonly Span[], unitNs: number): Span[] {
  return spans.map((each) => {
    const start = Math.floor(each.start! / unitNs) * unitNs;
    return { ...each, start, end: start + each.end! - each.start! };
  });
}

it('generated programs with many equal starts have one report in any order', { tags: 'slow' }, () => {
  for (const seed of seeds(500, 30)) {
    const program = withCancellationsAndTransactions(generateProgram(seed), seed);
    const file = encode(interpret(program).spans, { ...program.spelling, format: 'otlp' });
    const spans = withCoarseStarts(spanFile(new TextEncoder().encode(file)).traces[0]!.spans, 10e6);
    const interleaved = [1, 0, 2].flatMap((rest) => spans.filter((_, n) => n % 3 === rest));
    const expected = outputOf(spans);
    for (const other of [spans.toReversed(), interleaved]) expect(outputOf(other), `seed ${seed}`).toEqual(expected);
  }
});

it('two roots with one start, and two traces with one start, have one order', () => {
  const roots = [span('short', 0, 5), span('long', 0, 9)];
  expect([explainAll(roots).name, explainAll(roots.toReversed()).name]).toEqual(['long', 'long']);
  const traces = ['b', 'a'].map((trace) => span('root', 0, 5, { trace }));
  expect(runToEnd(groupTraces(traces)).groups.map(([root]) => root!.trace)).toEqual(['a', 'b']);
});

describe('the writes of a failed request', () => {
  const COMMITTED = /completed INSERT a, .* The write was committed\./;
  const REMAINS = /completed INSERT audit, .* No span shows a rollback of this write, so it may remain\./;
  const UNKNOWN = /sent INSERT a, .*no span shows whether a commit included it\. The write may remain\./;

  /** A statement is `text start duration`, in milliseconds. A lower-case word is an insert, which `!` makes fail. */
  function statementOf(description: string, n: number): Span {
    const [word = '', start, duration] = description.split(' ');
    const text = /^[a-z]/.test(word) ? `INSERT INTO ${word.replace('!', '')} (id) VALUES ($1)` : word;
    return span(`root/${n}`, Number(start), Number(start) + Number(duration), {
      kind: 'client',
      attributes: { 'db.system.name': 'postgresql', 'db.query.text': text },
      ...(word.endsWith('!') && { failed: true, message: 'deadlock detected' }),
    });
  }

  it.each<[string, string, RegExp | undefined]>([
    ['a commit in one millisecond', 'BEGIN 5 0.3, a 5 0.2, COMMIT 5 0.1', COMMITTED],
    ['a rollback in one millisecond', 'BEGIN 5 0.3, a 5 0.2, ROLLBACK 5 0.1', UNKNOWN],
    [
      'a commit, and the next transaction',
      'BEGIN 1 0.2, a 2 0.5, COMMIT 5 0.4, BEGIN 5 0.1, b 7 1, ROLLBACK 9 1',
      COMMITTED,
    ],
    ['a write that may precede its BEGIN', 'a 5 0.2, BEGIN 5 0.3, b 7 1, ROLLBACK 9 1', UNKNOWN],
    ['a write that may precede its BEGIN, and a commit', 'a 5 0.2, BEGIN 5 0.3, COMMIT 9 1', COMMITTED],
    ['a write that is too slow to precede its BEGIN', 'BEGIN 5 0.3, a 5 1.2, ROLLBACK 9 1', undefined],
    ['a write that may follow its ROLLBACK', 'BEGIN 1 0.3, b 2 1, ROLLBACK 5 0.3, a 5 0.2', UNKNOWN],
    ['a write before a slow ROLLBACK', 'BEGIN 1 0.3, a 5 0.2, ROLLBACK 5 1.3', undefined],
    ['a ROLLBACK that leaves no time after it', 'BEGIN 1 0.3, b 3 2.6, a 5 0.1, ROLLBACK 5 0.5', undefined],
    ['a write that may lie between two transactions', 'BEGIN 1 0.3, a 5 0.2, ROLLBACK 5 0.3, BEGIN 5 0.8', UNKNOWN],
    ['a write in either of two transactions', 'BEGIN 1 0.3, COMMIT 5 0.2, BEGIN 5 0.2, a 5 0.2, ROLLBACK 9 1', UNKNOWN],
    ['a COMMIT and a ROLLBACK in either order', 'BEGIN 1 1, a 3 1, COMMIT 5 0.3, BEGIN 5 0.1, ROLLBACK 5 0.2', UNKNOWN],
    ['a write before a slow BEGIN', 'audit 5 0.2, BEGIN 5 1.3, b 7 1, ROLLBACK 9 1', REMAINS],
    ['a slow write after a rollback', 'BEGIN 1 0.2, a 2 0.5, ROLLBACK 5 0.2, audit 5 3', REMAINS],
    ['a fast write after a failed transaction', 'BEGIN 1 0.2, a! 2 0.5, ROLLBACK 5 0.4, audit 5 0.2', REMAINS],
    [
      'concurrent transactions, rollback first',
      'BEGIN 1 0.6, BEGIN 1 0.9, a 1 1.1, b! 3 5, ROLLBACK 9 2, COMMIT 12 3',
      UNKNOWN,
    ],
    ['concurrent transactions, commit first', 'BEGIN 1 1, BEGIN 3 1, a 5 1, COMMIT 7 1, b 9 1, ROLLBACK 12 1', UNKNOWN],
    ['concurrent transactions that both commit', 'BEGIN 1 1, BEGIN 1 1, COMMIT 5 1, a 7 1, COMMIT 9 1', COMMITTED],
    [
      'concurrent transactions that both roll back',
      'BEGIN 1 1, BEGIN 1 1, a 3 1, ROLLBACK 5 1, b 7 1, ROLLBACK 9 1',
      undefined,
    ],
  ])('%s', (_, statements, expected) => {
    const root = span('root', 0, 20, {
      attributes: { 'http.request.method': 'POST', 'http.response.status_code': 500 },
    });
    const spans = [root, ...statements.split(', ').map(statementOf)];
    for (const order of [spans, spans.toReversed()]) {
      const writes = explainAll(order).findings.flatMap(({ kind, text }) => (kind === 'write' ? [text] : []));
      expect(writes).toEqual(expected === undefined ? [] : [expect.stringMatching(expected)]);
    }
  });
});
