// @module-tag slow
/** The order of the lines of a sequence diagram, against the oracle of mermaid-order.ts. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../src/diagram/content/sequence/diagram';
import { MERMAID_MAX_CHARS } from '../../src/diagram/sequence-layout';
import type { SequenceOptions } from '../../src/formats/mermaid/write';
import { KIND, traceOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { RECORDED_LOGS, recordedLogStory, sampleProtocolStories, scenarioStory } from '../diagram/defects/stories';
import type { Story } from '../diagram/defects/stories';
import { IS_FULL, sampleOf, scaled } from '../sampling';
import { traceOfSteps } from '../trace/traces';
import type { Step } from '../trace/traces';
import { menuFaults, openBundled, tryWhatIf } from '../why/what-if-trials';
import { fixture, open } from './drawn';
import { isSendNote, linesOf, orderDefects, sequenceFor, storyOf } from './mermaid-order';
import { unwrapped } from './mermaid-source';

/** The oracle is quadratic, so it gets only the start of a longer run. */
const MAX_CHECKED_EVENTS = 600;

const files = bundledFiles('.scenario.yaml');
const storyNamed = (id: string): Story => scenarioStory(files.find(({ path }) => idOf(path) === id)!);

function expectTrueOrder({ id, trace, noted }: Story): void {
  const events = Array.from({ length: Math.min(trace.length, MAX_CHECKED_EVENTS) }, (_, event) => event);
  expect(orderDefects(trace, sequenceFor(trace, storyOf(trace, noted))), `story of ${id}`).toEqual([]);
  expect(orderDefects(trace, sequenceFor(trace, { events })), `all of ${id}`).toEqual([]);
}

function textOf(trace: Trace, options: SequenceOptions = {}): string {
  return linesOf(sequenceFor(trace, options))
    .map(({ text }) => text)
    .join('\n');
}

function storyText(id: string): string {
  const { trace } = storyNamed(id);
  return textOf(trace, storyOf(trace));
}

const send = (t: number, node: string, to: string, msg: number): Step => ({
  t,
  node,
  kind: 'send',
  msg,
  to,
  type: `M${msg}`,
  body: {},
});
const deliver = (t: number, node: string, from: string, msg: number): Step => ({
  t,
  node,
  kind: 'deliver',
  msg,
  from,
  type: `M${msg}`,
});
const note = (t: number, node: string, text: string): Step => ({ t, node, kind: 'note', text });

describe('every constraint holds', () => {
  const scenarios = (IS_FULL ? files : sampleOf(files)).map((file) => [idOf(file.path), file] as const);
  test.each(scenarios)('in %s', (_, file) => expectTrueOrder(scenarioStory(file)));

  const bases = [
    'quorum-too-small',
    'commit-all-yes',
    'paxos-duel',
    'reads-overlap-write',
    'replication-semi-synchronous',
    'lease-pause',
    'split-brain',
  ];
  test.each(bases)('in the what-ifs of %s', async (id) => {
    const original = await openBundled(id);
    const faults = await menuFaults(original);
    const kinds = new Set(faults.map((fault) => ('do' in fault ? fault.do : '')));
    let count = 0;
    for (const kind of kinds)
      for (const fault of sampleOf(
        faults.filter((each) => 'do' in each && each.do === kind),
        1,
      )) {
        const trial = await tryWhatIf(original, fault);
        if (trial === undefined) continue;
        expectTrueOrder({ id: trial.words, trace: trial.run.trace, noted: [] });
        count++;
      }
    expect(count).toBeGreaterThanOrEqual(5);
  });

  test('in users’ protocols, cluster logs and spans', () => {
    const spans = ['failures.otlp.json', 'skew.otlp.json', 'gap.otlp.json', 'shared.zipkin.json', 'two.jaeger.json'];
    const spanStories = spans.map((id) => ({ id, trace: open(fixture(`spans/${id}`)).trace, noted: [] }));
    const logs = sampleOf(RECORDED_LOGS, 6).map(recordedLogStory);
    for (const story of [...sampleProtocolStories(), ...logs, ...spanStories]) expectTrueOrder(story);
  });

  test('in random runs, whose exports open with each message once', async () => {
    const action = fc.record({ what: fc.nat(9), node: fc.nat(3), pick: fc.nat(20) });
    await fc.assert(
      fc.property(fc.array(action, { minLength: 20, maxLength: 60 }), (actions) => {
        const trace = randomRun(actions);
        const sequence = sequenceFor(trace);
        expect(orderDefects(trace, sequence)).toEqual([]);
        const sends = ({ kind, length }: Trace): number =>
          kind.subarray(0, length).filter((k) => k === KIND.send).length;
        const duplicates = linesOf(sequence).filter(({ text }) => text.includes('duplicate')).length;
        expect(sends(open(sequence.source).trace)).toBe(sends(trace) + duplicates);
      }),
      { numRuns: scaled(800, 15) },
    );
  });
});

