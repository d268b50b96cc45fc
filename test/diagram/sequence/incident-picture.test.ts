/** The signs of an incident's sequence diagram, and its broker among all events. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import type { SequenceDiagram } from '../../../src/diagram/content/sequence/rows';
import type { SequencePart } from '../../../src/diagram/content/sequence/selection';
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import { overlap } from '../../../src/diagram/layout/occupied';
import { layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import { rowName } from '../../../src/diagram/sequence/row-name';
import { mapSpans } from '../../../src/formats/spans/map';
import { svgTextOf } from '../../../src/formats/svg/node-text';
import { recordingStoryOptions } from '../../../src/formats/svg/story';
import { createTraceBuilder } from '../../../src/trace/builder';
import { explainedOf } from '../../../src/trace/span-report/explained';
import type { Trace } from '../../../src/trace/trace';
import { fixture } from '../../formats/drawn';
import { spanFile } from '../../span-analysis/spans';
import { reportMarkdown, writeMermaid, writeSvg } from '../../writers';
import { recorded, traceOfSpans } from '../timeline/drawn';
import type { SpanSketch } from '../timeline/drawn';

const shop = spanFile(Buffer.from(fixture('brokers/rabbitmq.otlp.jsonl.gz')))!;

/** The README of the fixture says what happened to each order. */
function order(id: number): Trace {
  const { trace } = shop.logs.find(({ fields }) => Number(fields['orderId']) === id)!;
  const builder = createTraceBuilder({ title: '', source: 'otlp' });
  runToEnd(
    mapSpans(shop.traces.find(({ summary }) => summary.trace === trace)!.spans, builder, { explain: { others: [] } }),
  );
  return builder.trace;
}

const diagramOf = (trace: Trace, part: SequencePart = { story: true }): SequenceDiagram =>
  sequenceDiagramOf(runToEnd(sceneOf(trace)), part);
const namesOf = (diagram: SequenceDiagram): string[] => diagram.rows.map((_, k) => rowName(diagram, k));
const svgOf = (diagram: SequenceDiagram): string =>
  svgTextOf(drawSequence(layOutSequence(diagram, { widthPx: 900 }), { opensFolds: true }));

describe.each([true, false])('with story: %s', (story) => {
  it('publishes a message again after the update that failed', () => {
    const names = namesOf(diagramOf(order(9), { story })).filter((name) => name.startsWith('orders to'));
    expect(names.join('\n')).toMatch(
      /rabbitmq: order\.placed[^]*UPDATE relay[^]*rabbitmq: order\.placed · again, with the same ID/,
    );
  });

  it('delivers a message again from the broker, and draws the killed handler dashed', () => {
    const diagram = diagramOf(order(10), { story });
    expect(namesOf(diagram).join('\n')).toMatch(
      /its span is missing[^]*INSERT shipments[^]*^rabbitmq to shipping.*order\.placed/m,
    );
    expect(diagram.bars.filter(({ look }) => look === 'missing')).toHaveLength(1);
    expect(diagram.heads.filter(({ icon }) => icon === 'queue').map(({ name }) => name)).toEqual([['rabbitmq']]);
  });
});

it('draws the status 402 of a request below the call that caused it', () => {
  const attributes = { 'http.request.method': 'POST', 'http.response.status_code': 402 };
  const names = namesOf(
    diagramOf(
      traceOfSpans([
        { on: 'web', kind: 'server', name: 'POST /orders', ms: [0, 100], attributes },
        { on: 'web', kind: 'client', name: 'charge', peer: 'bank', parent: 0, ms: [10, 20], failed: true },
      ]),
    ),
  );
  expect(names.filter((name) => name.includes('402'))).toEqual([expect.stringMatching(/^web to client.*402/)]);
  expect(names.join('\n')).toMatch(/POST \/orders[^]*charge[^]*402/);
});

