/** A batch is analysed once and counted once, and its work for one request is no finding of another. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import { createRequestSummarizer } from '../../src/span-analysis/batches/request-summaries';
import { createTraceSplitter } from '../../src/span-analysis/batches/trace-splitter';
import { groupByProblem } from '../../src/span-analysis/lists/problem-groups';
import { problemSectionLines } from '../../src/span-analysis/lists/problem-section';
import { searchTextOf } from '../../src/span-analysis/lists/trace-search';
import { overlapsOf } from '../../src/span-analysis/overlaps/overlaps';
import { listTraces, summarizeTrace } from '../../src/span-analysis/trace-list';
import type { ListedTrace } from '../../src/span-analysis/trace-list';
import type { Log, Span } from '../../src/spans/span';
import { groupTraces } from '../../src/spans/trace-groups';
import { sharedBatchText } from '../../src/trace/queues/batch-text';
import type { Explanation } from '../../src/trace/span-report/explanation';
import { findingText } from '../../src/trace/span-report/text';
import { span } from './spans';

/** How the work for a message says which one it is. */
type Naming = 'attribute' | 'message' | 'link' | 'log' | 'none';

interface Delivery {
  readonly orders: readonly number[];
  /** The orders whose work fails. */
  readonly bad?: readonly number[];
}

