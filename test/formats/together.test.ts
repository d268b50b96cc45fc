/** The diagram of several requests. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../src/diagram/content/sequence/diagram';
import { readAll } from '../../src/formats/format';
import { detectReader } from '../../src/host/recording/trace-run';
import { locate } from '../../src/notes/user/location';
import type { NoteLocation } from '../../src/notes/user/location-heading';
import { headingWithPart } from '../../src/notes/user/part-heading';
import { pinReaderNote } from '../../src/notes/user/pins';
import { spanEventIdOf } from '../../src/notes/user/span-location';
import { sharedCopy } from '../../src/sharing/shared-copy';
import { relationTo, togetherReference, tracesOfReference } from '../../src/trace/file-parts';
import { selectIncident } from '../../src/trace/incident/select-incident';
import type { EventRule } from '../../src/trace/match';
import { explainedOf } from '../../src/trace/span-report/explained';
import { reportLines } from '../../src/trace/span-report/report';
import type { Together } from '../../src/trace/span-report/together';
import type { Trace } from '../../src/trace/trace';
import { root } from '../bundled';
import { freshSeeds, scaled } from '../sampling';
import { reportMarkdown, writeSvg } from '../writers';
import { fixture } from './drawn';
import { LOCK_WAIT, fileOf, isCommand, spanIdOf, traceIdOf } from './together-spans';
import type { StoreCall, StoreRequest } from './together-spans';

const referenceTo = (drawn: readonly number[]): string => togetherReference(drawn.map(traceIdOf));
const togetherOf = (trace: Trace): Together => explainedOf(trace)!.explanation.together!;
const incidentOf = (trace: Trace) => selectIncident(trace, explainedOf(trace)!.explanation);
const captionsOf = (trace: Trace): string[] => incidentOf(trace).steps.map(({ caption }) => caption);

function read(text: string, part?: string): Trace {
  const bytes = new TextEncoder().encode(text);
  return readAll(detectReader('shop.otlp.jsonl', bytes, { ...(part && { part }) }).reader!, bytes).trace;
}

function draw(requests: readonly StoreRequest[], drawn = [...requests.keys()]): Trace {
  return read(fileOf(requests), referenceTo(drawn));
}

/** Draws the traces of a recording whose IDs begin with these characters. */
function drawRecorded(text: string, ...prefixes: string[]): Trace {
  const ids = explainedOf(read(text))!.others!.map(({ summary }) => summary.trace);
  return read(text, togetherReference(prefixes.map((prefix) => ids.find((id) => id.startsWith(prefix))!)));
}

const overlapFixture = (name: string): string => gunzipSync(fixture(`overlaps/${name}.otlp.jsonl.gz`)).toString();

function pictureOf(trace: Trace): string {
  const svg = [...writeSvg(trace, { view: 'sequence', story: true })].join('');
  return Array.from(svg.matchAll(/>([^<>]+)<\/(?:text|tspan)>/g), ([, text]) => text).join(' ');
}

/** Returns the calls from top to bottom, each with the true time of its start. */
function drawnCallsOf(trace: Trace, requests: readonly StoreRequest[]) {
  const { explanation, idOf } = explainedOf(trace)!;
  const scene = runToEnd(sceneOf(trace) as Generator<void, Parameters<typeof sequenceDiagramOf>[0]>);
  return sequenceDiagramOf(scene, { story: true }).rows.flatMap((row) => {
    if (row.is !== 'arrow' || row.signs?.request === undefined) return [];
    const { trace: traceId, id } = idOf!(explanation.spanOfEvent[row.events[0]!]!);
    const request = requests.findIndex((_, n) => traceIdOf(n) === traceId);
    const call = requests[request]!.calls.findIndex((_, n) => spanIdOf(n) === id);
    if (call < 0) return [];
    const { from: ms, statement } = requests[request]!.calls[call]!;
    const isMarked = JSON.stringify(row).includes('order unknown');
    return { request, call, ms, isMarked, isCommand: isCommand(statement), isLoop: row.branches.length > 0 };
  });
}

