/** The clock readings, stored values, step comments and chapter notes of a story. */
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../src/diagram/content/sequence/diagram';
import { recordingStoryOptions } from '../../src/formats/svg/story';
import { wholeDiagramOf } from '../../src/trace/authored-diagram';
import { formatById } from '../../src/formats/formats';
import { sectionOfStep } from '../../src/rpc/note-section';
import { hasNoteSigns } from '../../src/trace/written-trace';
import { authoredLinesOf, isDrawnByMermaid } from '../../src/trace/authored';
import { parseDestination } from '../../src/trace/find/go-to';
import { authoredCaption } from '../../src/trace/labels/authored-caption';
import { findLineEvents, lineIdOf } from '../../src/trace/lines/source-lines';
import { kindOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { shownEvent, writtenTraceOf } from '../../src/trace/written-trace';
import { storySections } from '../../src/why/story-sections';
import { open } from './drawn';
import { parseMermaid } from './mermaid-parser';
import { writeAll } from './write-all';

const mermaid = (...lines: string[]) => open(['sequenceDiagram', ...lines].join('\n'));
const plantUml = (...lines: string[]) => open(['@startuml', ...lines, '@enduml'].join('\n'));
const note = (text: string) => mermaid(`Note over a: ${text}`);
const kindsOf = (trace: Trace): string[] => Array.from({ length: trace.length }, (_, event) => kindOf(trace, event));
const captionsOf = (trace: Trace): string[] =>
  authoredLinesOf(trace)!.map((line) => authoredCaption(trace, trace.header.nodes, line));

describe('a note with a value', () => {
  test.each([
    ...['10:00:05', '10:00:05.120 UTC', '42', '−70 ms', '42,004 с', '150мс', '2 min 1 s', '10–18 ms', '10:00 ± 7 ms'],
    ...['990 ms to 1.01 s', '2027-01-08 10:00:05.123 UTC', '9:30 pm'],
  ])('reads the clock %s', (reading) => {
    for (const text of [`clock: ${reading}`, `Clock:${reading}.`, `clock:<br/>${reading}<br/>2 retries`])
      expect(note(text).trace.detail(0)).toEqual({ clock: 'wall', reading });
  });

  test.each([
    ['x = 1', { x: '1' }],
    ['x=0.', { x: '0' }],
    ['x = 1.5; then replies', { x: '1.5' }],
    ['корзина = молоко, яйца', { корзина: 'молоко, яйца' }],
    ['cart = milk, eggs (v2), crashed', { cart: { value: 'milk, eggs', version: 'v2' } }],
    ['x = 1, crashed', { x: '1' }],
    ['x = 2, and replies', { x: '2' }],
    ['x = 2, replies to b', { x: '2' }],
    ['x = tea, then replies', { x: 'tea' }],
    ['x = чай, и отвечает', { x: 'чай' }],
    ['ids = 1, 2, 3', { ids: '1, 2, 3' }],
    ['cart = milk, eggs, and tea', { cart: 'milk, eggs, and tea' }],
    ['x = 1,<br/>replies', { x: '1' }],
    ['x = 1, y = 2', { x: '1' }],
    ['x = “1, crashed”, replies', { x: '1, crashed' }],
    ['x = {a = 1, b = 2}', { x: '{a = 1, b = 2}' }],
    ['x<br/>= 1<br/>replies', { x: '1' }],
    ['x = 1, stores y = 2', { x: '1', y: '2' }],
    ['user:1.name = Anna Berg', { 'user:1.name': 'Anna Berg' }],
    ['cart = [tea, jam]', { cart: '[tea, jam]' }],
    ['h = hash(a, b)', { h: 'hash(a, b)' }],
    ['x = 1 (42,004 с)', { x: { value: '1', version: '42,004 с' } }],
    ['владелец аренды = клиент 1', { 'владелец аренды': 'клиент 1' }],
    ['“a b c” = «1, 2»', { 'a b c': '1, 2' }],
    ['__proto__ = 1', JSON.parse('{"__proto__":"1"}') as object],
  ])('stores %s', (text, stored) => {
    const { trace } = note(`stores ${text}`);
    expect(JSON.stringify(trace.detail(kindsOf(trace).lastIndexOf('state')))).toBe(JSON.stringify({ set: { stored } }));
  });

  test.each([
    ...['clock:', 'clock: skewed', 'clock: 100 MHz', 'clock: 3 nodes disagree', 'clock 10:00:05', 'the clock: 5'],
    ...['stores', 'stores x', 'stores x =', 'stores = 1', 'stores x = “ ”', 'stores x == 1', 'stores x => y'],
    ...['stores x >= 1', 'Stores JWT token', 'Stores the token with ttl = 60', 'Stores token ttl=60', 'stores {id=1}'],
    ...['restores x = 1', 'then<br/>stores x = 1'],
  ])('%j stays plain', (text) => {
    const { trace, problems } = note(text);
    const warnings = problems.filter(({ severity }) => severity !== 'hint');
    expect([kindsOf(trace), hasNoteSigns(trace), warnings]).toEqual([['note'], false, []]);
  });

  test('survives an export whole, with the title of its diagram', () => {
    const value = 'stores владелец аренды = Первый клиент из Новосибирска, а не второй (маркер 33)';
    const { trace } = mermaid('title Аренда', 'a->>b: x', `Note over b: ${value}`);
    const exported = writeAll(formatById('mermaid')!, trace);
    expect(exported).toContain('title Аренда\n');
    expect(captionsOf(open(exported).trace)).toEqual(captionsOf(trace));
  });

  test('has its sign in the picture of all branches, whose events stay notes', () => {
    const { trace } = mermaid(
      ...['a->>b: x', 'a->>c: x', 'Note over b: clock: 5', 'Note over b: 2 of 3 votes (yes: b, c)', 'alt old'],
      ...[
        'Note over b: stores x = 1<br/>crashed',
        'Note over b: [violation] lost',
        'else new',
        'Note over b: [ok] kept',
        'end',
      ],
    );
    const whole = wholeDiagramOf(trace)!;
    expect(new Set(kindsOf(whole))).toEqual(new Set(['send', 'deliver', 'note']));
    expect(isDrawnByMermaid({ authoredLines: authoredLinesOf(whole) })).toBe(false);
    const { rows } = sequenceDiagramOf(runToEnd(sceneOf(whole)), recordingStoryOptions(whole, 'sequence'));
    const ticks = [
      { lane: 1, vote: 'granted' },
      { lane: 2, vote: 'granted' },
      { lane: 0, vote: 'missing' },
    ];
    expect(rows.slice(2)).toMatchObject([
      { look: 'clock', paragraphs: ['clock 5'] },
      { votes: { ticks } },
      ...['x = 1', 'crashed', '✗ lost', '✓ kept'].map((text) => ({ paragraphs: [text] })),
    ]);
  });

  test('needs one participant', () => {
    const { trace, problems } = mermaid('a->>b: x', 'Note over a,b: stores x = 1', 'Note over a,b: clock: 5');
    expect([hasNoteSigns(trace), problems.map(({ line }) => line)]).toEqual([false, [3, 4]]);
  });

  test('is still drawn if it repeats the value', () => {
    const { trace } = mermaid('Note over a: stores x = 1', 'Note over a: stores x = 1', 'Note over b: stores x = 1');
    expect(kindsOf(trace)).toEqual(['state', 'note', 'state']);
    expect(captionsOf(trace)).toEqual(['a stores x = 1.', 'a stores x = 1.', 'b stores x = 1.']);
  });

  test('counts in note:N, and keeps its line when a comment is added', () => {
    const lines = ['Note over a: clock: 5, late', 'a->>b: x', 'Note over b: stores x = 1', 'Note over b: done'];
    const { trace } = mermaid(...lines);
    const commented = mermaid(...lines.flatMap((line) => ['%% step: Text.', line])).trace;
    const kinds = [1, 2, 3].map((number) => {
      const { event } = parseDestination(`note:${number}`, writtenTraceOf(trace), false) as { event: number };
      const id = lineIdOf(writtenTraceOf(trace), event, () => false);
      expect(findLineEvents(writtenTraceOf(commented), id)).toMatchObject({ events: [event], isReworded: false });
      return kindOf(trace, shownEvent(trace, event));
    });
    expect(kinds).toEqual(['clock', 'state', 'note']);
  });
});

describe('the comment of a step', () => {
  test('replaces the caption of one line, and adds no event', async () => {
    const { trace, problems } = mermaid(
      ...['%% step: First', '%% private', '', '%%step: and #59; <br/> %%{init: {', 'a->>b: x; b->>a: y'],
      ...['%% Step: private', '%% step:', 'Note over a: z'],
    );
    const text = 'First and #59; <br/> %%{init: {';
    expect([problems, captionsOf(trace)]).toMatchObject([
      [{ severity: 'hint', suggestion: 'step:' }],
      [text, 'b sends “y” to a.', 'Note on a: “z”'],
    ]);
    expect(kindsOf(trace)).toEqual(['send', 'deliver', 'send', 'deliver', 'note']);
    const exported = writeAll(formatById('mermaid')!, trace);
    expect(exported).not.toMatch(/private|%%\{/);
    await parseMermaid(exported);
  });

  test('of PlantUML is outside any other comment and any note', () => {
    const { trace } = plantUml(
      ...["' step: Both.", 'a -> b & c: x', "/'", "' step: private", "'/", 'a -> b: y'],
      ...["' step: Long.", 'note over a', "' step: private", 'z', 'end note', 'b -> a: w'],
    );
    const captions = ['Both.', 'a sends “x” to c.', 'a sends “y” to b.', 'Long.', 'b sends “w” to a.'];
    expect(captionsOf(trace)).toEqual(captions);
  });

  test('gets a warning above a line without a step', () => {
    const { trace, problems } = mermaid('%% step: Text.', 'loop', 'a->>b: x', 'end');
    expect([problems.map(({ line }) => line), captionsOf(trace)]).toEqual([[2], ['Loop: a sends “x” to b.']]);
  });
});

describe('the chapter note', () => {
  function sectionsOf(...lines: string[]): (string | undefined)[] {
    const { trace } = mermaid(...lines);
    const places = [...authoredLinesOf(trace)!.map(({ event }) => [event]), 'ending' as const];
    return places.map((place) => sectionOfStep([], storySections(trace), place)?.split(/[/#]/).at(-1));
  }

  test('is that of the form, and at the ending that of the last fault with a form', () => {
    const forms = ['crashed', 'restarted', 'paused', 'clock: 5', 'resumed', '1 of 1 votes (yes: a)', '✗ lost'];
    expect(sectionsOf(...forms.map((text) => `Note over a: ${text}`), 'b--xa: ok')).toEqual([
      ...['node-crash', 'node-crash', 'process-pauses', 'clocks', 'process-pauses', 'majority-quorums'],
      ...['process-pauses', 'lost-reply', 'process-pauses'],
    ]);
  });

  test('at the ending is about clocks if they are compared, and else about a late message', () => {
    const late = ['Note over a: clock: 5', 'Note over a: sends x to b', 'a->>b: x'];
    const endings = ['a', 'b'].map((lane) => sectionsOf(...late, `Note over ${lane}: clock: 4`).at(-1));
    expect(endings).toEqual(['unbounded-delays', 'clocks']);
  });

  test.each([
    ['ok', 'lost-reply'],
    ['no error', 'lost-reply'],
    ['rejected (lost)', 'lost-reply'],
    ['503 Service Unavailable', undefined],
    ['AuthError', undefined],
    ['отказ', undefined],
  ])('of a cross with the label %j is %s', (label, section) => {
    expect(sectionsOf(`b--xa: ${label}`)).toEqual([section, section]);
  });
});
