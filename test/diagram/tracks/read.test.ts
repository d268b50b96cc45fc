import { describe, expect, it } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { createJsonlReader } from '../../../src/formats/jsonl/read';
import { readAll } from '../../../src/formats/format';
import { hashTrace } from '../../../src/trace/hash';
import { eventLine, headerLine } from '../../../src/trace/lines';
import { bandLookOf } from '../../../src/trace/labels/role-styles';
import { concatChanges, createChangeReader } from '../../../src/trace/state/track-changes';
import type { ChangesChunk } from '../../../src/trace/state/track-changes';
import { CHANGES } from '../../../src/diagram/content/tracks/all';
import { traceOf } from '../../../src/trace/trace';
import type { Show, Trace, TraceHeader } from '../../../src/trace/trace';
import { bundledFiles } from '../../bundled';
import { traceOfSteps } from '../../trace/traces';
import type { Step } from '../../trace/traces';

/** Builds a hand-written trace with additional header fields. */
function traceWith(steps: readonly Step[], header: Partial<TraceHeader>): Trace {
  const trace = traceOfSteps(steps);
  const nodes = trace.header.nodes.map(({ id }) => ({ id, role: 'node' }));
  return traceOf({ ...trace.header, nodes, ...header }, trace);
}

function bundled(id: string): Trace {
  const { text, files } = bundledFiles(`/${id}.scenario.yaml`)[0]!;
  return runScenario(parseScenario(text, MODELS, files).scenario!).trace;
}

const readChanges = (trace: Trace): ChangesChunk => createChangeReader(trace, CHANGES).read(Infinity);

function roleChangesOf(trace: Trace, node: string): string[] {
  const {
    of: { role },
    texts,
  } = readChanges(trace);
  return [...(role?.event ?? [])].flatMap((event, k) =>
    trace.header.nodes[trace.node[event]!]!.id === node
      ? [`${event} ${texts[role!.text[2 * k]!]} ${texts[role!.text[2 * k + 1]!]}`.trim()]
      : [],
  );
}

function leasesOf(trace: Trace, node: string): string[] {
  const {
    of: { lease },
    texts,
  } = readChanges(trace);
  return [...(lease?.event ?? [])].flatMap((event, k) =>
    trace.header.nodes[trace.node[event]!]!.id === node
      ? [`${event} ${lease!.value[2 * k]} ${texts[lease!.text[2 * k]!]}`.trim()]
      : [],
  );
}

const LEASE: Show = { leases: { node: { until: 'expires', clock: 'monotonic', held: 'token' } } };

describe('roles and rounds', () => {
  it('are read from the state, once per change', () => {
    const trace = bundled('raft-split-vote');
    expect(roleChangesOf(trace, 's3')).toEqual(['2 follower 0', '13 candidate 1', '77 candidate 2', '115 leader 2']);
    expect(roleChangesOf(trace, 's1').slice(0, 3)).toEqual(['0 follower 0', '23 candidate 1', '101 follower 2']);
  });
  it('are detected without a `show` config, ignoring the scenario role', () => {
    const steps: Step[] = [
      { t: 0, node: 'a', kind: 'state', set: { x: 1 }, role: 'node' },
      { t: 1, node: 'a', kind: 'state', set: {}, role: 'leader' },
      { t: 2, node: 'a', kind: 'state', set: { x: 2, y: 1 } },
      { t: 3, node: 'a', kind: 'crash' },
      { t: 5, node: 'a', kind: 'restart' },
      { t: 5, node: 'a', kind: 'state', set: { x: 2 }, role: 'node' },
    ];
    expect(roleChangesOf(traceWith(steps, {}), 'a')).toEqual(['1 leader', '3']);
    // A recorded trace may declare a node's initial role in its header.
    expect(roleChangesOf(traceWith(steps.slice(2, 3), { nodes: [{ id: 'a', role: 'follower' }] }), 'a')).toEqual([
      '0 follower',
    ]);
  });
  it('can be nested fields with arbitrary names', () => {
    const show: Show = { bands: { node: { phase: 'now.__proto__', round: { field: 'now.view', word: 'view' } } } };
    const set = { now: JSON.parse('{"__proto__":"primary","view":{"n":3}}') };
    expect(roleChangesOf(traceWith([{ t: 0, node: 'a', kind: 'state', set }], { show }), 'a')).toEqual([
      '0 primary {n: 3}',
    ]);
  });
  it('are the same when the trace is read in chunks', () => {
    const trace = bundled('raft-failover');
    const whole = readChanges(trace);
    const reader = createChangeReader(trace, CHANGES);
    const chunks: ChangesChunk[] = [];
    while (reader.length < trace.length) chunks.push(reader.read(Infinity, 7));
    expect(whole.of['role']!.event.length).toBeGreaterThan(8);
    expect(concatChanges(0, chunks)).toEqual(whole);
    expect(createChangeReader(trace, CHANGES).read(40).to).toBe(40);
  });
});

