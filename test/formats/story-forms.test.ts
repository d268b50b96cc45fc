/** Generates stories from every documented form of note. The generator knows the events that each form must give. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../src/diagram/content/sequence/diagram';
import { writeAll } from './write-all';
import { FORMATS, formatById } from '../../src/formats/formats';
import { recordingStoryOptions } from '../../src/formats/svg/story';
import { authoredLinesOf } from '../../src/trace/authored';
import { authoredCaption } from '../../src/trace/labels/authored-caption';
import { eventCaption } from '../../src/trace/labels/caption';
import { kindOf, nodeOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { shownEvent } from '../../src/trace/written-trace';
import { RUN_SEED, scaled } from '../sampling';
import { open } from './drawn';
import { writeSvg } from '../writers';

type Line =
  | { step: string }
  | { over: number[] | 'all'; text: string }
  | { from: number; to: number; text: string; isLost?: boolean };
/** A part of a story that ends each fault that it starts. `kinds` are its events, without plain notes. */
type Part = { lines: Line[]; kinds: string[] };

const DELIVERED = ['send', 'deliver'];
const LOST = ['send', 'lose'];
const note = (over: number[] | 'all', text: string): Line => ({ over, text });
const pair = fc.shuffledSubarray([0, 1, 2], { minLength: 2, maxLength: 2 }) as fc.Arbitrary<[number, number]>;
const anyLanes = fc.constantFrom<number[] | 'all'>([0], [1, 2], [0, 2], 'all');

/** `$0` stands for the name of a lane, and `$n` for a number that is unique to the part. */
const part: fc.Arbitrary<Part> = fc.oneof(
  fc.tuple(pair, fc.boolean()).map(([[from, to], isLost]) => ({
    lines: [{ from, to, text: 'write $n', isLost }],
    kinds: isLost ? LOST : DELIVERED,
  })),
  fc.tuple(pair, fc.boolean()).map(([[from, to], isLost]) => ({
    lines: [
      note([from], `sends late $n to $${to}`),
      { from: to, to: from, text: 'other' },
      { from, to, text: 'late $n', isLost },
    ],
    kinds: ['send', ...DELIVERED, isLost ? 'lose' : 'deliver'],
  })),
  fc.tuple(pair, fc.constantFrom('fate unknown', 'still in flight')).map(([[from, to], remark]) => ({
    lines: [{ from, to, text: `ping $n (${remark})` }],
    kinds: ['send'],
  })),
  fc
    .tuple(
      pair,
      fc.constantFrom('crashed', 'lost power', 'crashed for 5 s', 'Crashed, the disk is full'),
      fc.constantFrom('restarted', 'restarted after 5 s', 'restarts', 'restarted with an empty disk'),
    )
    .map(([[from, to], start, end]) => ({
      lines: [note([to], start), { from, to, text: 'probe $n', isLost: true }, note([to], end)],
      kinds: ['crash', ...LOST, 'restart'],
    })),
  fc
    .tuple(pair, fc.constantFrom('paused', 'paused for 2 s'), fc.constantFrom('resumed', 'resumes'))
    .map(([[lane], start, end]) => ({
      lines: [note([lane], start), note([lane], end)],
      kinds: ['pause', 'resume'],
    })),
  fc
    .tuple(
      anyLanes,
      fc.constantFrom('network partition', 'network partition: $0 | $1, $2', 'network partition between $0 and $1'),
      fc.constantFrom('partition healed', 'partition healed after 3 s', 'Partition heals'),
    )
    .map(([over, start, end]) => ({
      lines: [note(over, start), { from: 0, to: 1, text: 'cut $n', isLost: true }, note(over, end)],
      kinds: ['partition', ...LOST, 'heal'],
    })),
  fc
    .tuple(
      anyLanes,
      fc.constantFrom('2 of 3 votes (✓ $0, $1)', '1 of 3 votes (yes: $2)', '2 of 3 votes, 3 needed (✓ $0 and $2)'),
    )
    .map(([over, text]) => ({ lines: [note(over, text)], kinds: ['quorum'] })),
  fc
    .tuple(pair, fc.constantFrom('10:00:05', '42', '2 min 1 s', '10–18 ms', '42,004 с', '5 ms, too early'))
    .map(([[lane], reading]) => ({ lines: [note([lane], `clock: ${reading}`)], kinds: ['clock'] })),
  fc
    .tuple(pair, fc.constantFrom('x = $n', 'x=$n', 'cart = [tea, $n]', 'ключ = $n (10:00)', '“a b c” = “$n, 2”'))
    .map(([[lane], value]) => ({ lines: [note([lane], `stores ${value}`)], kinds: ['state'] })),
  fc.tuple(pair, fc.constantFrom('paused for 2 s', 'crashed for 2 s')).map(([[lane], start]) => ({
    lines: [note([lane], start), note([lane], 'clock: $n<br/>stores y = $n')],
    kinds: [...(start.startsWith('paused') ? ['pause', 'resume'] : ['crash', 'restart']), 'clock', 'state'],
  })),
  pair.map(([from, to]) => ({
    lines: [{ step: 'Step $n is <b>%%{ "so" }%%; end' }, { from, to, text: 'told $n' }],
    kinds: DELIVERED,
  })),
  fc
    .tuple(anyLanes, fc.constantFrom('✗ lost', '[violation] lost'))
    .map(([over, text]) => ({ lines: [note(over, text)], kinds: ['violation'] })),
  fc
    .tuple(
      anyLanes,
      fc.constantFrom(
        '✓ stored',
        '[ok] stored',
        'slow disk, paused',
        'restarts are rare',
        '3 of 5 votes',
        'Stores JWT token',
        'clock: skewed',
      ),
    )
    .map(([over, text]) => ({ lines: [note(over, text)], kinds: [] })),
);