function generateRequests(seed: number): StoreRequest[] {
  let state = (seed % 1e6) * 7919 + 1;
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!;
  const sql = ['BEGIN', 'SELECT a FROM t WHERE id = 1', 'UPDATE t SET a = 2', 'COMMIT'];
  return Array.from({ length: pick([2, 2, 3, 5]) }, (_, request) => {
    // A request with one statement repeats it, which a single trace draws as a loop.
    const statements = pick([sql, [...sql, 'get k:1', 'set k:2 v'], [sql[1]!]]);
    let ms = 5 + random() * 10;
    const calls = Array.from({ length: pick([1, 4, 12]) }, (_call, call): StoreCall => {
      const from = (ms += 0.01 + random() * pick([0.05, 0.5, 8]));
      return { statement: pick(call === 0 ? sql : statements), from, to: (ms += 0.01 + random() * pick([0.2, 1, 20])) };
    });
    return { route: `POST /r${request}`, calls };
  });
}

test('two calls of different requests to one store are in their true order, or are marked', { tags: 'slow' }, () => {
  for (const seed of freshSeeds(2000, 40)) {
    const requests = generateRequests(seed);
    const calls = drawnCallsOf(draw(requests), requests).filter(({ isLoop }) => !isLoop);
    for (const [k, a] of calls.entries())
      for (const b of calls.slice(k + 1).filter((each) => each.isCommand === a.isCommand && each.ms < a.ms))
        expect(a.request !== b.request && a.isMarked && b.isMarked, `seed ${seed}: ${a.ms} before ${b.ms}`).toBe(true);
  }
});

/** Each call takes 1.5 ms, and the next one starts `everyMs` later. */
function loopOf(statements: readonly string[], rounds: number, fromMs: number, everyMs = 4): StoreCall[] {
  return Array.from({ length: rounds * statements.length }, (_, n) => ({
    statement: statements[n % statements.length]!.replace('#', String(n)),
    from: fromMs + n * everyMs,
    to: fromMs + n * everyMs + 1.5,
  }));
}

const [READ, WRITE] = ['SELECT n FROM stock WHERE id = #', 'UPDATE stock SET n = 1 WHERE id = #'];

test('an import is one loop, and the wait for its lock has its duration', () => {
  const error = 'canceling statement due to lock timeout';
  const calls = [
    { statement: 'BEGIN', from: 2, to: 3 },
    ...loopOf([WRITE], 200, 10),
    { statement: 'COMMIT', from: 900, to: 902 },
  ];
  const trace = draw([
    { route: 'POST /import', calls },
    { route: 'POST /orders', calls: [{ statement: 'DELETE FROM stock', from: 6, to: 910, error }] },
  ]);
  expect(pictureOf(trace)).toMatch(/BEGIN.*DELETE stock.*COMMIT.*request 2: after 904 ms.*lock timeout/);
  expect(pictureOf(trace)).toMatch(/200 ×/);
  for (const each of [trace, sharedCopy(trace)]) expect(captionsOf(each).length).toBeLessThan(8);
});

test('a loop ends at a call of another request', () => {
  const roundsWith = (from: number): number[] => {
    const trace = draw([
      { route: 'POST /import', calls: [...loopOf([WRITE], 20, 10), ...loopOf([WRITE], 30, 500)] },
      { route: 'GET /a', calls: [{ statement: 'SELECT 1 FROM stock', from, to: from + 2 }] },
    ]);
    return incidentOf(trace).folds.flatMap((fold) => (fold.kind === 'repeat' ? fold.rounds.length : []));
  };
  expect([roundsWith(2), roundsWith(200)]).toEqual([[50], [20, 30]]);
});

test('the drawn and the folded calls are all calls', { tags: 'slow' }, async () => {
  const part = fc.record({
    statements: fc.constantFrom([READ], [WRITE], [READ, WRITE], ['BEGIN', WRITE, 'COMMIT']),
    rounds: fc.constantFrom(1, 2, 3, 5, 12, 25),
    pauseMs: fc.integer({ min: 0, max: 60 }),
    everyMs: fc.constantFrom(2, 3, 7),
  });
  const request = fc.array(part, { minLength: 1, maxLength: 3 }).map((parts): StoreRequest => {
    const calls: StoreCall[] = [];
    for (const { statements, rounds, pauseMs, everyMs } of parts)
      calls.push(...loopOf(statements, rounds, (calls.at(-1)?.from ?? 0) + 2 + pauseMs, everyMs));
    return { route: 'POST /a', calls };
  });
  const check = (requests: StoreRequest[]): void => {
    const { calls, folds } = incidentOf(draw(requests));
    expect(folds.reduce((sum, fold) => sum + fold.calls, calls.length)).toBe(
      requests.flatMap((each) => each.calls).length,
    );
  };
  await fc.assert(fc.property(fc.array(request, { minLength: 2, maxLength: 3 }), check), { numRuns: scaled(400) });
});

