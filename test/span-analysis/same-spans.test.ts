// @module-tag slow
/** What must not matter: the same spans as the rows of a database, and through the receiver. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import type { SpanReadOptions } from '../../src/formats/spans/read';
import { explanationJson } from '../../src/span-analysis/json';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import { explainedOf } from '../../src/trace/span-report/explained';
import { reportLines } from '../../src/trace/span-report/report';
import type { Trace } from '../../src/trace/trace';
import { root } from '../bundled';
import { fixture, open } from '../formats/drawn';
import { LOSSY_ROW_DIALECTS, ROW_DIALECTS } from '../formats/spans/row-dialects';
import { receivedDiagram } from '../receiver/diagram';
import { batchOf } from '../receiver/requests';
import { sampleOf, seeds } from '../sampling';
import { encode } from './programs/encode';
import { generateProgram } from './programs/generate';
import { interpret } from './programs/interpret';
import { spanFile } from './spans';

const RECORDED = readdirSync(join(root, 'test', 'fixtures', 'recorded'))
  .filter((name) => name.endsWith('.otlp.jsonl.gz') && !name.startsWith('200-'))
  .map((name) => `recorded/${name}`);
const LINKED = ['spans/linked.otlp.jsonl', 'spans/batch.otlp.jsonl', 'spans/two-hosts.otlp.jsonl'];

function textOf(path: string): string {
  return new TextDecoder().decode(path.endsWith('.gz') ? gunzipSync(fixture(path)) : fixture(path));
}

function programFile(seed: number): string {
  const program = generateProgram(seed);
  return encode(interpret(program).spans, { ...program.spelling, format: 'otlp' });
}

const tracesOf = (text: string) => spanFile(new TextEncoder().encode(text)).traces;
const reportsOf = (text: string): object[] =>
  tracesOf(text).map(({ spans }) => explanationJson(runToEnd(analyzeSpans(spans)), spans, []));

describe.each(Object.entries(ROW_DIALECTS))('as %s', (_, write) => {
  function expectSameReports(otlp: string, name: string): void {
    const spans = [...new Set(tracesOf(otlp).flatMap((trace) => trace.spans))];
    expect(open(write(spans)).problems, name).toEqual([]);
    expect(reportsOf(write(spans)), name).toEqual(reportsOf(otlp));
  }

  it('generated programs have the same reports', () => {
    for (const seed of seeds(500)) expectSameReports(programFile(seed), `seed ${seed}`);
  });

  it('recorded requests have the same reports', { tags: 'slow' }, () => {
    for (const path of [...sampleOf(RECORDED), ...LINKED]) expectSameReports(textOf(path), path);
  });
});

it.each(Object.entries(LOSSY_ROW_DIALECTS))('as %s, generated programs have the same reports', (_, write) => {
  const linesOf = (text: string): string[] => reportLines(explainedOf(open(text).trace)!.explanation);
  for (const seed of seeds(500)) {
    const otlp = programFile(seed);
    expect(linesOf(write(tracesOf(otlp).flatMap(({ spans }) => spans))), `seed ${seed}`).toEqual(linesOf(otlp));
  }
});

describe('through the receiver', () => {
  /** The events, the clocks and the report. Only a live report says that more spans can arrive. */
  function contentOf(trace: Trace): object {
    const { header, length, t, node, kind, label, labels } = trace;
    const events = Array.from({ length }, (_, i) => [t[i], header.nodes[node[i]!]!.id, kind[i], labels[label[i]!]]);
    const report = reportLines({ ...explainedOf(trace)!.explanation, isLive: false });
    // A saved file groups the spans by process, which changes the order of simultaneous events and findings.
    return { events: events.map(String).sort(), clocks: header.clocks, report: report.toSorted() };
  }

  /** Sends each request twice, as an exporter does after a timeout. */
  async function expectSameTraces(otlp: string, name: string): Promise<void> {
    const diagram = receivedDiagram();
    const requests = otlp
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as object);
    for (const request of requests) {
      if ('resourceLogs' in request) diagram.take(batchOf(request, 'logs'));
      else for (const _ of [1, 2]) diagram.take(batchOf(request));
    }
    await diagram.next();
    const { traces: listed } = await diagram.feed.list({ from: 0, count: 1000 });
    const { bytes: saved, spans } = await diagram.feed.export();
    const { traces } = spanFile(saved);
    expect(listed.map(({ trace }) => trace).sort(), name).toEqual(traces.map(({ spans }) => spans[0]!.trace).sort());
    expect(spans, name).toBe(new Set(traces.flatMap((trace) => trace.spans)).size);
    for (const { trace } of listed.slice(0, 5)) {
      const live = contentOf((await diagram.next(trace)).trace);
      const options: SpanReadOptions = { trace };
      expect(contentOf(open(saved, options).trace), name).toEqual(live);
      expect(contentOf(open(otlp, options).trace), name).toEqual(live);
      expect(contentOf(open((await diagram.feed.export('selected')).bytes, options).trace), name).toMatchObject({
        events: (live as { events: unknown }).events,
      });
    }
  }

  it('generated programs have the same events, clocks and reports', { tags: 'slow' }, async () => {
    for (const seed of seeds(500)) await expectSameTraces(programFile(seed), `seed ${seed}`);
  });

  it('recorded requests have the same events, clocks and reports', { tags: 'slow' }, async () => {
    for (const path of sampleOf(RECORDED)) await expectSameTraces(textOf(path), path);
  });

  it('linked requests and skewed clocks are the same', async () => {
    for (const path of LINKED) await expectSameTraces(textOf(path), path);
  });
});
