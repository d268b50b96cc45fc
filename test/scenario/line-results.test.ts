/** The result on each line of a scenario. The oracles read only the trace, and never the kernel's record of the entries. */
import { describe, expect, test } from 'vitest';
import { formatMoment } from '../../src/base/wording/time';
import type { FaultSpec, WorkloadItem } from '../../src/kernel/api/spec';
import { MODELS } from '../../src/models/registry';
import { causingFault } from '../../src/scenario/edit/fault-source';
import type { Files } from '../../src/scenario/parse/extend';
import { parseScenario } from '../../src/scenario/parse/parse';
import { entryPlacesOf } from '../../src/scenario/results/entry-places';
import { lineResultsOf } from '../../src/scenario/results/line-results';
import { faultEvents } from '../../src/scenario/run/fault-events';
import { runScenario, runUnjudged } from '../../src/scenario/run/run';
import type { Scenario, Span } from '../../src/scenario/scenario';
import { findTrigger, matches } from '../../src/trace/match';
import { KIND, kindOf, labelOf, nodeOf } from '../../src/trace/trace';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { catalogueSample } from '../sampling';

function experiment(text: string, files?: Files) {
  const { scenario, problems } = parseScenario(text, MODELS, files);
  if (scenario === undefined) throw new Error(problems[0]!.message);
  const { trace, expectations } = runScenario(scenario);
  const results = lineResultsOf(scenario, { trace, outcomes: expectations });
  const hintAt = (span: Span) => results.find((each) => each.span === span)?.text;
  return {
    scenario,
    trace,
    expectations,
    results,
    hintAt,
    hints: results.flatMap(({ span, text: hint }) => (span === scenario.untilSpan ? [] : hint)),
  };
}

/** The invocations of an item, if their triggers or their order identify them. */
function invocationsOf(index: number, workload: readonly WorkloadItem[], trace: Trace): number[] | undefined {
  const { after, client, op } = workload[index]!;
  const invocations = matches(trace, { kind: 'invoke', node: client, name: op });
  const peers = [...workload.entries()].filter(([, item]) => item.client === client && item.op === op);
  if (peers.length === 1) return invocations;
  if (peers.some(([, item]) => item.repeat !== undefined || item.ifRead !== undefined)) return undefined;
  if (after !== undefined) {
    const trigger = findTrigger(trace, after);
    if (peers.some(([k, item]) => k !== index && item.after && findTrigger(trace, item.after) === trigger))
      return undefined;
    return invocations.filter((invoke) => trigger >= 0 && trace.cause[invoke] === trigger);
  }
  const missed = matches(trace, { kind: 'note' }).map(
    (note) => (trace.detail(note) as EventDetails['note']).facts?.notInvoked,
  );
  const position = peers
    .filter(([k, item]) => item.after === undefined && !missed.includes(k))
    .sort(([, a], [, b]) => a.atUs - b.atUs)
    .findIndex(([k]) => k === index);
  return invocations.filter((invoke) => trace.cause[invoke]! < 0).filter((_, k) => k === position);
}

function checkRequest(hint: string, invocations: readonly number[], item: WorkloadItem, trace: Trace): void {
  const returns = matches(trace, { kind: 'return' }).filter((event) => invocations.includes(trace.partner[event]!));
  const details = returns.map((event) => trace.detail(event) as EventDetails['return']);
  if (invocations.length === 0) return expect(hint).toMatch(/^(?:not invoked|skipped)/);
  if (returns.length > 0) expect(hint).toContain(`at ${formatMoment(trace.t[returns.at(-1)!]!)}`);
  if (item.repeat !== undefined) {
    const countOf = (word: string) => Number(new RegExp(`([\\d,]+) ${word}`).exec(hint)?.[1]!.replaceAll(',', '') ?? 0);
    const counts = ['ok', 'fail', 'unknown'].map((status) => details.filter((each) => each.status === status).length);
    return expect(['ok', 'failed', 'unknown', 'pending'].map(countOf)).toEqual([
      ...counts,
      invocations.length - returns.length,
    ]);
  }
  if (details[0] === undefined) return expect(hint).toMatch(/^has not returned/);
  const { status, result } = details[0];
  const verbs = { ok: result === undefined ? /^succeeds/ : /^returns/, fail: /^fails/, unknown: /^outcome unknown/ };
  expect(hint).toMatch(verbs[status]);
  if (status === 'ok' && (typeof result === 'string' || typeof result === 'number'))
    expect(hint).toContain(String(result).slice(0, 15));
}