test('two imports at the same time are two loops, which say that they interleave', () => {
  const trace = draw([10, 12].map((from) => ({ route: 'POST /import', calls: loopOf([READ, WRITE], 100, from) })));
  const { calls, folds } = incidentOf(trace);
  expect(calls.length).toBeLessThan(16);
  expect(folds.filter((fold) => fold.kind === 'repeat' && fold.isInterleaved).length).toBeGreaterThanOrEqual(2);
  expect(pictureOf(trace)).toContain('among other calls');
});

test('a retry keeps its attempts and its timeout, and its repeated write is marked', () => {
  const own = gunzipSync(fixture('recorded/pg-double.otlp.jsonl.gz')).toString();
  const id = /"traceId":"(\w+)"/.exec(own)![1]!;
  const later = own
    .replaceAll(id, traceIdOf(0))
    .replace(/(?<=UnixNano":")\d+/g, (ns) => String(BigInt(ns) + 5_000_000_000n));
  const trace = read(own + later, togetherReference([id, traceIdOf(0)]));
  expect(pictureOf(trace)).toMatch(/POST \/charge.*call 1.*no response after 2 s.*call 2.*INSERT charges.*twice/);
  expect(pictureOf(sharedCopy(trace))).not.toContain('The operation was');
});

test('a lock wait has the lanes of its service and its store, no values, and its chapter note', () => {
  const trace = draw(LOCK_WAIT, [1, 0]);
  expect(trace.header.nodes.map(({ id }) => id)).toEqual(['shop', 'postgresql']);
  const picture = pictureOf(trace);
  expect(picture).toMatch(/BEGIN.*SELECT events \(locking read\).*UPDATE events.*COMMIT.*request 2: after 605 ms/);
  expect(togetherOf(trace).lead).toMatchObject({
    tone: 'statement',
    note: { page: 'ch7/isolation', anchor: 'locking-reads' },
  });
  const report = reportMarkdown(explainedOf(trace)!.explanation);
  expect(report).toContain('2 requests: POST /reindex, POST /orders');
  expect(picture + report + captionsOf(trace).join()).not.toMatch(/secret|blocked|holder/);
});

test('a deadlock has both transactions, and the reply that ends it', () => {
  expect(pictureOf(drawRecorded(overlapFixture('deadlock'), '25eeeeec', '58ae9dd5'))).toMatch(
    /BEGIN.*(?:UPDATE accounts.*){4}request \d: after 203 ms.*deadlock detected.*ROLLBACK.*request \d: after.*COMMIT/,
  );
});

test('a wait for a pool has the statements that ran meanwhile, and its end', () => {
  expect(pictureOf(drawRecorded(overlapFixture('pool-wait'), '7106f090', '51080852', 'be102b9a'))).toMatch(
    /SELECT entries.*SELECT entries.*request 3: pg-pool.connect.*ends after 401 ms.*the wait of request 3/,
  );
});

test('an identifier names the diagram, and is a quotation in its shared copy', () => {
  const trace = drawRecorded(
    readFileSync(join(root, 'media/traces/spans/shop.otlp.jsonl'), 'utf8'),
    'd1a4f433',
    'e030e4f7',
  );
  expect(pictureOf(trace)).toMatch(
    /order 116 · 2 of 4 requests.*GET \/locations.*request 1 started first and wrote last/,
  );
  expect(togetherOf(trace).others!.nearest.map(({ trace: id }) => id.slice(0, 8))).toEqual(['46ca378e', '00f106e9']);
  const copy = sharedCopy(trace);
  expect(pictureOf(copy)).toContain('order … · 2 of 4 requests');
  expect(pictureOf(copy) + JSON.stringify([copy.header, togetherOf(copy)])).not.toMatch(/\b116\b(?!,)|46ca378e/);
  expect(pictureOf(sharedCopy(trace, 'all'))).toContain('order 116');
});

