/** Which pages have a sequence diagram, and what it shows on paper. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { buildDeck } from '../../src/player/build-deck';
import type { Deck } from '../../src/player/deck';
import { handoutOf } from '../../src/player/html/handout';
import { openRun } from '../../src/player/run/open-run';
import { openSequence } from '../../src/player/run/open-sequence';
import { createViewChoices, inView } from '../../src/player/view-choices';
import { memoryEnvironment } from './environment';

const build = (...blocks: string[]) =>
  buildDeck({ files: ['a.md'] }, memoryEnvironment({ 'a.md': blocks.join('\n\n') }));
const fenced = (language: string, ...lines: string[]): string => ['```' + language, ...lines, '```'].join('\n');
const printed = (deck: Deck): string => runToEnd(handoutOf(JSON.parse(JSON.stringify(deck)) as Deck));
const kindsIn = (deck: Deck) => printed(deck).match(/(?<=aria-label=")\S+(?= diagram")/g);

test('a block keeps its own diagram until the reader switches it, or the export names one', async () => {
  const blocks = ['', 'view: sequence', 'view: space-time', ''];
  const built = await build(...blocks.map((view) => fenced('faultline', 'scenario: reply-lost', 'to: 12', view)));
  const { deck } = built;
  expect(kindsIn(deck)).toEqual(['Space-time', 'Sequence', 'Space-time', 'Space-time']);
  expect(kindsIn(inView(built, 'sequence').deck)).toEqual(blocks.map(() => 'Sequence'));
  const views = createViewChoices(deck);
  views.choose(deck.pages[0], 'sequence');
  views.choose(deck.pages[1], 'space-time');
  expect(deck.pages.map(views.of)).toEqual(['sequence', 'space-time', 'space-time', 'sequence']);
});

test('a long diagram of an author continues on further sheets, with each line once', async () => {
  const texts = Array.from({ length: 90 }, (_, k) => `line${k}`);
  const lines = texts.map((text, k) => `${k % 3 === 0 ? 'Note over a,b' : 'a->>b'}: ${text}`);
  const html = printed((await build(fenced('mermaid', 'sequenceDiagram', ...lines))).deck);
  expect(html.match(/(?<=>)line\d+(?=<)/g)).toEqual(texts);
  expect(html).toContain('aria-label="Sequence diagram, continued"');
});

test('a late message of an author is an envelope with its text from its note until it arrives', async () => {
  const lines = ['Note over a: sends x = 1 to store', 'b->>store: x = 2', 'a->>store: x = 1'];
  const { deck } = await build(fenced('mermaid', 'sequenceDiagram', ...lines));
  const sequence = openSequence(openRun(deck.pages[0]!.run!, 800));
  const arrowsUntil = (last: number): string[] =>
    sequence
      .until(last, false)
      .rows.flatMap((row) =>
        row.is === 'arrow' ? `${row.paragraphs[0]}: ${row.end}${row.departure === undefined ? '' : ', sloped'}` : [],
      );
  expect([0, 2, 3].map(arrowsUntil)).toEqual([
    ['x = 1: envelope'],
    ['x = 2: head', 'x = 1: envelope, sloped'],
    ['x = 2: head', 'x = 1: head, sloped'],
  ]);
});

test('an execution keeps its nested blocks and its destroyed participant', async () => {
  const lines = ['loop twice', 'a -> b : one', 'opt late', 'a -> b : two', 'destroy b', 'end', 'a -> c : three', 'end'];
  const html = printed((await build(fenced('plantuml', ...lines))).deck);
  expect(html.match(/(?<=>)\[\w+\](?=<)/g)!.toSorted()).toEqual(['[late]', '[twice]']);
  expect(html.match(/class="seq-destroyed/g)).toHaveLength(1);
});

test('an export has the warnings of a diagram, and none about attribute values', async () => {
  const lines = ['sequenceDiagram', 'Note over a: crashed', 'b->>a: x'];
  const file = await buildDeck({ files: ['pod.mmd'] }, memoryEnvironment({ 'pod.mmd': lines.join('\n') }));
  expect(file.warnings).toEqual([expect.stringMatching(/^Diagram “pod”, line 2: this note has no symbol, because/)]);
  expect((await build(fenced('mermaid', ...lines))).warnings).toEqual([expect.stringContaining('has no symbol')]);
});