/** Four nodes send, receive in any order, receive twice, write notes, crash and restart. */
function randomRun(actions: readonly { what: number; node: number; pick: number }[]): Trace {
  const nodes = ['p', 'q', 'r', 's'];
  const steps: Step[] = [note(0, 'p', 'starts')];
  const inTransit: { from: string; to: string; msg: number }[] = [];
  const down = new Set<string>();
  for (const [k, { what, node: index, pick }] of actions.entries()) {
    const [t, node] = [1000 * (k + 1), nodes[index]!];
    const message = inTransit[pick % inTransit.length];
    if (down.delete(node)) {
      steps.push({ t, node, kind: 'restart' });
    } else if (what < 3) {
      inTransit.push({ from: node, to: nodes[pick % nodes.length]!, msg: k });
      steps.push(send(t, node, inTransit.at(-1)!.to, k));
    } else if (what < 7 && message !== undefined && !down.has(message.to)) {
      steps.push(deliver(t, message.to, message.from, message.msg));
      if (what < 6) inTransit.splice(inTransit.indexOf(message), 1);
    } else if (what === 9) {
      down.add(node);
      steps.push({ t, node, kind: 'crash' });
    } else {
      steps.push(note(t, node, `step ${k}`));
    }
  }
  return traceOfSteps(steps, nodes);
}