test('a note on a span shows in each diagram with that span, and one on the lane of a request at its root', () => {
  const pinned = (place: NoteLocation, part: readonly number[], drawn: number[]): string | undefined => {
    const trace = draw(LOCK_WAIT, drawn);
    const { event } = pinReaderNote(
      { place, heading: headingWithPart('A step', referenceTo(part)), text: 'Why?' },
      trace,
    );
    const { explanation, idOf } = explainedOf(trace)!;
    const { trace: request, id } = event < 0 ? { trace: undefined, id: '' } : idOf!(explanation.spanOfEvent[event]!);
    return request && `${request.at(-1)} ${id.at(-1)}`;
  };
  const on = (id: string, kind: string): NoteLocation => ({
    at: { kind: 'send', node: 'request 2' },
    atSpan: { trace: traceIdOf(1), id, kind, role: kind === 'client' ? 'request sent' : 'start' },
  });
  for (const part of [[1], [1, 0]])
    expect([[1], [0, 1], [2, 1, 0], [0, 2]].map((drawn) => pinned(on(spanIdOf(0), 'client'), part, drawn))).toEqual([
      '2 2',
      '2 2',
      '2 2',
      undefined,
    ]);
  expect([[1], [0, 1]].map((drawn) => pinned(on('request', 'server'), [1, 0], drawn))).toEqual(['2 1', '2 1']);
  expect(pinned({ lane: 'request 2' }, [1, 0], [0, 1])).toBe('2 1');
});

test('a rule without a span counts the calls to shared stores on the lane of its request', () => {
  const calls = ['BEGIN', 'get seats', 'UPDATE events SET seats = 1'].map((statement, n) => ({
    statement,
    from: 100 + 10 * n,
    to: 105 + 10 * n,
  }));
  const trace = draw([LOCK_WAIT[0]!, { route: 'POST /orders', calls }]);
  const spanOf = (event: number): string | undefined => {
    const id = event < 0 ? undefined : spanEventIdOf(trace, event);
    return id && `${id.trace.at(-1)} ${id.id.at(-1)} ${id.role}`;
  };
  const spanAt = (at: EventRule): string | undefined =>
    spanOf(pinReaderNote({ place: { at }, heading: headingWithPart('A step', referenceTo([0, 1])) }, trace).event);
  expect(spanAt({ kind: 'send', from: 'request 2', nth: 2 })).toBe('2 4 request sent');
  expect(spanAt({ kind: 'send', from: 'request 1', type: 'COMMIT' })).toBe('1 4 request sent');
  expect(spanAt({ kind: 'deliver', from: 'postgresql', to: 'request 2' })).toBe('2 2 response received');
  expect(spanAt({ kind: 'end', node: 'request 1' })).toBe('1 1 end');
  expect(spanAt({ kind: 'send', from: 'request 2', nth: 3 })).toBeUndefined();
  expect(spanAt({ kind: 'send', from: 'shop', to: 'redis' })).toBe('2 3 request sent');
  const link = locate({ kind: 'event', rule: { kind: 'send', from: 'request 2', nth: 2 } }, trace);
  expect(link.ok && spanOf(link.event)).toBe('2 4 request sent');
});

test('a note on a call finds it on the lane of another request, which had a copy of each call of its batch', () => {
  const trace = draw(LOCK_WAIT);
  const atSpan = { trace: traceIdOf(1), id: spanIdOf(2), kind: 'client', role: 'request sent' } as const;
  const { event } = pinReaderNote(
    { place: { at: { kind: 'send' }, atSpan }, heading: headingWithPart('A step', referenceTo([0, 1, 2])) },
    trace,
  );
  expect(spanEventIdOf(trace, event)).toEqual({ ...atSpan, trace: traceIdOf(0) });
});

test('the trace IDs alone determine the diagram', () => {
  const [one, other] = [draw(LOCK_WAIT, [1, 0, 2]), draw(LOCK_WAIT, [2, 1, 0])];
  expect(pictureOf(other)).toBe(pictureOf(one));
  expect(relationTo(other, referenceTo([1, 0, 2]))).toBe('own');
  expect([[1, 0], [1], [1, 7]].map((drawn) => relationTo(one, referenceTo(drawn)))).toEqual([
    'other',
    'other',
    'missing',
  ]);
  expect(relationTo(draw(LOCK_WAIT, [1]), referenceTo([1, 0]))).toBe('other');
});

