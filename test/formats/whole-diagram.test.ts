/** A whole diagram has all branches in source order, and its notes and links agree with those of its executions. */
import * as fc from 'fast-check';
import mermaid from 'mermaid';
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { sceneOf } from '../../src/diagram/content/scene-of';
import { sequenceOf } from '../../src/formats/mermaid/write';
import { linkTo } from '../../src/notes/user/copied';
import { ruleFor } from '../../src/notes/user/event-rule';
import { parseRunLocation } from '../../src/notes/user/location';
import { formatLocationHeading, parseLocationHeading } from '../../src/notes/user/location-heading';
import { diagramOriginOf, isWholeDiagram } from '../../src/trace/authored-diagram';
import { eventCaption } from '../../src/trace/labels/caption';
import { find, matches } from '../../src/trace/match';
import type { Trace } from '../../src/trace/trace';
import { open } from './drawn';
import { writeMermaid } from '../writers';

const mermaidOf = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const plantUmlOf = (...lines: string[]): string => ['@startuml', ...lines, '@enduml'].join('\n');
const wholeOf = (text: string): Trace => open(text, { isWhole: true }).trace;
const viewOf = (text: string): string => sequenceOf(runToEnd(sceneOf(wholeOf(text))), { viewPx: 1200 }).source;
const viewLines = (text: string): string[] =>
  viewOf(text)
    .trim()
    .split(/ *\n */)
    .slice(1);

const BLOCKS = [
  ['alt', 'else'],
  ['alt', 'else', 'else'],
  ['alt'],
  ['alt error'],
  ['opt'],
  ['loop'],
  ['break'],
  ['par', 'and'],
  ['critical', 'option'],
];

/** The lines of nested blocks. Each `?` stands for a message. */
function items(depth: number): fc.Arbitrary<string[]> {
  if (depth === 0) return fc.constant(['?']);
  const block = fc
    .constantFrom(...BLOCKS)
    .chain((headers) =>
      fc
        .tuple(...headers.map((header) => items(depth - 1).map((inner) => [header, ...inner])))
        .map((branches) => [...branches.flat(), 'end']),
    );
  return fc.array(fc.oneof(items(0), block), { minLength: 1, maxLength: 3 }).map((parts) => parts.flat());
}

/** All messages have one text. The note after each one identifies it. */
const diagrams = items(2).map((lines) =>
  mermaidOf(
    ...['?', ...lines].map((line, k) => {
      if (line === '?') return `a->>b: ok\nNote over b: m${k}`;
      return line === 'end' ? line : `${line} c${k}`;
    }),
  ),
);
const idOf = (trace: Trace, send: number): string | undefined =>
  send < 0 ? undefined : (trace.detail(send + 2) as { text: string }).text;
const sendsOf = (trace: Trace): number[] => matches(trace, { kind: 'send' });
const executionsOf = (text: string): Trace[] =>
  (open(text).executions ?? ['']).map((_, k) => open(text, { execution: k + 1 }).trace);

/** Returns the texts of Mermaid's picture from top to bottom. */
async function renderedTexts(source: string): Promise<string[]> {
  const { svg } = await mermaid.render('picture', source);
  const texts = [...svg.matchAll(/<text [^>]*\by="([\d.-]+)"[^>]*>(.*?)<\/text>/g)];
  return texts.sort((a, b) => Number(a[1]) - Number(b[1])).map((text) => text[2]!);
}