describe('the lines', () => {
  test('move up without a split if no messages cross', () => {
    const text = storyText('paxos-duel');
    expect(text).toMatch(/Promise 1.*\n.*Prepare 2\n.*promised = 2/);
    expect(text).not.toContain('sends');
  });

  test('have one note for a broadcast that is split', () => {
    const { trace } = storyNamed('quorum-too-small');
    const notes = linesOf(sequenceFor(trace, storyOf(trace))).filter((line) => isSendNote(trace, line));
    expect(notes.map(({ text }) => text)).toEqual([
      expect.stringMatching(/sends Put .* to replica-1, replica-2 and replica-3$/),
    ]);
  });

  test('show that a write overlaps a read that ends before the write arrives', () =>
    expect(storyText('reads-overlap-write')).toMatch(/sends Write[^]*no value[^]*: Write .*delayed/));

  test('split the request that was sent first, not the response that it overlaps', () =>
    expect(storyText('log-first-claim-wins')).toMatch(
      /n0: sends claim the name[^]*n1->>n2: claim the name[^]*n1: owner: bob\n/,
    ));

  test('split a delayed message instead of moving it up', () =>
    expect(storyText('queue-fills')).toMatch(/sends Request 1 to shop[^]*\[1, 2, 3\][^]*Request 1 \(delayed/));

  test('name all receivers of a broadcast of which one message is split', () =>
    expect(storyText('jitter-wait-for-quorum')).toMatch(/sends Put .* to replica-1, replica-2 and replica-3\n/));

  test('say why a message on a shared lane stands below a later state', () =>
    expect(storyText('paxos-duel-backoff')).toMatch(
      /promised = 5\n.*Accepted 4: “blue” \(waited 30 ms for the disk\)/,
    ));

  test('say why a response stands below the rejection of a later request', () =>
    expect(storyText('paxos-duel-backoff')).toMatch(
      /rejects: 2 < 3\n[^]*Promise 3: no value \(waited 30 ms for the disk\)/,
    ));

  test('have the background of an outage only in an export', () => {
    const { trace } = storyNamed('replication-asynchronous');
    const [exported, viewed] = [{}, { viewPx: 800 }].map((view) => sequenceFor(trace, { ...storyOf(trace), ...view }));
    expect(exported!.source).toContain('rect rgba(128, 128, 128');
    expect(viewed!.source).not.toContain('rect rgba(128, 128, 128');
  });

  test('end an outage at its restart, although a note on another outage follows', () => {
    const steps: Step[] = [
      { t: 1000, node: 'q', kind: 'crash' },
      note(2000, 'p', 'goes on'),
      { t: 3000, node: 'r', kind: 'crash' },
      { t: 4000, node: 'r', kind: 'restart' },
    ];
    const trace = traceOfSteps(steps, ['p', 'q', 'r']);
    expect(textOf(trace)).toMatch(/restarted\n.*still down$/);
    const { blocks } = sequenceDiagramOf(runToEnd(sceneOf(trace)), {});
    expect(blocks.filter(({ lane }) => lane === 2)).toMatchObject([{ kind: 'down', start: 2, end: 3 }]);
    expect(orderDefects(trace, sequenceFor(trace))).toEqual([]);
  });

  test('split the later of two messages that cross', () => {
    const steps = [
      send(0, 'p', 'q', 1),
      send(1, 'q', 'p', 2),
      deliver(2, 'p', 'q', 2),
      note(3, 'p', 'x'),
      note(4, 'q', 'y'),
      deliver(5, 'q', 'p', 1),
    ];
    expect(textOf(traceOfSteps(steps)).split('\n')).toEqual([
      'Note over n0: sends M1 to q',
      'n1->>n0: M2',
      'Note over n0: x',
      'Note over n1: y',
      'n0->>n1: M1 (sent earlier)',
    ]);
  });

  test('keep a request below the earlier response to another client', () => {
    // The note of p moves M1 up, and with it M3, which q receives first.
    const run = traceOfSteps([
      send(0, 'p', 'q', 1),
      send(1, 'r', 'alice', 2),
      note(2, 'p', 'x'),
      deliver(3, 'alice', 'r', 2),
      send(4, 'bob', 'q', 3),
      deliver(5, 'q', 'bob', 3),
      deliver(6, 'q', 'p', 1),
    ]);
    const nodes = run.header.nodes.map(({ id }) => ({
      id,
      role: id === 'alice' || id === 'bob' ? 'client' : 'server',
    }));
    const trace = traceOf({ ...run.header, nodes }, run);
    expect(orderDefects(trace, sequenceFor(trace))).toEqual([]);
    expect(textOf(trace).match(/M\d/g)).toEqual(['M2', 'M3', 'M1']);
  });

  test('have a reason above the “ignored” that follows from it', () => {
    expect(storyText('commit-one-no')).toMatch(/decides to abort.*\n.*Yes \(ignored: already decided\)/);
  });

  test('keep a long wait inside a background', () => {
    const { trace } = storyNamed('kafka-isr-shrinks-and-grows');
    const wait = linesOf(sequenceFor(trace, storyOf(trace))).find(({ text }) => text.endsWith(' s later'));
    expect(wait?.blocks).toHaveLength(1);
  });

  test('claim no send for a delivery that a recording lists first', () => {
    const steps = [
      deliver(0, 'q', 'p', 1),
      note(1, 'q', 'x'),
      send(2, 'q', 'p', 2),
      deliver(3, 'p', 'q', 2),
      note(4, 'p', 'y'),
      send(5, 'p', 'q', 1),
    ];
    const trace = traceOfSteps(steps);
    expect(orderDefects(trace, sequenceFor(trace))).toEqual([]);
    expect(textOf(trace)).not.toMatch(/sends|sent earlier/);
  });
});

describe('an export', () => {
  test('has the title, tints each loss and repeats which node is down', () => {
    const { trace } = storyNamed('replication-asynchronous');
    const sequence = sequenceFor(trace, storyOf(trace));
    expect(unwrapped(sequence.source)).toContain(`title ${trace.header.title}\n`);
    const lines = linesOf(sequence);
    const tinted = lines.filter(({ blocks }) => blocks.some((block) => block.includes('255, 130, 0')));
    expect(tinted.map(({ text }) => text.slice(0, 6))).toEqual(['n1-xn2', 'n1-xn3']);
    expect(lines.at(-2)!.text).toBe('Note over n1: still down');
  });

  test('shortens its notes before it drops a message', () => {
    const steps = Array.from({ length: 30 }, (_, k) => [
      send(3 * k, 'p', 'q', k),
      deliver(3 * k + 1, 'q', 'p', k),
      note(3 * k + 2, 'q', `${k} ${'long text '.repeat(110)}`),
    ]).flat();
    const notes = steps.map((_, event) => ({ event, text: 'pinned text '.repeat(25) }));
    const { source, truncated } = sequenceFor(traceOfSteps(steps), { notes });
    expect(truncated).toBeUndefined();
    expect(source.length).toBeLessThanOrEqual(MERMAID_MAX_CHARS);
    expect(source.match(/->>/g)).toHaveLength(30);
    expect(source).toContain('…');
  });
});