test('a reference keeps any trace ID', () => {
  const ids = ['a', '%0041 (b), “c”', 'd'];
  expect(tracesOfReference(togetherReference(ids))).toEqual(ids);
  expect(togetherReference(ids)).toMatch(/^trace “a” with [^()“”]+$/);
});

test('different hosts are not shifted, and the picture says that the order is uncertain', () => {
  const requests = LOCK_WAIT.map((request, n) => ({ ...request, host: `web-${n}` }));
  const [apart, together] = [draw(requests), draw(LOCK_WAIT)];
  expect(apart.t.slice(0, apart.length)).toEqual(together.t.slice(0, together.length));
  expect(pictureOf(apart)).toContain('the order may be uncertain');
  expect(pictureOf(together)).not.toContain('uncertain');
});

test('each call has its key, and a failure has the first line of its error', () => {
  const picture = pictureOf(
    draw([
      { route: 'GET /a', calls: [{ statement: 'get price:17', from: 5, to: 7 }] },
      { route: 'GET /b', calls: [{ statement: 'del price:42', from: 9, to: 11, error: 'read only\nDETAIL: more' }] },
    ]),
  );
  expect(picture).toMatch(/get price:17.*del price:42.*read only/);
  expect(picture).not.toMatch(/DETAIL/);
});

test('a word of a value of MSET is never shown as a key', () => {
  const statement = 'mset user:1 Ann Secret user:2 Bob Secret too';
  const trace = draw([5, 9].map((from) => ({ route: 'PUT /a', calls: [{ statement, from, to: from + 2 }] })));
  expect(pictureOf(trace)).toContain('mset user:1, …');
  expect(pictureOf(trace) + JSON.stringify(togetherOf(sharedCopy(trace)))).not.toMatch(/Ann|Bob|Secret|too/);
});

test('the report begins with the overlap, from either request, and ends with its limits', () => {
  const reportOf = (drawn: number[]): string[] =>
    reportLines(explainedOf(draw(LOCK_WAIT, drawn))!.explanation).filter((line) => line !== '');
  const [, fact, ...rest] = reportOf([1, 0]);
  expect(fact).toBe(
    'The call “UPDATE events” in request 2 took 605 ms. Request 1: SELECT events (locking read) was open for 693 ms, until 500 µs before this call ended.',
  );
  expect(rest.slice(-2)).toEqual(['Limits', expect.stringContaining('neither rows, locks')]);
  expect(reportOf([0, 1])[1]).toBe(fact);
});

test('a read of a cache after a write is not marked', () => {
  const trace = draw([
    { route: 'PUT /a', calls: [{ statement: 'del prices', from: 5, to: 6 }] },
    { route: 'GET /b', calls: [{ statement: 'get prices', from: 900, to: 901 }] },
  ]);
  expect(togetherOf(trace).lead).toBeUndefined();
});

test('the steps keep the order of the rows, also after the marked call', () => {
  const trace = draw([
    ...LOCK_WAIT.slice(0, 2),
    { route: 'GET /later', calls: [{ statement: 'SELECT 1 FROM events', from: 5000, to: 5002 }] },
  ]);
  const { steps, result } = incidentOf(trace);
  const times = steps.map(({ events }) => trace.t[events[0]!]!);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(steps.at(-1)!.caption).toContain('GET /later');
  expect(steps.map(({ events }) => events[0])).toContain(result!.event);
});

test('a call lists the requests at the same time, also those that are not drawn', () => {
  const { explanation, overlaps } = explainedOf(draw(LOCK_WAIT, [0, 1]))!;
  const { requests } = runToEnd(overlaps!.of(explanation.together!.lead!.marked.span))!;
  expect(requests.map(({ summary }) => summary.trace)).toEqual([0, 2].map(traceIdOf));
});

test('requests without an overlap get no statement, and no all-clear', () => {
  const calls = (from: number): StoreCall[] => [{ statement: 'UPDATE t SET a = 1', from, to: from + 100 }];
  const { lead, facts } = togetherOf(draw([5, 900].map((from) => ({ route: 'PUT /a', calls: calls(from) }))));
  expect([lead, facts]).toEqual([undefined, [expect.stringContaining('does not exclude a race')]]);
});
