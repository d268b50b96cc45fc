/** Work that a call triggers later is no reply and no clock error, and each output states a real shift. */
import { describe, expect, it } from 'vitest';
import { writeMermaid } from '../../src/formats/mermaid/write';
import { writeSvg } from '../../src/formats/svg/write';
import { sharedCopy } from '../../src/sharing/shared-copy';
import type { Attributes, Span } from '../../src/spans/span';
import { explainedOf } from '../../src/trace/span-report/explained';
import { reportLines } from '../../src/trace/span-report/report';
import { KIND } from '../../src/trace/trace';
import { open } from '../formats/drawn';
import { explainAll, span } from '../span-analysis/spans';
import { asOtlpFile } from './as-otlp';

const ROOT = span('root', 0, 200);
const CALL = { 'http.request.method': 'POST', 'url.full': 'https://tasks.example/v2/tasks/7' };
const status = (code: number): Attributes => ({ 'http.response.status_code': code });

/** The server span fits into the call, but starts 8 s after it. */
function lateCall(id: string, atMs: number, served: Attributes, result: Partial<Span> = {}, delayMs = 8000): Span[] {
  return [
    span(`root/${id}`, atMs, atMs + 40, { kind: 'client', attributes: { ...CALL, ...status(200) }, ...result }),
    span(`${id}/${id}-s`, atMs + delayMs + 10, atMs + delayMs + 30, {
      kind: 'server',
      service: 'mailer',
      name: 'send',
      attributes: served,
    }),
  ];
}

function arrowsOf(spans: readonly Span[]): string[] {
  const { trace } = open(asOtlpFile(spans));
  const sends = Array.from({ length: trace.length }, (_, event) => event).filter(
    (event) => trace.kind[event] === KIND.send,
  );
  return sends.map(
    (event) => `${trace.header.nodes[trace.node[event]!]!.id} → ${(trace.detail(event) as { to: string }).to}`,
  );
}

it.each<[string, Attributes]>([
  ['status', status(202)],
  ['path', { ...status(200), 'url.path': '/send' }],
  ['route', { ...status(200), 'http.route': '/send/:id' }],
])('takes a later server span with another %s for triggered work', (_, served) => {
  const spans = [ROOT, ...lateCall('call', 10, served)];
  expect(arrowsOf(spans)).toEqual(['web → tasks.example', 'tasks.example → web', 'tasks.example → mailer']);
  expect(explainAll(spans)).toMatchObject({ clockShifts: undefined, findings: [], after: { untilMs: 8040 } });
});

it('does not blame the call for a failure of the work that it has triggered', () => {
  const { failed, findings } = explainAll([ROOT, ...lateCall('call', 10, status(500))]);
  expect({ failed, findings }).toMatchObject({ failed: false, findings: [{ kind: 'failure', service: 'mailer' }] });
});

it.each<[string, Span[]]>([
  ['the same status and path', lateCall('call', 10, { ...status(200), 'url.path': '/v2/tasks/7' })],
  ['a route of its path', lateCall('call', 10, { ...status(200), 'http.route': '/tasks/{id}' })],
  ['a second call with that offset', [...lateCall('call', 10, status(202)), ...lateCall('other', 100, status(200))]],
])('corrects the clock of a server with %s', (_, calls) => {
  expect(explainAll([ROOT, ...calls]).clockShifts).toEqual([{ lane: 'mailer', aheadMs: 7990 }]);
  expect(arrowsOf([ROOT, ...calls])).toContain('mailer → web');
});

it('takes two calls with different delays for triggered work', () => {
  const served = { ...status(200), 'url.path': '/send' };
  const spans = [ROOT, ...lateCall('call', 10, served), ...lateCall('other', 100, served, {}, 3000)];
  expect(arrowsOf(spans).filter((arrow) => arrow.includes('mailer'))).toEqual(Array(2).fill('tasks.example → mailer'));
});

it('keeps the late reply of a call that timed out', () => {
  const timeout = { attributes: CALL, failed: true, message: 'timeout' };
  const spans = [ROOT, ...lateCall('call', 10, { ...status(200), 'url.path': '/send' }, timeout)];
  expect(arrowsOf(spans)).toEqual(['web → mailer', 'mailer → web']);
});

describe.each(['corrected', 'recorded'] as const)('with %s times', (times) => {
  const trace = sharedCopy(open(asOtlpFile([ROOT, ...lateCall('call', 10, status(200))]), { times }).trace);
  const outputs: [string, () => Iterable<string>][] = [
    ['the report', () => reportLines(explainedOf(trace)!.explanation)],
    ['Mermaid text', () => writeMermaid(trace, { story: true })],
    ...(['space-time', 'sequence', undefined] as const).map((view): [string, () => Iterable<string>] => [
      `the picture of the view ${view}`,
      () => writeSvg(trace, { story: view !== undefined, view }),
    ]),
  ];
  it.each(outputs)('%s says whether they are shifted', (_, write) => {
    const text = [...write()]
      .join(' ')
      .replace(/<[^>]*>|#58;/g, ' ')
      .replace(/[\s:]+/g, ' ');
    expect(text.includes('Times are shifted to correct clock skew mailer 7.99 s earlier.')).toBe(times === 'corrected');
  });
});
