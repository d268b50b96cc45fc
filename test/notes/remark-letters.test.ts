/** The letters and the comments of remarks. */
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { storyOptions } from '../../src/formats/svg/story';
import { addressOf, eventAt } from '../../src/notes/remarks/event-address';
import { remarksIn } from '../../src/notes/remarks/inserted-remarks';
import { assignLetters } from '../../src/notes/remarks/letters';
import { remarkQuote } from '../../src/notes/remarks/remark';
import { matches } from '../../src/trace/match';
import { memoryEnvironment } from '../player/environment';
import { writeSvg } from '../writers';

const REMARK = { author: 'Anna', text: 'x', address: 'The whole run', description: undefined };
const RUN = '3fa2c1';
const loadLesson = async (id: string) =>
  (await memoryEnvironment().loadRun(`media/scenarios/ch8/${id}.scenario.yaml`)).trace;

test.each([
  ['A1 A2 B3', 'A1 B3 C2'],
  ['A1 B1 B2', 'A1 B2'],
  ['A-1 A2', 'B2'],
  ['Z1 Z2 Z3', 'Z1 AA2 AB3'],
  ['AZ1 AZ2', 'AZ1 BA2'],
])('the letters and events %s become %s', (written, expected) => {
  const remarks = Array.from(written.matchAll(/([A-Z]+)(\S+)/g), ([, letter, event]) => ({
    letter,
    event: Number(event),
  }));
  expect(Array.from(assignLetters(remarks), ([event, letter]) => letter + event).join(' ')).toBe(expected);
});

test.each([
  'a',
  '- a\n- b',
  '```\nunclosed',
  '<div>\na\n</div>',
  '<!-- a',
  '| a |\n| - |',
  '> a',
  'a\n\n**B · Boris:** b',
])('two merged remarks with the text %j are read as unedited', (text) => {
  const remarks = remarksIn(
    ['AA', undefined].map((letter) => remarkQuote({ ...REMARK, text }, RUN, letter)).join('\n'),
  );
  expect(remarks.map(({ letter, comment, textKey }) => [letter, comment?.text === textKey])).toEqual([
    ['AA', true],
    [undefined, true],
  ]);
});

test('a name and an address stay text', () => {
  const [author, address] = ['<i>*Анна*</i> [a](b) (QA)', 'Lane `"a --> <b>  100% узел"`'];
  const quote = remarkQuote({ ...REMARK, author, address }, RUN, 'A');
  expect(new MarkdownIt({ html: true }).render(quote).match(/<\w+|-->/g)).toEqual([
    '<blockquote',
    '<p',
    '<strong',
    '-->',
  ]);
  expect(remarksIn(quote)).toMatchObject([{ author, comment: { address } }]);
});

test.each([0, undefined])('each event has its own address, with the seed %s', async (seed) => {
  const lesson = await loadLesson('raft-election');
  const trace = { ...lesson, header: { ...lesson.header, seed } };
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const addresses = events.map((event) => addressOf(trace, { event }));
  expect(addresses.map((address) => eventAt(trace, address))).toEqual(events);
  // A trace without a seed is a recording, whose labels can be private.
  expect(addresses.join().includes('Vote')).toBe(seed !== undefined);
});

test.each(['space-time', 'sequence'] as const)(
  'the %s diagram has each letter in the row of its event',
  async (view) => {
    const trace = await loadLesson('reply-lost');
    const events = [...matches(trace, { kind: 'deliver' }), ...matches(trace, { kind: 'lose' })];
    const letters = events.map((event, k) => ({ event, letter: 'ABCD'[k]! }));
    const svg = [...writeSvg(trace, { ...storyOptions(trace, events), view, letters })].join('');
    const discs = Array.from(svg.matchAll(/"remark-letter" x="[^"]*" y="([^"]*)"[^>]*>(\w)/g), ([, y, letter]) => ({
      y: Number(y),
      letter,
    }));
    // The request, the lost reply, the retry and the second reply.
    expect(discs.sort((a, b) => a.y - b.y).map(({ letter }) => letter)).toEqual([...'ADBC']);
  },
);

test('the letter of a quorum is beside its node, and not beside a replica that has not voted', async () => {
  const { trace } = await memoryEnvironment().loadRun('media/scenarios/ch5/quorum-majority.scenario.yaml');
  // The second vote completes each quorum.
  const events = ['alice', 'bob'].map((node) => matches(trace, { kind: 'quorum', node })[1]!);
  const letters = events.map((event, k) => ({ event, letter: 'AB'[k]! }));
  const svg = [...writeSvg(trace, { ...storyOptions(trace, events), view: 'sequence', letters })].join('');
  const [alice, bob] = Array.from(svg.matchAll(/"remark-leader"[^>]* x2="([^"]*)"/g), ([, x]) => Number(x));
  const width = Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)![1]);
  // alice has the first of five lifelines, and bob has the last.
  expect(alice).toBeLessThan(width / 4);
  expect(bob).toBeGreaterThan((width * 3) / 4);
});