describe('lease', () => {
  it('has separate expiry times for the holder and the lock service', () => {
    const trace = bundled('lease-pause-fenced');
    expect(leasesOf(trace, 'node-1')[0]).toBe('18 10000000 token 1');
    expect(leasesOf(trace, 'node-2')).toEqual(['57 22000000 token 2', '73 26000000 token 2']);
    expect(leasesOf(trace, 'locks').slice(0, 2)).toEqual([
      '12 10005000 lease of node-1',
      '54 22008000 lease of node-2',
    ]);
  });
  it('converts its expiry from the node clock to real time', () => {
    const steps: Step[] = [
      { t: 1_000_000, node: 'a', kind: 'clock', clock: 'monotonic', reading: 500_000 },
      { t: 1_000_000, node: 'a', kind: 'state', set: { token: 1, expires: 1_500_000 } },
      { t: 1_200_000, node: 'a', kind: 'clock-set', drift: 1_000_000 },
      { t: 1_300_000, node: 'a', kind: 'state', set: { token: 0, log: [] } },
      { t: 1_300_000, node: 'a', kind: 'state', set: { token: 2, log: [] } },
      { t: 1_310_000, node: 'a', kind: 'crash' },
    ];
    // Without drift the lease expires at 2.0 s. The clock runs at double speed from 1.2 s, so it expires at 1.6 s.
    expect(leasesOf(traceWith(steps, { show: LEASE }), 'a')).toEqual([
      '1 2000000',
      '2 1600000',
      '3 -Infinity',
      '4 1600000',
      '5 -Infinity',
    ]);
    // Without a clock event, the drift from the header applies.
    const [, state] = steps;
    expect(leasesOf(traceWith([state!], { show: LEASE, clocks: { a: { drift: -500_000 } } }), 'a')).toEqual([
      '0 3000000',
    ]);
  });
  it('is ignored if it has already expired when it is granted', () => {
    const steps: Step[] = [{ t: 50, node: 'a', kind: 'state', set: { token: 1, expires: 40 } }];
    expect(leasesOf(traceWith(steps, { show: LEASE }), 'a')).toEqual([]);
  });
});

describe('votes', () => {
  const vote = (t: number, voter: string, candidate: string, round: number): Step => ({
    t,
    node: voter,
    kind: 'vote',
    round,
    voter,
    for: candidate,
    granted: true,
  });
  const count = (t: number, node: string, round: number, have: number): Step => ({
    t,
    node,
    kind: 'quorum',
    round,
    have,
    need: 2,
    of: 4,
    reached: have >= 2,
  });
  const late = (steps: readonly Step[]): number[] => [
    ...(readChanges(traceOfSteps(steps)).of['late-vote']?.event ?? []),
  ];

  it('are late after their candidate has reached a quorum', () => {
    expect(
      late([
        vote(1, 'a', 'a', 1),
        count(1, 'a', 1, 1),
        vote(2, 'b', 'a', 1),
        count(3, 'a', 1, 2),
        vote(4, 'c', 'a', 1),
        count(5, 'a', 1, 3),
        vote(6, 'd', 'a', 2),
      ]),
    ).toEqual([4, 5]);
    expect(late([vote(1, 'a', 'a', 1), vote(2, 'b', 'b', 1), count(3, 'a', 1, 2), vote(4, 'c', 'b', 1)])).toEqual([]);
  });
  it('are not late at the instant of the quorum', () => {
    expect(late([count(3, 'a', 1, 2), vote(3, 'c', 'a', 1), count(3, 'a', 1, 3), count(4, 'a', 1, 4)])).toEqual([3]);
  });
  it('are also late if another node counts them', () => {
    expect(late([vote(1, 'a', 'p', 7), vote(2, 'b', 'p', 7), count(3, 'l', 7, 2), vote(4, 'c', 'p', 7)])).toEqual([3]);
  });
});