it('says that the error below the publish of a retry is the end of its handler', () => {
  const attributes = {
    'messaging.system': 'celery',
    'messaging.destination.name': 'mail',
    'messaging.message.id': 'm',
  };
  const names = namesOf(
    diagramOf(
      traceOfSpans([
        { on: 'web', kind: 'producer', ms: [0, 1], attributes },
        { on: 'worker', kind: 'consumer', parent: 0, ms: [10, 30], attributes, failed: true, message: 'no route' },
        { on: 'worker', kind: 'producer', parent: 1, ms: [20, 21], attributes },
        { on: 'worker', kind: 'consumer', parent: 2, ms: [1000, 1030], attributes },
      ]),
    ),
  );
  expect(names.join('\n')).toMatch(/^worker to celery.*\n.*handler ends with.*no route/m);
});

it('numbers a repeated write in two colours, and rings its second run', () => {
  const { result, rows, sentence } = diagramOf(order(9));
  const writes = rows.filter(({ signs }) => signs?.ordinal !== undefined);
  expect(writes.map(({ isRinged, paragraphs, signs }) => [paragraphs[0], signs!.ordinal, isRinged])).toEqual([
    ['INSERT shipments', 1, false],
    ['INSERT shipments', 2, true],
  ]);
  expect(writes[0]!.colour).not.toBe(writes[1]!.colour);
  expect([result!.look, sentence!.look]).toEqual(['failure', 'failure']);
});

it('has a named button for each fold, which adds its calls', () => {
  const trace = order(9);
  const buttons = [
    ...svgOf(diagramOf(trace)).matchAll(
      /data-fold="(\w+)" role="button" tabindex="0" aria-label="Show (?:all )?(\d+)/g,
    ),
  ];
  const arrowCount = (opened: number[]): number =>
    diagramOf(trace, { story: true, incidentChoice: { opened } }).rows.filter(({ is }) => is === 'arrow').length;
  expect(buttons.length).toBeGreaterThan(1);
  expect(buttons.at(-1)![1]).toBe('all');
  for (const [, id, count] of buttons.slice(0, -1))
    expect(arrowCount([Number(id)]) - arrowCount([])).toBe(Number(count));
  expect([...writeSvg(trace, recordingStoryOptions(trace, undefined))].join('')).not.toContain('data-fold');
});

it.each([5, 7, 9, 10, 12])('lets no two rows of order %i overlap', (id) => {
  for (const widthPx of [500, 900]) {
    const layout = layOutSequence(diagramOf(order(id)), { widthPx });
    const parts = layout.boxes.flatMap((box, row) => box.parts.map((part) => ({ ...part, row })));
    expect(parts.filter((a) => a.right > layout.widthPx || parts.some((b) => a.row < b.row && overlap(a, b)))).toEqual(
      [],
    );
  }
});

it('slopes a call that arrives after a later one', () => {
  const call = (name: string, ms: number): SpanSketch => ({ on: 'web', kind: 'client', name, parent: 0, ms: [ms, 90] });
  const served = (name: string, parent: number, ms: number): SpanSketch => ({
    on: 'api',
    kind: 'server',
    name,
    parent,
    ms: [ms, 80],
  });
  const trace = traceOfSpans([
    { on: 'web', kind: 'server', ms: [0, 99] },
    call('slow', 10),
    call('fast', 20),
    served('slow', 1, 60),
    served('fast', 2, 22),
  ]);
  expect([...writeMermaid(trace, { story: true })].join('')).toMatch(
    /sends slow.*to api[^]*n1->>n2: fast[^]*n1->>n2: slow/,
  );
  expect(diagramOf(trace).rows.filter((row) => row.is === 'arrow' && row.departure !== undefined)).toHaveLength(1);
});

it('has a time table in a review only if time is the subject', () => {
  const hasTable = (trace: Trace): boolean =>
    reportMarkdown(explainedOf(trace)!.explanation).includes('Where the time went');
  expect([order(9), order(1), recorded('checkout-timeout.otlp.jsonl')].map(hasTable)).toEqual([false, true, true]);
});