/** Expands `loses 2× Put, Get` to the sorted types of its three messages. */
function typesAfter(verb: string, hint: string): string[] {
  const [, list = 'no message'] = new RegExp(`${verb} (.*?)(?: at .*)?$`).exec(hint) ?? [];
  const items = list === 'no message' ? [] : list.split(', ').map((item) => item.split('× ').reverse());
  return items.flatMap(([type, count = '1']) => Array<string>(Number(count.replaceAll(',', ''))).fill(type!)).sort();
}

function checkFault(hint: string, fault: FaultSpec, scenario: Scenario, trace: Trace): void {
  const { faults } = scenario.world;
  if (hint.startsWith('no effect')) {
    const without = { ...scenario, world: { ...scenario.world, faults: faults.filter((each) => each !== fault) } };
    return expect(observed(runUnjudged(without).trace)).toEqual(observed(trace));
  }
  const events = faultEvents(fault, faults, trace);
  const typesOf = (messages: readonly number[]): string[] => messages.map((each) => labelOf(trace, each)).sort();
  if (events.length === 1 && !/×|, /.test(hint)) expect(hint).toContain(formatMoment(trace.t[events[0]!]!));
  if (fault.kind === 'lose' && events.length > 0) expect(typesAfter('loses', hint)).toEqual(typesOf(events));
  if (fault.kind === 'pause' && faults.filter(({ kind }) => kind === 'pause').length === 1) {
    const held = matches(trace, { kind: 'deliver', node: fault.node }).filter(
      (event) => 'arrived' in trace.detail(event),
    );
    expect(typesAfter('delays', hint)).toEqual(typesOf(held));
  }
  // The oracle blames one fault for each loss, so it cannot check two overlapping partitions.
  if (
    fault.kind === 'crash' ||
    (fault.kind === 'partition' && faults.filter(({ kind }) => kind === 'partition').length === 1)
  ) {
    const lost = matches(trace, { kind: 'lose' }).filter((event) => {
      const { reason } = trace.detail(event) as EventDetails['lose'];
      if (fault.kind === 'partition') return reason === 'partition';
      const victim = reason === 'receiver-down' ? event : reason === 'sender-down' ? trace.partner[event]! : -1;
      const crash =
        victim < 0
          ? undefined
          : matches(trace, { kind: 'crash', node: nodeOf(trace, victim) }).findLast((each) => each < event);
      return crash !== undefined && causingFault(trace, crash, faults) === faults.indexOf(fault);
    });
    expect(typesAfter('loses', hint)).toEqual(typesOf(lost));
  }
}

function observed(trace: Trace): string[] {
  const kinds: number[] = [KIND.send, KIND.deliver, KIND.lose, KIND.state, KIND.return];
  return Array.from({ length: trace.length }, (_, event) => event)
    .filter((event) => kinds.includes(trace.kind[event]!))
    .map((event) => JSON.stringify([trace.t[event], trace.node[event], trace.detail(event)]));
}

test.for(
  catalogueSample(bundledFiles('.scenario.yaml'), ({ path }) =>
    /(?:-down|flapping|in-doubt|pause).scenario/.test(path),
  ).map((file) => [idOf(file.path), file] as const),
)('each hint of %s agrees with its trace', ([, { text, files }]) => {
  const { scenario, trace, expectations, results, hintAt } = experiment(text, files);
  const { world, workloadSpans, faultSpans } = scenario;
  const isOwn = ({ start }: Span): boolean => start < text.length;
  const spans = [...workloadSpans, ...faultSpans, ...scenario.expect.map(({ span }) => span)];
  expect(results.map(({ span }) => span).filter((span) => span !== scenario.untilSpan)).toEqual(spans.filter(isOwn));
  for (const [index, item] of world.workload.entries()) {
    const invocations = invocationsOf(index, world.workload, trace);
    if (isOwn(workloadSpans[index]!) && invocations)
      checkRequest(hintAt(workloadSpans[index]!)!, invocations, item, trace);
  }
  for (const [index, fault] of world.faults.entries())
    if (isOwn(faultSpans[index]!)) checkFault(hintAt(faultSpans[index]!)!, fault, scenario, trace);
  for (const [index, { span }] of scenario.expect.entries())
    if (isOwn(span))
      expect(hintAt(span)![0]).toBe(expectations[index]!.undecided ? '?' : expectations[index]!.ok ? '✓' : '✗');
});

