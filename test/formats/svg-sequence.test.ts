/** The saved picture of a sequence diagram. */
import { expect, test } from 'vitest';
import type { SvgOptions } from '../../src/formats/svg/options';
import { storyOptions } from '../../src/formats/svg/story';
import { find } from '../../src/trace/match';
import type { Trace } from '../../src/trace/trace';
import { memoryEnvironment } from '../player/environment';
import { open } from './drawn';
import { xmlErrors } from './xml-check';
import { writePairSvg, writeSvg } from '../writers';

const { trace: replyLost } = await memoryEnvironment().loadRun('media/scenarios/ch8/reply-lost.scenario.yaml');
const STORY: SvgOptions = { ...storyOptions(replyLost, []), view: 'sequence' };
const svgOf = (trace: Trace, options: SvgOptions = { view: 'sequence' }): string =>
  [...writeSvg(trace, options)].join('');

function textsOf(svg: string, className: string): string[] {
  const texts = svg.matchAll(new RegExp(`<text class="[^"]*${className}[^>]*>(.*?)</text>`, 'g'));
  return Array.from(texts, ([, text]) => text!.replace(/(?:<[^>]*>)+/g, ' ').trim());
}

test('a whole story has its messages, the cause of its verdict, and its numbered notes', () => {
  const svg = svgOf(replyLost, { ...STORY, notes: [{ event: find(replyLost, { kind: 'lose' }), text: 'Look here.' }] });
  expect(textsOf(svg, 'seq-label')).toEqual([
    'Charge 10, order 1',
    'Reply charged',
    'Charge 10, order 1',
    'Reply charged',
  ]);
  expect(textsOf(svg, 'seq-label[^"]*seq-lit')).toEqual(['Reply charged', 'Charge 10, order 1']);
  expect(textsOf(svg, 'page-sentence').join(' ')).toContain('the shop charges her twice');
  expect([textsOf(svg, 'seq-badge-number'), textsOf(svg, 'page-note')]).toEqual([['1'], ['Look here.']]);
  expect(xmlErrors(svg)).toEqual([]);
});

test('a part of a story says so, and does not reveal the verdict', () => {
  const events = Array.from(STORY.events!).filter((event) => event <= find(replyLost, { kind: 'lose' }));
  const svg = svgOf(replyLost, { ...STORY, events, isExcerpt: true });
  expect(textsOf(svg, 'page-facts')).toEqual(['This is a part of the diagram.']);
  expect([...textsOf(svg, 'page-sentence'), ...textsOf(svg, 'seq-result')]).toEqual([]);
});

test('a pair has two sequence diagrams', () => {
  const side = { trace: replyLost, title: 'Run', options: STORY };
  expect(textsOf([...writePairSvg([side, side], 'light')].join(''), 'seq-name')).toEqual([
    'alice',
    'shop',
    'alice',
    'shop',
  ]);
});

test.each([
  'sequenceDiagram\nbox Aqua Front\nparticipant a\nparticipant b\nend\na->>c: ping',
  '@startuml\nbox "Front" #LightBlue\nparticipant a\nparticipant b\nend box\na -> c : ping\n@enduml',
])('the participants of a box have its label in %j', (source) => {
  expect(textsOf(svgOf(open(source).trace), 'seq-subtitle').filter(Boolean)).toEqual(['Front', 'Front']);
});

test('the departure and the arrival of an overtaken message each have the number of their note', async () => {
  const scenario = `faultline: 1
model: request-reply
params: { timeout: 100ms, retries: 1 }
nodes: { client: [alice], server: [shop] }
workload: [{ at: 0ms, client: alice, op: charge }]
faults: [{ delay: { type: Charge, nth: 1, by: 200ms } }]
until: 1s`;
  const { trace } = await memoryEnvironment({ 'late.scenario.yaml': scenario }).loadRun('late.scenario.yaml');
  const events = [find(trace, { kind: 'send' }), find(trace, { kind: 'deliver', type: 'Charge', nth: 2 })];
  const notes = events.map((event) => ({ event, text: 'Look here.' }));
  const svg = svgOf(trace, { ...storyOptions(trace, events), view: 'sequence', notes });
  expect(textsOf(svg, 'seq-badge-number')).toEqual(['1', '2']);
});

test('a label stays text', () => {
  const svg = svgOf(open('sequenceDiagram\na->>b: List<Order> & </text>').trace);
  expect(textsOf(svg, 'seq-label')).toEqual(['List&lt;Order&gt; &amp; &lt;/text&gt;']);
  expect(xmlErrors(svg)).toEqual([]);
});

test('a run that is too large says how many messages it omits', { tags: 'slow' }, () => {
  const svg = svgOf(open(`sequenceDiagram\n${'a->>b: ping\n'.repeat(1200)}`).trace);
  expect(textsOf(svg, 'seq-label')).toHaveLength(1000);
  expect(textsOf(svg, 'page-facts').join(' ')).toContain('only 1,000 of 1,200 messages');
});