describe('the picture', () => {
  it('has the texts and frames that Mermaid draws for the source', { tags: 'slow' }, () =>
    fc.assert(
      fc.asyncProperty(diagrams, async (text) => {
        const exported = [...writeMermaid(wholeOf(text), {})].join('');
        expect(await renderedTexts(exported)).toEqual(await renderedTexts(text));
      }),
      { numRuns: 20 },
    ),
  );

  it('has shapes, boxes and unlabelled arrows, which an export omits for older versions of Mermaid', () => {
    const text = mermaidOf(
      'box Aqua Front office',
      'actor a',
      'end',
      'box Back',
      'participant b@{"type": "queue"}',
      'end',
      'participant c',
      'a->>b:',
    );
    expect(viewLines(text)).toEqual([
      'box transparent Front office',
      'actor n0 as a',
      'end',
      'box transparent Back',
      'participant n1@{"type":"queue"} as b',
      'end',
      'participant n2 as c',
      'n0->>n1: #8203;',
      // The spacers spread the lanes, and the view deletes them.
      expect.stringMatching(/^n0->>n1: n+$/),
      expect.stringMatching(/^n1->>n2: n+$/),
    ]);
    expect([...writeMermaid(wholeOf(text), {})].join('')).not.toMatch(/box|actor|@|8203/);
  });

  it('keeps the label of a box as text', async () => {
    const text = plantUmlOf('box "red; end %%{init: {}}%% <img>" #Blue', 'database a', 'end box', 'a -> a : m');
    expect(await renderedTexts(viewOf(text))).toContain('red; end %%{init: {}}%% &lt;img&gt;');
  });

  it('keeps an empty branch in its frame', () =>
    expect(viewLines(mermaidOf('alt x', 'else y', 'a->>b: m', 'end')).slice(2, 7)).toEqual([
      'alt x',
      'Note over n0,n1: no messages',
      'else y',
      'n0->>n1: m',
      'end',
    ]));

  it('sends the return of each alternative to the same caller', () => {
    const text = plantUmlOf(
      'a -> b ++ : x',
      'b -> c ++ : y',
      'alt',
      'return yes',
      'else',
      'return no',
      'end',
      'return done',
    );
    expect(
      viewLines(text)
        .filter((line) => line.includes('-->>'))
        .slice(0, 3),
    ).toEqual(['n2-->>n1: yes', 'n2-->>n1: no', 'n1-->>n0: done']);
  });

  it('is the first execution if all branches are too large for Mermaid', () => {
    const text = mermaidOf('alt x', 'a->>b: m', 'else y', `a->>b: ${'text '.repeat(20)}\n`.repeat(600), 'end');
    const { trace, missing } = open(text, { isWhole: true });
    expect([isWholeDiagram(trace), sendsOf(trace).length, missing]).toEqual([false, 1, open(text).missing]);
  });
});

it.each([
  [mermaidOf('title: A trip', 'a->>b: m'), 'A trip'],
  [`---\ntitle: "A trip"\n---\n${mermaidOf('a->>b: m')}`, 'A trip'],
  [plantUmlOf('title', 'A <b>long</b>', 'trip', 'end title', 'a -> b'), 'A long trip'],
  [`---\ntitle: My notes\n---\n~~~mermaid\n${mermaidOf('title ->> b: m')}`, ''],
])('reads the title of %j', (text, title) => expect(diagramOriginOf(wholeOf(text))!.diagram.title).toBe(title));

it.each([mermaidOf('a--xb: busy'), plantUmlOf('a ->x b : busy')])('does not call the cross of %j a loss', (text) =>
  expect(eventCaption(wholeOf(text), 1)).toMatch(/from a to b ends in a cross$/),
);

describe('a note', () => {
  it('of an earlier release stays on the message that it has in the first execution', () =>
    fc.assert(
      fc.property(diagrams, (text) => {
        const [first, whole] = [open(text).trace, wholeOf(text)];
        const rules = sendsOf(whole).map((_, k) => ({ kind: 'send', type: 'ok', nth: k + 1 }) as const);
        for (const rule of rules.filter((each) => find(first, each) >= 0))
          expect(idOf(whole, find(whole, rule))).toBe(idOf(first, find(first, rule)));
      }),
      { numRuns: 30 },
    ));

  it('is on its own message wherever that is drawn, and on no other', { tags: 'slow' }, () =>
    fc.assert(
      fc.property(diagrams, fc.nat(), (text, choice) => {
        const traces = [wholeOf(text), ...executionsOf(text)];
        const written = traces[choice % traces.length]!;
        for (const send of sendsOf(written)) {
          const stored = parseLocationHeading(formatLocationHeading({ at: ruleFor(written, send) }));
          const expected = traces.map(
            (trace) => sendsOf(trace).find((each) => idOf(trace, each) === idOf(written, send)) ?? -1,
          );
          expect(stored.ok && traces.map((trace) => find(trace, stored.place.at!))).toEqual(expected);
        }
      }),
      { numRuns: 30 },
    ),
  );
});

it('links to the whole diagram, and counts a repeated message through its branches', () => {
  const whole = wholeOf(mermaidOf('a->>b: get', 'alt x', 'b->>a: ok', 'else y', 'b->>a: ok', 'end'));
  const [unique, , repeated] = sendsOf(whole).map((send) => linkTo('', whole, send, 1).slice(1));
  expect(unique).toMatch(/^event=send:1&type=get&from=a&to=b&branches=line-[\w.-]+&diagram=1$/);
  expect(parseRunLocation(repeated!)).toMatchObject({ isWhole: true, place: { rule: { nth: 2 } } });
});
