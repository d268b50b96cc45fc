// @module-tag slow
/** The promises of the steps and the pictures, checked on generated programs. The oracle is their interpreter. */
import { describe, expect, it } from 'vitest';
import type { SvgOptions } from '../../src/formats/svg/options';
import { recordingStoryOptions } from '../../src/formats/svg/story';
import { explainedOf } from '../../src/trace/span-report/explained';
import { findingText } from '../../src/trace/span-report/text';
import { storyEvents } from '../../src/trace/story/story';
import type { Trace } from '../../src/trace/trace';
import { mainRowOf } from '../../src/diagram/timeline/highlight';
import { layOutLanes, rowExtent } from '../../src/diagram/timeline/lane-layout';
import { initialSelection } from '../../src/trace/span-report/selection';
import { draw, timelineOf, traceOfSpans, wordsOf } from '../diagram/timeline/drawn';
import type { SpanSketch } from '../diagram/timeline/drawn';
import { open } from '../formats/drawn';
import { freshSeeds } from '../sampling';
import { encode } from './programs/encode';
import { generateProgram } from './programs/generate';
import type { Fact } from './programs/generate';
import { REASON, interpret } from './programs/interpret';
import type { Execution } from './programs/interpret';
import { counterexample } from './programs/shrink';
import { ROOT, call, told } from './told';
import { writeMermaid, writeSvg } from '../writers';

/** The visible text of each view's picture, with its lines joined. */
const PICTURES: { readonly [view: string]: (trace: Trace) => string } = {
  timeline: (trace) => svgText(trace, { story: true, timeDirection: 'right' }),
  'timeline in the editor': editorText,
  tree: (trace) => svgText(trace, { tree: { folds: undefined } }),
  sequence: (trace) => svgText(trace, recordingStoryOptions(trace, 'sequence')),
  Mermaid: (trace) => mermaidOf(trace).replaceAll('<br/>', ' '),
};

/** The editor scrolls to the row of its first selection. */
function editorText(trace: Trace): string {
  const timeline = timelineOf(trace);
  const row = mainRowOf(timeline, initialSelection(timeline.explanation));
  const rowPx = rowExtent(timeline, layOutLanes(timeline, undefined, 2000), row)?.top ?? 0;
  return wordsOf(draw(timeline, { widthPx: 640, heightPx: 2000, top: Math.max(0, rowPx - 1800) })).join(' ');
}

function svgText(trace: Trace, options: SvgOptions): string {
  const visible = [...writeSvg(trace, options)].join('').replace(/<(title|style|desc)>[^]*?<\/\1>/g, '');
  return visible.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
}

function mermaidOf(trace: Trace): string {
  return [...writeMermaid(trace, { story: true, events: storyEvents(trace) })].join('');
}

function viewsWithout(trace: Trace, text: string): string[] {
  return Object.keys(PICTURES).filter((view) => !PICTURES[view]!(trace).includes(text));
}

function check(property: (execution: Execution, trace: Trace) => string[], fact?: Fact): void {
  const found = counterexample(freshSeeds(1000), (execution, file) => property(execution, open(file).trace), fact);
  expect(found).toBeUndefined();
}