const QUEUE = { 'messaging.system': 'kafka', 'messaging.destination.name': 'orders' };
const INSERT = { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO mails (body) VALUES ($1)' };
const ERROR = { failed: true, message: 'no address' };
const NAMINGS: readonly Naming[] = ['attribute', 'message', 'link', 'log'];
const upTo = (count: number): number[] => Array.from({ length: count }, (_, n) => n + 1);
const sendOf = (order: number) => ({ trace: `r${order}`, id: 'send' });

/** All orders have one customer. */
function request(order: number): Span[] {
  const trace = `r${order}`;
  const attributes = { ...QUEUE, 'messaging.message.id': `m${order}` };
  return [
    span('root', order, order + 5, { trace, attributes: { 'order.id': order, 'user.id': 7 } }),
    span('root/send', order + 1, order + 2, { trace, kind: 'producer', attributes }),
  ];
}

function batch({ orders, bad = [] }: Delivery, number: number, naming: Naming): { spans: Span[]; logs: Log[] } {
  const [common, at] = [{ trace: `b${number}`, service: 'mailer' }, 10_000 * (number + 1)];
  const names = (order: number): Partial<Span> =>
    ({
      attribute: { attributes: { 'order.id': order, 'user.id': 7 } },
      message: { attributes: { 'messaging.message.id': `m${order}` } },
      link: { kind: 'consumer' as const, links: [sendOf(order)] },
      log: {},
      none: {},
    })[naming];
  const work = orders.flatMap((order, n) => {
    const [own, start] = [{ ...common, ...(bad.includes(order) && ERROR) }, at + 2 * n + 1];
    return [
      span(`batch/w${order}`, start, start + 1.5, { ...own, name: 'send mail', ...names(order) }),
      span(`w${order}/q${order}`, start, start + 1, { ...own, kind: 'client', attributes: INSERT }),
    ];
  });
  const consumer = { kind: 'consumer' as const, attributes: QUEUE, links: orders.map(sendOf) };
  const root = span('batch', at, at + 2 * orders.length + 2, { ...common, ...consumer, ...(bad.length > 0 && ERROR) });
  const logOf = (order: number): Log => ({
    ...common,
    span: `w${order}`,
    process: root.process,
    at,
    text: 'mail',
    fields: { orderId: order },
  });
  return { spans: [root, ...work], logs: naming === 'log' ? orders.map(logOf) : [] };
}

function recording(deliveries: readonly Delivery[], naming: Naming, absent?: number): { spans: Span[]; logs: Log[] } {
  const orders = [...new Set(deliveries.flatMap((each) => each.orders))].filter((order) => order !== absent);
  const batches = deliveries.map((each, number) => batch(each, number, naming));
  return {
    spans: [...orders.flatMap(request), ...batches.flatMap(({ spans }) => spans)],
    logs: batches.flatMap(({ logs }) => logs),
  };
}

function listed({ spans, logs }: { spans: Span[]; logs: Log[] }): ListedTrace[] {
  return runToEnd(listTraces(runToEnd(groupTraces(spans)).groups, logs));
}

function opened(traces: readonly ListedTrace[], trace: string): Explanation {
  const { spans, logs = [] } = traces.find(({ summary }) => summary.trace === trace)!;
  return runToEnd(analyzeSpans(spans, { logs }));
}

/** Returns the traces that each error counts. */
function errorsOf(traces: readonly ListedTrace[]): string[][] {
  const groups = groupByProblem(traces.map(({ summary }) => summary)).filter(({ problem }) => problem.error);
  return groups.map((group) => group.traces.map(({ trace }) => trace).sort());
}

it('counts a failed batch once, and each of its requests as a trace with a problem', () => {
  const { spans } = recording([{ orders: [1, 2, 3], bad: [2] }, { orders: [4] }], 'none');
  expect(problemSectionLines(listed({ spans, logs: [] }).map(({ summary }) => summary)).slice(1, 4)).toEqual([
    'Problems in 3 of 4 traces',
    expect.stringMatching(/^ {2}1 × failure in mailer/),
    expect.stringContaining('in 3 traces; those that share a batch count once'),
  ]);
});

it.for(['consumer', 'client'] as const)('keeps the root of each request if a %s span polls before it', (kind) => {
  const attributes = { ...QUEUE, 'messaging.operation.type': 'receive' };
  const poll = span('poll', 0, 20, { trace: 'b0', service: 'mailer', kind, attributes, links: [1, 2].map(sendOf) });
  const traces = listed({ spans: [poll, ...request(1), ...request(2)], logs: [] });
  expect(traces.map(({ summary }) => `${summary.trace} ${summary.name}`).sort()).toEqual(['r1 root', 'r2 root']);
  expect(opened(traces, 'r2').summary.name).toBe('root');
});

it('takes a poll and the handler of its messages as one batch', () => {
  const common = { trace: 'b0', service: 'mailer', kind: 'consumer' as const, links: [1, 2].map(sendOf) };
  const as = (operation: string) => ({ ...common, attributes: { ...QUEUE, 'messaging.operation.type': operation } });
  const consumer = [span('poll', 0, 20, as('receive')), span('poll/process', 21, 30, as('process'))];
  const traces = listed({ spans: [...request(1), ...request(2), ...consumer], logs: [] });
  expect(sharedBatchText(opened(traces, 'r1'))).toBe('This request is in a batch of 2 messages in mailer.');
});

describe.each(NAMINGS)('work that is named by its %s', (naming) => {
  const traces = listed(recording([{ orders: upTo(12), bad: [5] }], naming));

  it('fails only for the request with the bad message', () => {
    expect(errorsOf(traces)).toEqual([['r5']]);
    expect(traces[0]!.summary.trace).toBe('r5');
    expect(upTo(12).filter((order) => opened(traces, `r${order}`).findings.length > 0)).toEqual([5]);
  });

  it('stays in the picture of each request, which is told the size', () => {
    const explanation = opened(traces, 'r4');
    expect(explanation.spans.length).toBe(27);
    expect(sharedBatchText(explanation)).toBe(
      'This request is in a batch of 12 messages in mailer. 22 spans belong to other requests. ' +
        'The batch failed in the work for another request.',
    );
  });

  it('is no search result of another request', () => {
    const found = traces.filter(({ summary, spans, logs = [] }) =>
      /no address|order\.?id=5$/im.test(searchTextOf(summary, spans, logs)),
    );
    expect(found.map(({ summary }) => summary.trace)).toEqual(['r5']);
  });

  it('counts two bad messages twice', () => {
    expect(errorsOf(listed(recording([{ orders: upTo(4), bad: [2, 3] }], naming)))).toEqual([['r2', 'r3']]);
  });
});

it('counts each failed batch once if no span names a message', () => {
  const traces = listed(
    recording([{ orders: [1, 2, 3], bad: [2] }, { orders: [4, 5], bad: [5] }, { orders: [6, 7] }], 'none'),
  );
  expect(errorsOf(traces).flat()).toHaveLength(2);
  expect(upTo(7).filter((order) => opened(traces, `r${order}`).findings.length > 0)).toEqual([1, 2, 3, 4, 5]);
});

it('opens the request whose message also fails alone', () => {
  const alone = [1, 2, 3].map((order) => ({ orders: [order], bad: order === 2 ? [2] : [] }));
  const traces = listed(recording([{ orders: [1, 2, 3], bad: [2] }, ...alone], 'none'));
  expect(groupByProblem(traces.map(({ summary }) => summary))).toMatchObject([{ count: 1, worst: { trace: 'r2' } }]);
});

const textsOf = (traces: readonly ListedTrace[], trace: string): string[] =>
  opened(traces, trace).findings.map((finding) => findingText(finding));

describe.each(NAMINGS)('a failed batch that is delivered again, with work named by its %s', (naming) => {
  const failing = { orders: [1, 2, 3], bad: [2] };
  /** Each message then has a consumer span of its own, which succeeds or fails alone. */
  const hasOwnDelivery = naming === 'link';

  it('lists its error although the redelivery succeeds', () => {
    const { spans, logs } = recording([failing, { orders: [1, 2, 3] }], naming);
    const traces = listed({ spans: spans.filter(({ trace, id }) => trace !== 'b0' || id !== 'q2'), logs });
    const listedTraces = groupByProblem(traces.map(({ summary }) => summary)).flatMap((group) => group.traces);
    expect(listedTraces.map(({ trace }) => trace)).toContain('r2');
    expect(textsOf(traces, 'r2').join(' ')).toContain('no address');
    if (hasOwnDelivery) return;
    expect(errorsOf(traces)).toEqual([['r2']]);
    expect(textsOf(traces, 'r1')[0]).toMatch(/twice.* 1 of those batches failed in the work for another request\./);
  });

  it.skipIf(hasOwnDelivery)('blocks the other messages, and still counts once', () => {
    const { spans, logs } = recording([failing, failing, failing], naming);
    const traces = listed({ spans: spans.filter(({ kind }) => kind !== 'client'), logs });
    expect(textsOf(traces, 'r3').join(' ')).toMatch(
      /delivered 3 times.* 3 of those batches failed in the work for another request\. No delivery succeeded\./,
    );
    expect([traces[0]!.summary.trace, errorsOf(traces)]).toEqual(['r2', [['r2']]]);
  });
});

describe('a write that names no message, in a failed batch', () => {
  /** The first batch stops after the write for order 1. */
  const textsAfter = (...later: readonly Delivery[]): string => {
    const { spans } = recording([{ orders: [1, 2, 3], bad: [2] }, ...later], 'none');
    const reached = spans.filter(({ trace, id }) => trace !== 'b0' || !/^(?:q2|[qw]3)$/.test(id));
    return textsOf(listed({ spans: reached, logs: [] }), 'r3').join(' ');
  };

  it('is no write for a message that the batch may not have reached', () => {
    expect(textsAfter({ orders: [3] })).toContain('delivered twice');
    expect(textsAfter({ orders: [3] })).not.toMatch(/written|ran twice|write seen/);
  });

  it('may be repeated if the whole batch is', () => {
    expect(textsAfter({ orders: [1, 2, 3] })).toContain('may have written twice');
  });
});

it.each([
  ['no address for order 3', 'r3'],
  ['orderId=2 has no address', 'r2'],
  ['no address for user 7 in line 3', undefined],
])('opens the request that the list of problems names, after the error “%s”', (message, named) => {
  const { spans } = recording([{ orders: [1, 2, 3] }], 'none');
  const failed = spans.map((each) => (each.id === 'batch' ? { ...each, failed: true, message } : each));
  const traces = listed({ spans: failed, logs: [] });
  expect(errorsOf(traces)).toEqual([[named ?? traces[0]!.summary.trace]]);
  expect(errorsOf(traces)).toEqual([[traces[0]!.summary.trace]]);
});

it('takes no statement of its own batch for that of a request at the same time', () => {
  const traces = listed(recording([{ orders: [1, 2, 3], bad: [2] }], 'attribute'));
  for (const { spans } of traces) {
    const statement = spans.findIndex(({ id }) => id === 'q2');
    expect(runToEnd(overlapsOf(spans, statement, traces))?.requests).toEqual([]);
  }
});

it('lists the failure for a request that the recording lacks', () => {
  expect(errorsOf(listed(recording([{ orders: [1, 2, 3], bad: [2] }], 'attribute', 2)))).toEqual([['b0']]);
});

it('shows the outline of a very large batch with each request', { tags: 'slow' }, () => {
  const { spans, logs } = recording([{ orders: upTo(230), bad: [200] }], 'attribute');
  const { groups, linkHoleOf } = runToEnd(groupTraces(spans));
  const traces = runToEnd(listTraces(groups, logs));
  expect(errorsOf(traces)).toEqual([['r200']]);
  expect(opened(traces, 'r1')).toMatchObject({ findings: [], batches: [{ size: 230, failedForOthers: true }] });
  expect(linkHoleOf('r1')).toContain('only 3 of its 461 spans are shown');
});

it.each([...NAMINGS, 'none'] as const)(
  'lists each request as its own analysis does, with work named by %s',
  (naming) => {
    const deliveries = [
      { orders: upTo(12) },
      { orders: [13, 14, 15], bad: [14] },
      { orders: [13, 14, 15, 16] },
      { orders: [17, 18] },
      { orders: [18, 19] },
    ];
    for (const { summary, spans, logs = [] } of listed(recording(deliveries, naming))) {
      const { status, problem, us, spans: count } = runToEnd(summarizeTrace(spans, { logs }));
      expect([summary.trace, summary.status, summary.problem?.key, summary.us, summary.spans]).toEqual([
        summary.trace,
        status,
        problem?.key,
        us,
        count,
      ]);
    }
  },
);

it.each([[[]], [[3]]])('analyses a batch once, with the bad messages %j', (bad) => {
  let analyses = 0;
  const summarize = createRequestSummarizer((spans, options) => {
    analyses += Number(spans.some(({ trace }) => trace === 'b0'));
    return summarizeTrace(spans, options);
  });
  const split = createTraceSplitter(new Map());
  for (const group of runToEnd(groupTraces(recording([{ orders: upTo(20), bad }], 'none').spans)).groups)
    runToEnd(summarize(split(group)));
  expect(analyses).toBe(1);
});

describe('beyond the limit of linked traces', () => {
  const attempt = (job: number, number: number, failed: boolean): Span => {
    const attributes = { ...QUEUE, 'messaging.message.id': `job${job}` };
    const own = { trace: `j${job}-${number}`, service: 'worker', kind: 'consumer' as const, links: [sendOf(1)] };
    return span('job', 100 * number, 100 * number + 9, { ...own, attributes, ...(failed && ERROR) });
  };

  it('keeps the successful redelivery of a failed job', () => {
    const spans = [...request(1), ...upTo(150).map((job) => attempt(job, 1, job === 99)), attempt(99, 2, false)];
    expect(runToEnd(groupTraces(spans)).groups[0]!.map(({ trace }) => trace)).toEqual(
      expect.arrayContaining(['j99-1', 'j99-2']),
    );
  });

  it('gives each omitted job one entry', () => {
    const spans = [...request(1), ...upTo(40).flatMap((job) => upTo(3).map((number) => attempt(job, number, true)))];
    expect(runToEnd(groupTraces(spans)).groups.map(({ length }) => length)).toEqual([101, ...Array<number>(7).fill(3)]);
  });
});

it('lists the error that fails a batch, although its redelivery may repeat the writes of each request', () => {
  const { spans } = recording([{ orders: upTo(3), bad: [2] }, { orders: upTo(3) }], 'attribute');
  const traces = listed({ spans, logs: [] });
  const groups = groupByProblem(traces.map(({ summary }) => summary));
  expect(groups.map(({ problem }) => problem.error?.message ?? problem.kind)).toEqual([
    'no address',
    'may have written twice',
  ]);
  expect([traces[0]!.summary.trace, groups[0]!.worst.trace]).toEqual(['r2', 'r2']);
});

it('lists the error and the code line of a failed batch, and also the write that it is certain to repeat', () => {
  const { spans } = recording([{ orders: upTo(3), bad: [1] }, { orders: upTo(3) }], 'link');
  const code = { 'code.file.path': '/app/mail.js', 'code.line.number': 7 };
  const failingAfterWrite = spans.flatMap((each): Span[] => {
    if (each.id === 'w1') return [{ ...each, attributes: { ...each.attributes, ...code } }];
    if (each.id !== 'q1') return [each];
    const [start, end] = [each.start! / 1e6, each.end! / 1e6];
    const statement = (text: string, from: number, to: number): Span =>
      span(`w1/${text}`, from, to, {
        trace: each.trace,
        service: 'mailer',
        kind: 'client',
        attributes: { ...INSERT, 'db.query.text': text },
      });
    return [
      statement('BEGIN', start, start + 0.1),
      statement(INSERT['db.query.text'], start + 0.2, end),
      statement('COMMIT', end + 0.1, end + 0.2),
    ];
  });
  const summaries = listed({ spans: failingAfterWrite, logs: [] }).map(({ summary }) => summary);
  const report = problemSectionLines(summaries).join('\n');
  expect(report).toMatch(/1 × failure in mailer.*“no address”\n +at \/app\/mail\.js:7/);
  expect(report).toMatch(/× written twice in mailer/);
});