const NAMES = [
  ['ann', 'bob', 'cyd'],
  ['n1', 'n2', 'n3'],
  ['Анна', 'Борис', 'Вера'],
];

function sourceOf(parts: Part[], names: string[], isMermaid: boolean): string {
  const lines = parts.flatMap(({ lines: own }, n) =>
    own.map((line) => {
      if ('step' in line) return `${isMermaid ? '%%' : "'"} step: ${line.step.replace('$n', String(n))}`;
      const text = line.text.replaceAll('$n', String(n)).replace(/\$(\d)/g, (_, lane) => names[lane]!);
      if ('from' in line) {
        const [plain, crossed] = isMermaid ? ['->>', '-x'] : [' -> ', ' ->x '];
        return `${names[line.from]}${line.isLost ? crossed : plain}${names[line.to]}: ${text}`;
      }
      if (line.over === 'all' && !isMermaid) return `note across: ${text}`;
      return `note over ${(line.over === 'all' ? [0, 2] : line.over).map((lane) => names[lane]).join(',')}: ${text}`;
    }),
  );
  const body = [...names.map((name) => `participant ${name}`), ...lines];
  return (isMermaid ? ['sequenceDiagram', ...body] : ['@startuml', ...body, "' -", '@enduml']).join('\n');
}

const eventsOf = (trace: Trace): number[] => Array.from({ length: trace.length }, (_, event) => event);
const kindsOf = (trace: Trace): string[] => eventsOf(trace).map((event) => kindOf(trace, event));
const captionsOf = (trace: Trace): string[] =>
  authoredLinesOf(trace)!.map((line) => authoredCaption(trace, trace.header.nodes, line));
const valuesOf = (trace: Trace): unknown[] =>
  eventsOf(trace).flatMap((event) => (['clock', 'state'].includes(kindOf(trace, event)) ? trace.detail(event) : []));
const mermaid = (...lines: string[]) => open(['sequenceDiagram', ...lines].join('\n'));

function forEachStory(count: number, check: (parts: Part[], isMermaid: boolean) => void): Promise<void> {
  const stories = fc.property(fc.array(part, { minLength: 1, maxLength: 6 }), fc.boolean(), check);
  return fc.assert(stories, { seed: RUN_SEED, numRuns: scaled(count) });
}