describe('a generated program', { timeout: 600_000 }, () => {
  it('has the reason of its first finding as a label in each view, and in a step', () => {
    check((_, trace) => {
      const [first] = explainedOf(trace)!.explanation.findings;
      if (first === undefined || !findingText(first).includes(REASON)) return [];
      const hasStep = told(trace).captions.some((caption) => caption.includes(REASON));
      const missing = viewsWithout(trace, REASON);
      return [...missing, ...(hasStep ? [] : ['steps'])].map((view) => `no reason in: ${view}`);
    }, 'reason');
  });

  it('has the reason of a failed request in a picture that marks a repeated write', () => {
    const program = generateProgram(481_718, 'reason');
    expect(viewsWithout(open(encode(interpret(program).spans, program.spelling)).trace, REASON)).toEqual([]);
  });

  it('has the whole reason of a query among parallel statements, in a narrow timeline', () => {
    const program = generateProgram(417_648, 'reason');
    const { trace } = open(encode(interpret(program).spans, program.spelling));
    expect(PICTURES['timeline in the editor']!(trace)).toContain(REASON);
  });

  it('has the reason in the step of a call whose outer client span only restates the status', () => {
    const program = generateProgram(855_915, 'reason');
    const { trace } = open(encode(interpret(program).spans, program.spelling));
    const attempt = told(trace).captions.find((caption) => caption.includes('(attempt 2 of 3)'));
    expect(attempt).toContain(REASON);
  });

  it('has the share of a concurrent leaf whose request had a rejected attempt', () => {
    const program = generateProgram(759_614, 'slow');
    const { trace } = open(encode(interpret(program).spans, program.spelling));
    expect(told(trace).captions).toContainEqual(expect.stringMatching(/compute debabago.* for 98% of the total time/));
  });

  it('has the slow leaf behind two nested waits in each view', () => {
    const program = generateProgram(162_590, 'slow');
    const { trace } = open(encode(interpret(program).spans, program.spelling));
    expect(viewsWithout(trace, 'compute debabani')).toEqual([]);
  });

  it('has its slow leaf in each view, and one step with a share', () =>
    check(({ planted, spans: [root] }, trace) => {
      if (planted === undefined || planted.spans.some(({ end }) => end > root!.end)) return [];
      const { name } = planted.leaf;
      const { captions } = told(trace);
      const shares = captions.filter((caption) => caption.includes('of the total time'));
      return [
        ...viewsWithout(trace, name).map((view) => `no slow leaf in: ${view}`),
        ...(captions.some((caption) => caption.includes(name)) ? [] : ['no step has the slow leaf']),
        ...(shares.some((caption) => caption.includes(name) || planted.spans.length > 1)
          ? []
          : [`the share is in: ${shares.join(' | ')}`]),
      ];
    }, 'slow'));

  it('tells each call once, and no short inner span', () =>
    check(({ calls, spans }, trace) => {
      const { captions, explanation } = told(trace);
      const starts = captions.filter((caption) => / calls (?!postgresql|redis)/.test(caption.split('. ')[0]!));
      const countIn = (caption: string): number => Number(/^[^.]* (\d+) times/.exec(caption)?.[1] ?? 1);
      const count = starts.reduce((sum, caption) => sum + countIn(caption), 0);
      // A trace without calls has all its spans as steps.
      const hasCalls = spans.some(({ kind }) => kind === 'client');
      const isFolded = captions.some((caption) => caption.includes('Together'));
      const short = spans.filter(
        ({ kind, start, end, error }) =>
          kind === 'internal' && error === undefined && (end - start) * 1000 < explanation.summary.us / 100,
      );
      const isStep = ({ name }: { name: string }): boolean =>
        captions.some((caption) => caption.includes(` runs “${name}”.`));
      const isOnlyShort = ({ name }: { name: string }): boolean =>
        spans.every((span) => span.name !== name || short.includes(span));
      return [
        ...(count === calls.length || (isFolded && count < calls.length)
          ? []
          : [`${calls.length} calls in ${count} steps`]),
        ...(hasCalls && explanation.after === undefined
          ? short
              .filter(isOnlyShort)
              .filter(isStep)
              .map(({ name }) => `${name} is a step`)
          : []),
        ...captions.filter((caption) => / {2}| [.,:]|“”|undefined/.test(caption)),
      ];
    }));

  it('has its lanes in the order of the calls, and no overtaken message', () =>
    check(({ calls, spans }, trace) => {
      const source = mermaidOf(trace);
      const lanes = [...source.matchAll(/participant \w+ as (?!client$)(\w+)$/gm)].map((match) => match[1]!);
      const byId = new Map(spans.map((span) => [span.id, span]));
      const isBackground = (span: (typeof spans)[number] | undefined): boolean =>
        span !== undefined &&
        ((span.kind !== 'server' && span.end > spans[0]!.end + 5) || isBackground(byId.get(span.parent ?? '')));
      // Background calls follow all others.
      const orderOf = ({ server }: (typeof calls)[number]): number => server.start + (isBackground(server) ? 1e9 : 0);
      const firstCall = (service: string): number =>
        Math.min(...calls.filter(({ server }) => server.service === service).map(orderOf));
      const called = lanes.map(firstCall).filter(Number.isFinite);
      // Only a queue has different latencies.
      const hasQueue = spans.some(({ kind }) => kind === 'consumer');
      const isOrdered = lanes[0] === 'web' && called.every((ms, k) => k === 0 || ms >= called[k - 1]!);
      return [
        ...(isOrdered ? [] : [lanes.join()]),
        ...(source.includes('overtaken') && !hasQueue ? ['overtaken'] : []),
      ];
    }));
});