const quorum = (faults: string, value = 'pasta', more = '') => `faultline: 1
model: quorum-store
params: { r: 2, w: 2 }
nodes: { client: [alice, bob], replica: [r1, r2, r3] }
network: { latency: 10ms }
until: 1s
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: ${JSON.stringify(value)} } }
  - { at: 50ms, client: bob, op: get, args: { key: dinner } }
${more}faults: [${faults}]
`;

describe('a fault', () => {
  test.for([
    ['{ lose: { type: Put, to: r3 } }', 'loses Put at 5 ms'],
    ['{ lose: { type: Put, nth: 9 } }', 'no effect: it matches no message'],
    ['{ delay: { type: Put, to: r3, by: 100ms } }', 'delays Put until 110 ms'],
    ['{ delay: { type: Put, to: r3, by: 5s } }', 'matches Put; no arrival'],
    ['{ duplicate: { type: Put, to: r3, after: 7ms } }', 'duplicates Put at 17 ms'],
    ['{ crash: { node: r3, at: 5ms } }', 'crashes at 5 ms; loses Put, Get'],
    ['{ lose: { type: Put } }', 'loses 3× Put'],
    ['{ crash: { node: r3, at: 5ms, restart: 20ms } }', 'crashes at 5 ms; loses Put'],
    ['{ crash: { node: r3, at: 2s } }', 'no effect: it does not start in this run'],
    ['{ crash: { node: r3, after: { kind: deliver, type: Put, nth: 2 } } }', 'no effect: its event does not occur'],
    ['{ crash: { node: r3, at: 1ms } }, { pause: { node: r3, at: 5ms, for: 9ms } }', 'no effect: the node is down'],
    ['{ pause: { node: r3, at: 5ms, for: 20ms } }', 'pauses at 5 ms; delays Put'],
    ['{ partition: { groups: [[alice], [r3]], at: 5ms, until: 30ms } }', 'starts at 5 ms; loses Put'],
    ['{ partition: { groups: [[alice], [r3]], at: 2ms, until: 4ms } }', 'no effect: it loses no message'],
    ['{ slow: { node: r3, at: 45ms, until: 55ms, factor: 2 } }', 'starts at 45 ms; slows Get'],
  ] as const)('%s %s', ([faults, expected]) => {
    const { scenario, trace, hints } = experiment(quorum(faults));
    expect(hints.at(-1)).toBe(expected);
    checkFault(expected, scenario.world.faults.at(-1)!, scenario, trace);
  });

  test('is not called ineffective if a limit ends the run before it', () => {
    const writes = '  - { at: 1ms, client: alice, op: put, args: { key: k, value: v } }\n'.repeat(20);
    const { scenario, hintAt } = experiment(
      `${quorum('{ lose: { type: Get } }', 'pasta', writes)}limits: { events: 100 }\n`,
    );
    const spans = [...scenario.workloadSpans.slice(0, 2), scenario.faultSpans[0]!];
    expect(spans.map(hintAt)).toEqual(['has not returned when the run ends', undefined, undefined]);
  });
});

