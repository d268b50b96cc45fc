/** The notes of a Mermaid or PlantUML diagram that describe sends, faults and verdicts. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { TraceReader } from '../../src/formats/format';
import { recordingStoryOptions } from '../../src/formats/svg/story';
import { linkTo } from '../../src/notes/user/copied';
import { locate, parseRunLocation } from '../../src/notes/user/location';
import { authoredLinesOf, lineIndexOf } from '../../src/trace/authored';
import { sameEventIn, wholeDiagramOf } from '../../src/trace/authored-diagram';
import { sentenceOf } from '../../src/trace/lesson';
import { find } from '../../src/trace/match';
import { kindOf, labelOf, nodeOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { root } from '../bundled';
import { RUN_SEED, scaled } from '../sampling';
import { open } from './drawn';
import { mermaidSource } from './mermaid-source';
import { writeSvg } from '../writers';

const PARTICIPANTS = ['participant a', 'participant b', 'participant c'];
/** The first statement is at line 5. */
const mermaid = (...lines: string[]) => open(['sequenceDiagram', ...PARTICIPANTS, ...lines].join('\n'));
const plantuml = (...lines: string[]) => open(['@startuml', ...PARTICIPANTS, ...lines, "' -", '@enduml'].join('\n'));
const indicesOf = (trace: Trace): number[] => Array.from({ length: trace.length }, (_, event) => event);
const warningsOf = ({ problems }: TraceReader): string[] =>
  problems.filter(({ severity }) => severity !== 'hint').map(({ line, message }) => `${line}: ${message}`);
const lineAt = (trace: Trace, event: number): string => {
  const lines = authoredLinesOf(trace)!;
  return lines[lineIndexOf(lines, event)]!.paragraphs.join(' ');
};

function eventsOf({ trace }: TraceReader): string[] {
  return indicesOf(trace).map((event) => {
    const { text, detail, groups } = trace.detail(event) as { text?: string; detail?: string; groups?: string[][] };
    const words = text ?? detail ?? groups?.join('|') ?? labelOf(trace, event);
    return `${nodeOf(trace, event)} ${kindOf(trace, event)} ${words}`.trim();
  });
}

function expectEvents(reader: TraceReader, expected: string[]): void {
  expect([eventsOf(reader), warningsOf(reader)]).toEqual([expected, []]);
}

describe('a send', () => {
  test('stands at its note, for each receiver', () => {
    const reader = mermaid('Note over a: sends put<br/>x to b and c', 'b->>c: y', 'a->>c: put x (late)', 'a-xb: put x');
    expectEvents(reader, [
      'a send put x',
      'a send put x (late)',
      'b send y',
      'c deliver y',
      'c deliver put x (late)',
      'b lose put x',
    ]);
  });

  test('matches the next unclaimed arrow', () => {
    const { trace } = mermaid(
      'a->>b: x',
      'Note over a: sends x to b',
      'Note over a: sends x to b',
      'a->>b: x',
      'a->>b: x',
    );
    expect([trace.partner[2], trace.partner[3]]).toEqual([4, 5]);
  });

  test('is overtaken by a retry if its own arrow says that it is delayed', () => {
    const { trace } = mermaid('Note over a: sends x to b', 'a->>b: x', 'a->>b: x (delayed)');
    expect([trace.partner[0], trace.partner[1]]).toEqual([3, 2]);
    const twice = mermaid('Note over a: sends x to b', 'a->>b: x', 'Note over a: sends x to b', 'a->>b: x (delayed)');
    expect([twice.trace.partner[0], twice.trace.partner[2]]).toEqual([1, 3]);
  });

  test.each([
    [['a->>b: put(1) (retry)', 'a->>b: put(1)'], 'put(1)'],
    [['a->>b: put(1) (retry)', 'a->>b: put(1)', 'a->>b: put(1) (delayed)'], 'put(1) (delayed)'],
    [['a-xb: put(1) (lost)', 'a->>b: put(1)'], 'put(1) (lost)'],
    [['a->>b: put(1) (first)', 'Note over a: sends put(1) to b', 'a->>b: put(1)'], 'put(1) (first)'],
  ])('prefers its exact label to a retry: %j', (lines, label) => {
    expect(eventsOf(mermaid('Note over a: sends put(1) to b', ...lines))[0]).toBe(`a send ${label}`);
  });

  test('accepts an id or a name, a label with “to”, and further text', () => {
    const note = 'Note over a: sends reply to query to Search and Rescue<br/>then waits';
    expectEvents(mermaid('participant s as Search and Rescue', note, 'a->>s: reply to query'), [
      'a send reply to query',
      'a note then waits',
      'Search and Rescue deliver reply to query',
    ]);
  });

  test('does not match another argument', () => {
    expect(warningsOf(mermaid('Note over a: sends put(2) to b', 'a->>b: put(1)'))).toHaveLength(1);
  });
});