describe('the lanes', () => {
  it('follow the calls if the clock of a callee is behind', () => {
    const span = (service: string, id: number, kind: string, ms: number, durationMs: number): object => ({
      ...{ traceId: 'a'.repeat(16), id: `${id}`.repeat(16), name: 'post', kind },
      ...{ parentId: id === 1 ? undefined : `${id - 1}`.repeat(16), localEndpoint: { serviceName: service } },
      ...{ timestamp: 1.8e15 + ms * 1000, duration: durationMs * 1000 },
    });
    const file = [
      span('browser', 1, 'CLIENT', 0, 100),
      span('proxy', 2, 'SERVER', 1, 98),
      span('proxy', 3, 'CLIENT', 2, 96),
      span('cart', 4, 'SERVER', -500, 94),
    ];
    expect(mermaidOf(open(JSON.stringify(file)).trace)).toMatch(/as browser.*\n.* as proxy.*\n.* as cart/);
  });

  it('have a shared database after its last caller', () => {
    const trace = traceOfSpans([
      ROOT,
      call('read', 1, 2),
      call('charge', 10, 50, { peer: 'pay' }),
      { on: 'pay', kind: 'server', name: 'charge', ms: [11, 49], parent: 2 },
      call('insert', 20, 30, { on: 'pay', parent: 3 }),
      call('send', 60, 70, { peer: 'mail' }),
    ]);
    expect(mermaidOf(trace)).toMatch(/as web\n.* as pay\n.* as db.*\n.* as mail/);
  });

  it('follow the calls, and not the order of the file', () => {
    const trace = traceOfSpans([ROOT, call('b', 5, 6, { peer: 'mail' }), call('a', 1, 2, { peer: 'store' })]);
    expect(mermaidOf(trace)).toMatch(/as web\n.* as store.*\n.* as mail/);
  });
});

it('puts the lanes of work that outlasts the response after those of the request', () => {
  const trace = traceOfSpans([
    ROOT,
    call('track', 1, 50_000, { peer: 'analytics' }),
    { on: 'analytics', kind: 'server', name: 'track', ms: [2, 49_999], parent: 1 },
    { on: 'analytics', kind: 'client', name: 'append', peer: 'archive', ms: [3, 4], parent: 2 },
    call('load', 10, 20, { peer: 'store' }),
  ]);
  expect(mermaidOf(trace)).toMatch(/as web\n.* as store.*\n.* as analytics.*\n.* as archive/);
});

it.each(['sequence', 'Mermaid'])('has the whole quotation of the report in a label that wraps: %s', (view) => {
  const message = `${'the send failed: '.repeat(5)}${REASON}${', and a retry failed'.repeat(5)}`;
  const failed = { failed: true, message };
  expect(PICTURES[view]!(traceOfSpans([ROOT, call('send', 1, 9000, failed)]))).toContain(REASON);
  const inner = traceOfSpans([ROOT, { on: 'cart', kind: 'server', ms: [1, 9000], parent: 0, ...failed }]);
  expect(PICTURES[view]!(inner)).toContain(REASON);
});