describe('a request', () => {
  test('keeps its own result among equal requests with one trigger', () => {
    const read = (wait: string) =>
      `  - { after: { kind: invoke, node: alice }, wait: ${wait}, client: bob, op: get, args: { key: dinner } }\n`;
    const { hints } = experiment(quorum('{ delay: { type: Put, by: 20ms } }', 'pasta', read('200ms') + read('1ms')));
    expect(hints.slice(2, 4)).toEqual(['returns “pasta” at 220 ms', 'returns nothing at 21 ms']);
  });

  test('has a value that uses the 43 characters of a hint, and the whole reason of a failure', () => {
    expect(experiment(quorum('', 'x'.repeat(60))).hints[1]).toMatch(/^(?=.{43}$)returns “x+…” at 70 ms$/);
    const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === 'isolation-write-skew')!;
    const { hints } = experiment(text.replace(/(?<=isolation|level): snapshot/, ': 2pl'), files);
    expect(hints).toContain('fails at 90 ms: the transaction is aborted');
  });

  test('of a crashed client is not invoked', () => {
    expect(experiment(quorum('{ crash: { node: bob, at: 1ms } }')).hints[1]).toBe('not invoked at 50 ms');
  });

  test('has a value with markup, a line break or a direction mark as text on one line', () => {
    expect(experiment(quorum('', '[a](b)\n\u202e$(x)')).hints[1]).toBe('returns “[a](b)\\n\\u202e$(x)” at 70 ms');
  });
});

describe('until', () => {
  const hintOf = (text: string) => {
    const { scenario, hintAt } = experiment(text);
    return hintAt(scenario.untilSpan!);
  };
  const retry = (until: string) => `faultline: 1
model: request-reply
params: { timeout: 100ms, retries: 1, work: 20ms }
workload: [{ at: 0ms, client: alice, op: charge }]
faults: [{ lose: { type: Reply, nth: 1 } }]
until: ${until}
`;

  test.for([
    ['5ms', 'still pending: 1 message, 1 timer'],
    ['15ms', 'still pending: 2 timers'],
    ['90ms', 'still pending: 1 timer'],
    // The response has cancelled the timeout of the retry.
    ['150ms', undefined],
  ] as const)('%s has the hint %s', ([until, expected]) => expect(hintOf(retry(until))).toBe(expected));
});

describe('the lines and the events', () => {
  const text = quorum('\n  { lose: { type: Put, to: r3 } },\n  { crash: { node: r1, at: 55ms } } ');
  const written = experiment(text).scenario;
  const placesIn = ({ scenario, trace }: ReturnType<typeof experiment>) => {
    const places = entryPlacesOf(written, scenario.world, trace);
    const describeEvent = (event: number) =>
      `${nodeOf(trace, event)} ${kindOf(trace, event)} ${labelOf(trace, event)}`.trim();
    return {
      eventsAt: (part: string) => places.eventsBetween(text.indexOf(part), text.indexOf(part)).map(describeEvent),
      sourceOf(rule: Parameters<typeof matches>[1]) {
        const span = places.spanOfEvent(matches(trace, rule)[0]!);
        return span && text.slice(span.start, span.end);
      },
    };
  };

  test('a request has its messages and their responses, and a fault has what it hit', () => {
    const { eventsAt, sourceOf } = placesIn(experiment(text));
    expect(eventsAt('op: put').toSorted()).toEqual([
      'alice deliver Stored',
      'alice deliver Stored',
      'alice invoke put',
      'alice return put',
      'r1 deliver Put',
      'r2 deliver Put',
      'r3 lose Put',
    ]);
    expect([eventsAt('lose:'), eventsAt('crash:'), eventsAt('params')]).toEqual([
      ['r3 lose Put'],
      ['r1 crash', 'r1 lose Get'],
      [],
    ]);
    expect(sourceOf({ kind: 'send', type: 'Put', to: 'r3' })).toContain('op: put');
    expect(sourceOf({ kind: 'lose', type: 'Put' })).toContain('lose:');
    expect(sourceOf({ kind: 'lose', type: 'Get' })).toContain('crash:');
    expect(sourceOf({ kind: 'return', node: 'bob' })).toContain('op: get');
    expect(sourceOf({ kind: 'state' })).toBeUndefined();
  });

  test('a what-if has the lines of the entries that it has not changed', () => {
    const { eventsAt, sourceOf } = placesIn(
      experiment(quorum('{ crash: { node: r1, at: 55ms } }, { lose: { type: Put, to: r2 } }')),
    );
    expect([eventsAt('lose:'), eventsAt('crash:')]).toEqual([[], ['r1 crash', 'r1 lose Get']]);
    expect(sourceOf({ kind: 'lose', type: 'Put' })).toBeUndefined();
  });
});