test.each([
  [
    ['Note over a: crashed', 'Note over a: restarted<br/>replays its log'],
    ['a crash', 'a restart', 'a note replays its log'],
  ],
  [['Note right of a: Lost power for 2 s'], ['a crash', 'a note for 2 s']],
  [
    ['Note over a: paused (GC)', 'Note over a: resumed after 40 s', 'b->>a: x'],
    ['a pause', 'a note (GC)', 'a resume', 'a note after 40 s', 'b send x', 'a deliver x'],
  ],
  [
    ['Note over a: crashed for 2 s', 'b->>a: x'],
    ['a crash', 'a note for 2 s', 'a restart', 'b send x', 'a deliver x'],
  ],
  [
    ['Note over a,b: network partition', 'Note over a,b: partition healed after 43 s'],
    ['a partition a|b', 'a heal a|b', 'a note after 43 s'],
  ],
  [
    ['Note over a: paused for 2 s', 'b->>c: x', 'a->>b: y'],
    ['a pause', 'a note for 2 s', 'b send x', 'c deliver x', 'a resume', 'a send y', 'b deliver y'],
  ],
  [
    ['Note over a: sends x to b', 'Note over a: crashed', 'a->>b: x'],
    ['a send x', 'a crash', 'b deliver x'],
  ],
  [
    ['Note over a,c: network partition: a | b, c', 'Note over a,c: partition healed'],
    ['a partition a|b,c', 'a heal a|b,c'],
  ],
  [['Note over b,c: network partition'], ['b partition b|c']],
  [['Note over a: network partition between a and c'], ['a partition a|c']],
  [['Note over a,c: network partition for 2 s'], ['a partition', 'a note for 2 s']],
  [['Note over a: ✗ lost'], ['a violation lost']],
  [['Note over a: [violation] lost'], ['a violation lost']],
  [['Note over a: ✓ kept'], ['a note ✓ kept']],
  [['Note over a: [ok] kept'], ['a note ✓ kept']],
])('reads %j in both languages, and draws it', (lines, expected) => {
  const reader = mermaid(...lines);
  expectEvents(reader, expected);
  expectEvents(plantuml(...lines.map((line) => line.replace('->>', ' -> ').replace('<br/>', '\\n'))), expected);
  for (const view of ['space-time', 'sequence'] as const)
    expect([...writeSvg(reader.trace, recordingStoryOptions(reader.trace, view))].join('')).not.toMatch(
      /NaN|undefined/,
    );
  expect(eventsOf(open(mermaidSource(reader.trace)))).toEqual(expected);
});

test('reads the multi-line notes and the separators of PlantUML', () => {
  const reader = plantuml('note over a', 'crashed', 'disk full', 'end note', '== network partition: b | c ==');
  expect(eventsOf(reader)).toEqual(['a crash', 'a note disk full', 'a partition b|c']);
});

test('the verdict is the last ✗, or else a ✓ after the last message', () => {
  const verdictOf = (...lines: string[]) => sentenceOf(mermaid(...lines).trace);
  expect(verdictOf('Note over a: ✗ one', 'Note over a: ✗ two', 'Note over a: ✓ three')).toMatchObject({
    kind: 'failure',
    text: 'two',
  });
  expect(verdictOf('a->>b: x', 'Note over a: ✓ stored')).toMatchObject({ kind: 'remedy', text: 'stored' });
  expect(verdictOf('Note over a: ✓ valid', 'a->>b: x')).toBeUndefined();
});