describe('a step', () => {
  it('tells a call once if its client span is also the parent of later work', () => {
    const { captions } = told([
      { on: 'app', kind: 'client', name: 'save', ms: [0, 40] },
      { on: 'api', kind: 'server', name: 'save', ms: [1, 31], parent: 0 },
      { on: 'app', kind: 'producer', name: 'publish', peer: 'saved', ms: [35, 36], parent: 0 },
    ]);
    expect(captions).toEqual([
      'app calls api: “save”.',
      'app publishes a message to saved: “publish”. It ends after 1 ms.',
      'The call “save” from app to api ends after 40 ms (30 ms in api). Its own time is 39 ms, or 98% of the total time.',
    ]);
  });

  it('follows the time of an inner span, and not its kind', () => {
    const { captions } = told([
      ROOT,
      { on: 'web', kind: 'server', name: 'accept', ms: [1, 2], parent: 0 },
      { on: 'web', kind: 'server', name: 'render', ms: [1000, 8500], parent: 0 },
      call('load', 9000, 9100),
    ]);
    expect(captions.slice(1, -1)).toEqual([
      'web runs “render”. It ends after 7.5 s. It takes 75% of the total time.',
      'web calls db: “load”. The call ends after 100 ms.',
    ]);
  });

  it.each([
    ['repeats that of its service', (on: string) => on],
    ['is missing', () => ''],
  ])('omits a name that %s', (_, nameOf) => {
    const { captions } = told([
      { ...ROOT, name: nameOf('web') },
      call(nameOf('cart'), 1, 9000, { peer: 'cart' }),
      { on: 'cart', kind: 'server', name: nameOf('cart'), ms: [1, 9000], parent: 1 },
    ]);
    expect(captions).toEqual([
      'web receives a request.',
      'web calls cart. The call ends after 9 s. It takes 90% of the total time.',
      'In web, the request ends after 10 s.',
    ]);
  });

  it('states no share and no reason for spans without kinds, errors or end times', () => {
    const { captions } = told([
      { on: 'web', name: 'serve', ms: [0, undefined] },
      { on: 'cart', name: 'load', ms: [1, undefined], parent: 0, failed: true },
    ]);
    expect(captions.join(' ')).not.toMatch(/%|ends after|“”/);
    expect(captions.join(' ')).toContain('web calls cart: “load”. The call fails.');
  });
});

it.each(Object.keys(PICTURES))('a truncated picture keeps the first finding: %s', { tags: 'slow' }, (view) => {
  const nameOf = (k: number): string => [...String(k)].map((digit) => 'abcdefghij'[Number(digit)]).join('');
  const calls = Array.from({ length: 1200 }, (_, k): SpanSketch => call(`load ${nameOf(k)}`, 8 * k, 8 * k + 4));
  const trace = traceOfSpans([ROOT, ...calls, call('send', 9700, 9705, { failed: true, message: REASON })]);
  expect(PICTURES[view]!(trace)).toContain(REASON);
});

describe.each(['timeline', 'timeline in the editor'])('the reason of the first finding in the %s', (view) => {
  const failed = { failed: true, message: REASON };
  const busy = call('load', 0, 9990, { peer: 'store' });

  it('has a label if its bar is merged with its neighbours', () => {
    const calls = [call('begin', 5000, 5001), call('save', 5002, 5003, failed), call('rollback', 5004, 5005)];
    expect(PICTURES[view]!(traceOfSpans([{ ...ROOT, ...failed }, busy, ...calls]))).toContain(REASON);
  });

  it('follows the name of its span', () => {
    const message = `${REASON} while the statement was waiting for a lock that another transaction holds`;
    const calls = [call('insert', 10, 6000), call('update', 6100, 9990, { failed: true, message })];
    expect(PICTURES[view]!(traceOfSpans([{ ...ROOT, failed: true }, ...calls]))).toMatch(
      new RegExp(`update \\W*3\\.89 s ${REASON}`),
    );
  });

  it('has a label if another call fails just before it', () => {
    const trace = traceOfSpans([
      { ...ROOT, ...failed },
      call('warm', 10, 9985, { peer: 'cache', failed: true, message: 'connection reset by the peer' }),
      { on: 'cache', kind: 'server', name: 'warm', ms: [11, 9984], parent: 1 },
      call('pay', 10, 9990, { peer: 'bank', ...failed }),
      { on: 'bank', kind: 'server', name: 'pay', ms: [11, 9989], parent: 3 },
    ]);
    expect(PICTURES[view]!(trace)).toContain(REASON);
  });
});

it('a picture of the first 256 lanes keeps the lane of the first finding', { tags: 'slow' }, () => {
  const calls = Array.from({ length: 300 }, (_, k) => call('load', 30 * k, 30 * k + 20, { peer: `store${k}` }));
  const trace = traceOfSpans([
    ROOT,
    ...calls,
    call('send', 9700, 9900, { peer: 'mail', failed: true, message: REASON }),
  ]);
  expect(PICTURES['timeline']!(trace)).toContain(REASON);
});