test('each form gives its events, and the names change only the names', async () => {
  await forEachStory(100, (parts, isMermaid) => {
    const captions = NAMES.map((names) => {
      const { trace, problems } = open(sourceOf(parts, names, isMermaid));
      expect(problems).toEqual([]);
      expect(kindsOf(trace).filter((kind) => kind !== 'note')).toEqual(parts.flatMap(({ kinds }) => kinds));
      return captionsOf(trace).map((text) => names.reduce((all, name, k) => all.replaceAll(name, `$${k}`), text));
    });
    expect(captions).toEqual(NAMES.map(() => captions[0]));
    expect(captions[0]).toHaveLength(parts.flatMap(({ lines }) => lines).filter((line) => !('step' in line)).length);
    expect(captions[0]!.filter((text) => text === '' || /\[(?:ok|violation)\]|[✓✗|]/.test(text))).toEqual([]);
  });
});

test('each story converts to every format, has its crosses, and reads back', { tags: 'slow' }, async () => {
  await forEachStory(40, (parts, isMermaid) => {
    const { trace } = open(sourceOf(parts, NAMES[0]!, isMermaid));
    for (const format of FORMATS.filter(({ write, draw }) => write ?? draw))
      expect(writeAll(format, trace)).not.toMatch(/undefined|NaN/);
    for (const event of eventsOf(trace)) expect(eventCaption(trace, event)).not.toMatch(/^$|undefined/);
    const stored = open(writeAll(formatById('jsonl')!, trace));
    expect([stored.problems, kindsOf(stored.trace)]).toEqual([[], kindsOf(trace)]);
    const exported = open(writeAll(formatById('mermaid')!, trace));
    expect(kindsOf(exported.trace)).toEqual(kindsOf(trace));
    const steps = parts.flatMap(({ lines }, n) => ('step' in lines[0]! ? `Step ${n} is <b>%%{ "so" }%%; end` : []));
    const stepsOf = (each: Trace) => captionsOf(each).filter((text) => text.startsWith('Step'));
    expect([stepsOf(trace), stepsOf(exported.trace)]).toEqual([steps, steps.map((text) => text.replace('%{', '% {'))]);
    expect(valuesOf(exported.trace)).toEqual(valuesOf(trace));

    const losses = parts.flatMap(({ kinds }) => kinds).filter((kind) => kind === 'lose').length;
    const { rows } = sequenceDiagramOf(runToEnd(sceneOf(trace)), recordingStoryOptions(trace, 'sequence'));
    const crossed = rows.filter((row) => row.is === 'arrow' && (row.end === 'cross' || row.head === 'cross'));
    expect(crossed.filter((row) => row.is === 'arrow' && row.departure === undefined)).toHaveLength(losses);
    const spaceTime = [...writeSvg(trace, recordingStoryOptions(trace, 'space-time'))].join('');
    const readings = parts.flatMap(({ kinds }) => kinds).filter((kind) => kind === 'clock');
    expect(rows.filter((row) => row.is === 'note' && row.look === 'clock')).toHaveLength(readings.length);
    expect(spaceTime.match(/>clock(?!:)/g) ?? []).toHaveLength(readings.length);
    expect(spaceTime).not.toMatch(/>#\d+<|<b>/);
    const crosses = [...spaceTime.matchAll(/<g class="mark lose"[^>]*>(.*?)<\/g>/gs)].flatMap(([, group]) =>
      group!.match(/<(?:path|use)/g)!,
    );
    expect(crosses).toHaveLength(losses);
    // A label can wrap after its colon.
    const labels = Array.from(spaceTime.matchAll(/class="label cut"[^>]*>([^<]*)/g), ([, text]) => text).join(' ');
    expect(labels).not.toMatch(/: *(?:$|network|partition)/);
  });
});

describe('votes', () => {
  const REPLICAS = [1, 2, 3, 4, 5].map((k) => `participant replica-${k}`.replace('replica-', 'r') + ` as replica-${k}`);
  const vote = (text: string) => mermaid('participant client', ...REPLICAS, `Note over client: ${text}`);

  test.each([
    ['3 of 5 votes (✓ replica-1, 2, 4)', [1, 2, 4], 3, true],
    ['2 of 5 votes (yes: r1, r5)', [1, 5], 3, false],
    ['2 of 5 votes, 2 needed (✓ replica-1 and replica-2)', [1, 2], 2, true],
    ['3 of 5 votes (✓ replica-1, 2, 3), 5 needed', [1, 2, 3], 5, false],
  ])('%s', (text, voters, need, reached) => {
    const { trace, problems } = vote(text);
    const [votes, members] = [voters, [1, 2, 3, 4, 5]].map((list) => list.map((k) => `replica-${k}`));
    expect([problems, kindsOf(trace), nodeOf(trace, 0)]).toEqual([[], ['quorum'], 'client']);
    expect(trace.detail(0)).toMatchObject({ have: voters.length, of: 5, need, reached, facts: { votes, members } });
  });

  test.each([
    ['2 of 5 votes (✓ r1, r9)', '“r9” is not a participant'],
    ['3 of 5 votes (✓ r1, r2)', 'its count is 3, but its list has 2'],
    ['2 of 5 votes (✓ r1, r1)', 'its count is 2, but its list has 1'],
    ['3 of 2 votes (✓ r1, r2, r3)', 'it counts 3 votes of only 2'],
    ['1 of 3 votes, 4 needed (✓ r1)', 'the needed votes must be between 1 and 3'],
    ['3 of 5 votes, has the lock', undefined],
    ['quorum 3/5', undefined],
    ['2 of 3 votes (yes: r1, r2; no: r3)', undefined],
    ['2 of 3 votes (yes: r1, r2, no: r3)', undefined],
    ['2 of 3 votes (✓ r1, r2 ✗ r3)', undefined],
  ])('%s stays a plain note', (text, reason) => {
    const { trace, problems } = vote(text);
    expect(kindsOf(trace)).toEqual(['note']);
    expect(problems.map(({ message }) => message)).toEqual(
      reason ? [`this note has no symbol, because ${reason}`] : [],
    );
  });

  test('have ticks in the sequence diagram, and no circles for members that the story does not name', () => {
    const { trace } = mermaid('a->>b: x', 'a->>c: x', 'a->>d: x', 'Note over a: 2 of 7 votes (✓ b, c)');
    const { rows } = sequenceDiagramOf(runToEnd(sceneOf(trace)), recordingStoryOptions(trace, 'sequence'));
    expect(rows.at(-1)).toMatchObject({ votes: { ticks: [1, 2].map((lane) => ({ lane, vote: 'granted' })) } });
  });
});

test('an arrow without an arrival keeps the lines of later links', () => {
  const { trace } = mermaid('a--)b: Ping (fate unknown)', 'b->>a: Pong');
  expect(kindsOf(trace)).toEqual(['send', 'send', 'deliver']);
  expect([0, 1, 2, 3].map((written) => shownEvent(trace, written))).toEqual([0, 0, 1, 2]);
  expect(captionsOf(trace)[0]).toBe('a sends “Ping (fate unknown)” to b.');
});

test('a caption states a fault, and quotes only further words', () => {
  const notes = ['crashed for 5 s', 'restarts with an empty disk', 'paused, GC', 'resumed'];
  expect(captionsOf(mermaid(...notes.map((text) => `Note over a: ${text}`)).trace)).toEqual([
    'a crashes for 5 s.',
    'a restarts with an empty disk.',
    'a is paused. “GC”',
    'a resumes.',
  ]);
});

test('an arrow without a colon gets a warning', () => {
  expect(mermaid('A->>B lock', 'A->>C: lock').problems).toMatchObject([
    { line: 2, message: expect.stringContaining('no colon') },
  ]);
});