test.each([
  [['Note over a: sends x to b'], 'no later arrow “x” leads from a to b'],
  [['Note over a: sends x to b and c', 'a->>b: x'], 'no later arrow “x” leads from a to c'],
  [['Note over a: crashed', 'b->>c: x', 'a->>b: y', 'Note over a: restarted'], 'a sends a message at line 7'],
  [['Note over a: Crashed', 'Note over a: Running', 'b->>a: x'], 'a receives a message at line 7; end its arrow in'],
  [['Note over a: crashed for 2 s', 'b->>a: x', 'Note over a: restarted'], 'a receives a message at line 6'],
  [['Note over a: paused', 'b->>a: x'], 'write the note “resumed” where the pause ends'],
  [['Note over a: paused', 'b->>a: x', 'a->>b: y', 'Note over a: resumed'], 'a sends a message at line 7'],
  [['Note over a: paused', 'a->>b: y'], 'write the note “resumed”'],
  [['Note over a,b: crashed'], 'needs a note on one participant'],
  [['Note over a,c: network partition: a | b', 'a->>b: x'], 'the message at line 6 crosses the partition'],
  [['Note over a,c: network partition: a | bb'], '“bb” is not a list of participants'],
])('%j stays plain, with a warning at its line', (lines, reason) => {
  const reader = mermaid(...lines);
  expect(warningsOf(reader)).toEqual([expect.stringMatching(/^5: /)]);
  expect(warningsOf(reader)[0]).toContain(reason);
  expect(eventsOf(reader)).toEqual(lines.flatMap(plainEventsOf));
});