describe('`show` config', () => {
  it('does not affect the hash and survives a JSONL round trip', () => {
    const trace = bundled('lease-pause-fenced');
    const { show: _show, ...plain } = trace.header;
    expect(trace.header.show?.tags).toEqual({ token: 'token' });
    expect(hashTrace(traceOf(plain, trace))).toBe(hashTrace(trace));
    const lines = [headerLine(trace.header), ...Array.from({ length: trace.length }, (_, i) => eventLine(trace, i))];
    const read = readAll(createJsonlReader(), `${lines.join('\n')}\n`);
    expect(read.problems).toEqual([]);
    expect(JSON.parse(JSON.stringify(read.trace.header.show))).toEqual(trace.header.show);
    expect(leasesOf(read.trace, 'node-2')).toEqual(leasesOf(trace, 'node-2'));
  });
  it('drops invalid entries from a file with a warning', () => {
    const show = {
      bands: { a: { round: { field: 'n', word: 'view' }, looks: { x: 'leads', y: 7 } }, b: { colour: 'red' } },
      leases: { a: { until: 3 } },
      tags: { n: 'n', m: 1, t: { word: 'at', unit: 'us' }, u: { word: 'at' } },
      says: [{ decides: true, say: 'done' }, { say: 'of what?' }, { event: 'nothing', say: 'x' }],
      routine: [{ type: 'Ping' }, 'Pong'],
    };
    const { trace, problems } = readAll(
      createJsonlReader(),
      `${JSON.stringify({ faultline: 1, title: 't', nodes: [], unit: 'us', show })}\n`,
    );
    expect(JSON.parse(JSON.stringify(trace.header.show))).toEqual({
      bands: { a: { round: { field: 'n', word: 'view' }, looks: { x: 'leads' } } },
      leases: {},
      tags: { n: 'n', t: { word: 'at', unit: 'us' } },
      says: [{ decides: true, say: 'done' }],
      routine: [{ type: 'Ping' }],
    });
    expect(problems.map(({ severity, message }) => `${severity}: ${message}`)).toEqual([
      'warning: `show.bands.b` does not say how to draw anything; it is left out',
      'warning: `show.leases.a` does not say how to draw anything; it is left out',
      'warning: `show.tags.m` does not say how to draw anything; it is left out',
      'warning: `show.tags.u` does not say how to draw anything; it is left out',
      'warning: `show.says[1]` does not say how to draw anything; it is left out',
      'warning: `show.says[2]` does not say how to draw anything; it is left out',
      'warning: `show.routine[1]` does not say how to draw anything; it is left out',
    ]);
  });
  it('overrides the default role styles', () => {
    expect(bandLookOf('leader', undefined)).toBe('leads');
    expect(bandLookOf('leader', { looks: { leader: 'rests' } })).toBe('rests');
    expect(bandLookOf('constructor', {})).toBeUndefined();
  });
});

it('refers only to state fields that occur in the runs of the model', () => {
  for (const model of MODELS) {
    const { bands = {}, leases = {} } = typeof model.show === 'object' ? model.show : {};
    for (const role of [...Object.keys(bands), ...Object.keys(leases)])
      expect(Object.keys(model.roles), `${model.id}: roles`).toContain(role);
    for (const [role, { phase, round }] of Object.entries(bands)) {
      for (const path of [phase, round?.field])
        if (path !== undefined) expect(fieldsOf(model.id, role), `${model.id}: ${role}`).toContain(path.split('.')[0]);
    }
    for (const [role, { until, held, label }] of Object.entries(leases)) {
      for (const path of [until, held, label?.field])
        if (path !== undefined) expect(fieldsOf(model.id, role), `${model.id}: ${role}`).toContain(path.split('.')[0]);
    }
  }
});

/** Returns the state fields of a role in the first bundled run of a model. */
function fieldsOf(model: string, role: string): string[] {
  const fields = new Set<string>();
  for (const { text } of bundledFiles('.scenario.yaml')
    .filter(({ text }) => new RegExp(`^model: ${model}$`, 'm').test(text))
    .slice(0, 1)) {
    const { trace } = runScenario(parseScenario(text, MODELS).scenario!);
    for (let i = 0; i < trace.length; i++) {
      const detail = trace.detail(i) as { readonly set?: object };
      if (detail.set !== undefined && trace.header.nodes[trace.node[i]!]!.role === role)
        for (const field of Object.keys(detail.set)) fields.add(field);
    }
  }
  return [...fields];
}
