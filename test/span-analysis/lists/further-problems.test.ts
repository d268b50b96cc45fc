/** A trace with an error and a double write counts for both problems. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { groupByProblem } from '../../../src/span-analysis/lists/problem-groups';
import { problemSectionLines } from '../../../src/span-analysis/lists/problem-section';
import { queryTraces } from '../../../src/span-analysis/lists/trace-query';
import { searchTextOf } from '../../../src/span-analysis/lists/trace-search';
import { summarizeTrace } from '../../../src/span-analysis/trace-list';
import type { ListedTrace } from '../../../src/span-analysis/trace-list';
import { span } from '../spans';

const http = (status: number) => ({
  'http.request.method': 'POST',
  'url.full': 'http://bank/charges',
  'http.response.status_code': status,
});
const INSERT = { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO charges (id) VALUES ($1)' };

/** Both attempts run the insert. The request ends with the status of the second one. */
function retried(trace: string, lastStatus: number): ListedTrace {
  const attempts = [500, lastStatus].flatMap((status, n) => {
    const [at, attributes, service] = [100 * n, http(status), 'bank'];
    const failure = status === 500 && { failed: true, message: 'the mail server is down' };
    return [
      span(`root/call${n}`, at + 1, at + 90, { trace, kind: 'client', attributes }),
      span(`call${n}/run${n}`, at + 2, at + 88, {
        trace,
        kind: 'server',
        service,
        name: 'run',
        attributes,
        ...failure,
      }),
      span(`run${n}/insert${n}`, at + 5, at + 9, { trace, kind: 'client', service, attributes: INSERT }),
    ];
  });
  const spans = [span('root', 0, 200, { trace, attributes: http(lastStatus) }), ...attempts];
  return { spans, summary: runToEnd(summarizeTrace(spans)) };
}

const traces = [retried('failed', 500), retried('succeeded', 200)];
const summaries = traces.map(({ summary }) => summary);

it('counts the double write of a failed request', () => {
  expect(groupByProblem(summaries).map(({ problem, count }) => `${count} × ${problem.kind}`)).toEqual([
    '1 × failure',
    '2 × may have written twice',
  ]);
  expect(problemSectionLines(summaries)).toContain('Problems in 2 of 2 traces');
});

it('lists that request under each of its problems', () => {
  const searchable = traces.map((trace) => ({
    ...trace,
    searchText: () => searchTextOf(trace.summary, trace.spans, []),
  }));
  const tracesOf = (problem: string): string[] =>
    runToEnd(queryTraces(searchable, { from: 0, count: 9, problem })).traces.map(({ trace }) => trace);
  expect(groupByProblem(summaries).map(({ problem }) => tracesOf(problem.key))).toEqual([
    ['failed'],
    ['failed', 'succeeded'],
  ]);
});