test.each(['paused', 'paused for 40 s'])('messages wait for a node that is %s until it resumes', (pause) => {
  const lines = [`Note over a: ${pause}`, 'b->>a: x', 'b->>c: y', 'c->>a: z', 'Note over a: resumed', 'a->>b: w'];
  const reader = mermaid(...lines);
  const waits = ['b send x', 'b send y', 'c deliver y', 'c send z', 'a resume', 'a deliver x', 'a deliver z'];
  expect(warningsOf(reader)).toEqual([]);
  expect(eventsOf(reader).slice(-9)).toEqual([...waits, 'a send w', 'b deliver w']);
  // A link counts the written events, in which “x” is the first arrival.
  const { trace } = reader;
  expect(labelOf(trace, find(trace, { kind: 'deliver', nth: 1 }))).toBe('x');
  const picture = [...writeSvg(trace, recordingStoryOptions(trace, 'sequence'))].join('');
  expect(picture.match(/>\(waits until/g)).toHaveLength(2);
});

test.each([
  ['paused 50s', 'paused for 50s'],
  ['GC pause (50 s), no heartbeat', 'paused for 50 s, no heartbeat'],
  ['GC pause starts (15 s)', 'paused for 15 s'],
  ['начало паузы', 'paused'],
  ['network partition starts: a | b', 'network partition: a | b'],
  ['пауза 50 с', 'paused for 50 с'],
  ['crashes', 'crashed'],
  ['violation: paid twice', '[violation] paid twice'],
  ['partition: a | b', 'network partition: a | b'],
  ['writes x = 1', 'stores x = 1'],
  ['clock = 10:00:05', 'clock: 10:00:05'],
])('the note “%s” gets a hint whose fix gives it a sign', (text, suggestion) => {
  const line = `  Note over a: ${text}`;
  const [hint, ...others] = mermaid(line).problems;
  expect([hint, others]).toMatchObject([{ severity: 'hint', line: 5, suggestion }, []]);
  const fixed = mermaid(line.slice(0, hint!.column - 1) + suggestion + line.slice(hint!.endColumn - 1));
  expect([fixed.problems, kindOf(fixed.trace, 0) === 'note']).toEqual([[], false]);
});

test.each([
  [['Note over a: paused for 15 s', 'b-->>a: x'], 'wakes up', 'resumed'],
  [['Note left of a: paused for 15 s'], 'GC pause ends', 'resumed'],
  [['Note over a: GC pause starts (15 s)', 'b->>c: x'], 'просыпается', 'resumed'],
  [['Note over a: crashed', 'b-xa: x'], 'recovers after 5 s', 'restarted after 5 s'],
  [['Note over a: crashed for 5 s'], 'is back, with an empty cache', 'restarted, with an empty cache'],
  [['Note over a: crashed'], 'снова работает', 'restarted'],
  [['Note over a,b: network partition'], 'the network recovers', 'partition healed'],
  [[], 'wakes up', undefined],
  [['Note over b: paused'], 'wakes up', undefined],
  [['Note over a: crashed'], 'recovers the log', undefined],
  [['Note over a: paused', 'Note over a: resumed'], 'wakes up', undefined],
  [['Note over a: paused for 15 s', 'a-->>+b: x'], 'wakes up', undefined],
  [['Note over a: crashed for 5 s', 'b->>a: x'], 'recovers', undefined],
])('after %j, the note “%s” has the fix %s', (before, text, suggestion) => {
  const { problems } = mermaid(...before, `Note over a: ${text}`);
  expect(problems.find(({ line }) => line === 5 + before.length)?.suggestion).toBe(suggestion);
});

test.each(['crash report is sent', 'pause the rollout', 'partition key', 'downloads 5 files', 'clock skew', 'paused'])(
  'the note “%s” gets no hint',
  (text) => expect(mermaid(`Note over a: ${text}`).problems).toEqual([]),
);

test('a lost arrow contradicts no crash', () => {
  expectEvents(mermaid('Note over a: crashed', 'b-xa: x'), ['a crash', 'b send x', 'a lose x']);
});

test('an arrow that is still in flight contradicts no crash', () => {
  const reader = mermaid('Note over a: crashed', 'b-)a: x (still in flight)');
  expect([eventsOf(reader)[0], warningsOf(reader)]).toEqual(['a crash', []]);
});

test('a pause stays plain if the crash that ends it does', () => {
  const lines = ['Note over a: paused', 'Note over a: crashed', 'b->>a: x'];
  const reader = mermaid(...lines);
  expect([eventsOf(reader), reader.problems.map(({ line }) => line)]).toEqual([lines.flatMap(plainEventsOf), [5, 6]]);
});

test.each([', ', '; ', ': ', '. ', ' - ', '<br/>'])(
  'both pictures have the text after each form and %j',
  (separator) => {
    const forms = [
      ...['sends request to b', 'sends nothing to b', 'network partition', 'partition healed after 3 s'],
      ...['paused', 'resumed', 'crashed', 'restarted', '✗ no retry', '✗ no response', '✓ Done'],
    ];
    const notes = forms.map((form, k) => `Note over a: ${form}${separator}text${k}z`);
    const { trace } = mermaid(...notes.toSpliced(-1, 0, 'a->>a: validate', 'a->>b: request'));
    const words = [...forms.map((_, k) => `text${k}z`), 'request', 'nothing', '3 s', 'retry', 'response', 'Done'];
    for (const view of ['space-time', 'sequence'] as const) {
      const svg = [...writeSvg(trace, recordingStoryOptions(trace, view))].join('');
      const shown = svg.match(/<text\b.*?<\/text>/gs)!.join('');
      expect(
        words.filter((word) => !shown.includes(word)),
        view,
      ).toEqual([]);
    }
  },
);

/** The events of a statement without signs, computed from its text alone. */
function plainEventsOf(line: string): string[] {
  const [, from, to, label] = /^(\w+)-+>>(\w+): (.*)/.exec(line) ?? [];
  if (label !== undefined) return [`${from} send ${label}`, `${to} deliver ${label}`];
  const [, lane, text] = /^Note (?:over|left of|right of) (\w+)[^:]*: (.*)/.exec(line)!;
  return [`${lane} note ${text!.replaceAll('<br/>', ' ')}`];
}

const PROSE = [
  'sends email to customer',
  'sends a request to a server',
  'sends the result to b or c',
  'sends heartbeats',
  'resends x to b',
  'sends x to b and the other replicas',
  'then sends x to b',
  'crashed nodes are replaced',
  'if the worker has crashed',
  'crashes',
  'paused: false',
  'paused jobs stay in the queue',
  'restarted by systemd',
  'restarted after a deploy',
  'network partition after a timeout',
  'resumed sessions skip the handshake',
  'restarted',
  'resumed',
  'lost powers',
  'network partitions are rare',
  'network partition tolerance is required',
  'no network partition',
  'partition healed',
  'partition 3',
  'ok',
  'OK: 200',
  '[x] done',
  '❌ rejected',
  '✅ accepted',
  'valid ✓',
  'switched off by mistake',
  'x',
  'отправляет x',
  'waits, paused',
  'validates the token',
];

test('an ordinary diagram with prose notes keeps its events', async () => {
  const lane = fc.constantFrom('a', 'b', 'c');
  const arrow = fc
    .tuple(lane, fc.constantFrom('->>', '-->>'), lane, fc.constantFrom('x', 'email', 'a request', 'crashed', '✗ 500'))
    .map(([from, style, to, label]) => `${from}${style}${to}: ${label}`);
  const place = fc.constantFrom('over a', 'over b', 'left of a', 'right of c', 'over a,b', 'over a,c');
  const note = fc
    .tuple(place, fc.constantFrom(...PROSE), fc.constantFrom('', '<br/>crashed', '<br/>see below'))
    .filter(([, text, second]) => second !== '<br/>crashed' || /^(?:valid|if|ok|waits)/.test(text))
    .map(([where, text, second]) => `Note ${where}: ${text}${second}`);
  await fc.assert(
    fc.property(fc.array(fc.oneof(arrow, note), { minLength: 1, maxLength: 20 }), (lines) =>
      expectEvents(mermaid(...lines), lines.flatMap(plainEventsOf)),
    ),
    { seed: RUN_SEED, numRuns: scaled(500) },
  );
});

describe('a stored reference keeps its line', () => {
  const { trace } = open(readFileSync(join(root, 'test/fixtures/executions/late.mmd')));
  const eventAt = (fragment: string): number => {
    const parsed = parseRunLocation(fragment);
    const found = parsed.ok ? locate(parsed.place, trace) : parsed;
    return found.ok ? found.event : -1;
  };
  /** The line of each event in 0.13.0. */
  const LINES = [
    ...['plan 1', 'plan 1', 'sends apply plan 1 to Route 53', 'plan 2', 'plan 2', 'apply plan 2', 'apply plan 2'],
    ...['active: plan 2', 'apply plan 1', 'apply plan 1', 'active: plan 1', 'delete old plans', 'delete old plans'],
    '✗ the endpoint has no addresses',
  ];

  test('#step=', () => {
    expect(LINES.map((_, step) => lineAt(trace, eventAt(`step=${step}`)))).toEqual(LINES);
  });

  test.each([
    ['event=note:1', 'sends apply plan 1 to Route 53'],
    ['event=note:3', 'active: plan 1'],
    ['event=note:4', '✗ the endpoint has no addresses'],
    ['event=send:2', 'plan 2'],
    ['event=send:1&type=apply%20plan%201', 'apply plan 1'],
    ['event=violation:1', '✗ the endpoint has no addresses'],
  ])('%s', (fragment, line) => expect(lineAt(trace, eventAt(fragment))).toBe(line));

  test('a new link leads to its event', () => {
    expect(indicesOf(trace).map((event) => eventAt(linkTo('', trace, event).slice(1)))).toEqual(indicesOf(trace));
  });

  test('in a diagram with branches', () => {
    const branched = mermaid(
      'Note over a: sends x to b',
      'alt up',
      'a->>b: x',
      'Note over b: crashed',
      'else down',
      'a-xb: x',
      'end',
    ).trace;
    const whole = wholeDiagramOf(branched)!;
    const crash = find(branched, { kind: 'crash' });
    expect(lineAt(whole, sameEventIn(whole, branched, crash))).toBe('crashed');
    expect(sameEventIn(branched, whole, find(whole, { kind: 'crash' }))).toBe(crash);
  });
});

test('the starter has each kind of sign, and no warning', () => {
  const reader = open(readFileSync(join(root, 'media/starters/story.mmd')));
  const kinds = indicesOf(reader.trace).map((event) => kindOf(reader.trace, event));
  expect(warningsOf(reader)).toEqual([]);
  expect(kinds).toEqual(
    expect.arrayContaining(['crash', 'restart', 'pause', 'resume', 'partition', 'heal', 'clock', 'state', 'violation']),
  );
  const send = kinds.indexOf('send');
  expect(reader.trace.partner[send]).toBeGreaterThan(send + 1);
});
