// @module-tag slow
/** Checks the messages, votes and clocks in the pictures of the lessons against their traces. */
import { expect, test } from 'vitest';
import { arrowText } from '../../../src/diagram/content/labels/arrow-text';
import { lineOf } from '../../../src/diagram/frame/message-path';
import { layOutSteps } from '../../../src/formats/svg/steps';
import { isOnPath } from '../../../src/notes/course/paths';
import { poseForVisit } from '../../../src/notes/predictions/all';
import { eventCaption } from '../../../src/trace/labels/caption';
import { phraseTextOf } from '../../../src/trace/labels/phrases';
import { storyEvents } from '../../../src/trace/story/story';
import { KIND, labelOf, nodeOf } from '../../../src/trace/trace';
import type { EventDetails } from '../../../src/trace/trace';
import { bundledFiles, idOf } from '../../bundled';
import { drawStory } from '../defects/drawing';
import { scenarioStory } from '../defects/stories';

const files = bundledFiles('.scenario.yaml');

function lessonOf(id: string) {
  const { trace, noted } = scenarioStory(files.find(({ path }) => idOf(path) === id)!);
  return { trace, ...drawStory(trace, noted, { timeDirection: 'down', size: { acrossPx: 640, alongPx: 500 } }) };
}

test.each(files.map(({ path }) => idOf(path)).filter(isOnPath))('in %s, equal messages have one label', (id) => {
  const { trace, frame } = lessonOf(id);
  const labels = new Map<string, Set<string>>();
  for (const send of frame.events.filter((event) => trace.kind[event] === KIND.send)) {
    const { body, to } = trace.detail(send) as EventDetails['send'];
    // A saga sends the same request to each service, but its step at “card” is a payment.
    const message = JSON.stringify([labelOf(trace, send), body, to === 'card']);
    const { name, suffix } = arrowText(frame, { send, end: trace.partner[send]! });
    // A label may start with its sender, as a vote does whose arrow passes other lanes.
    const text = (name + suffix).replace(`${trace.header.nodes[trace.node[send]!]!.id}: `, '');
    labels.set(message, (labels.get(message) ?? new Set<string>()).add(text));
  }
  expect([...labels].filter(([, texts]) => texts.size > 1)).toEqual([]);
});

test.each([
  ['raft-election', ['1 of 5', '2 of 5', '3 of 5']],
  ['quorum-majority', ['1 of 3', '2 of 3', '1 of 3', '2 of 3']],
])('in %s, the count rises with each vote', (id, counts) => {
  const texts = lessonOf(id).texts.toSorted((a, b) => a.event - b.event);
  expect(texts.flatMap(({ text }) => /\d of \d/.exec(text)?.[0] ?? [])).toEqual(counts);
});

test.each([
  ['sloppy-quorum', ['quorum: 2 of 3', 'quorum: 1 of 2']],
  ['hinted-handoff', ['quorum: 2 of 3', 'quorum: 1 of 2']],
  ['sloppy-quorum-stale', ['quorum: 2 of 4', 'quorum: 2 of 3']],
])('in %s, the second number of a quorum counts its circles', (id, labels) => {
  const { texts, shapes } = lessonOf(id);
  const lines = texts.filter(({ classes }) => classes.includes('quorum'));
  const textOf = (event: number): string => lines.flatMap((line) => (line.event === event ? line.text : [])).join(' ');
  const quorums = [...new Set(lines.map(({ event }) => event))]
    .toSorted((a, b) => a - b)
    .map((event) => ({ event, text: textOf(event) }));
  expect(quorums.map(({ text }) => text)).toEqual(labels);
  for (const { event, text } of quorums) {
    const circles = shapes.filter((shape) => shape.event === event && shape.classes.includes('tick'));
    expect(circles).toHaveLength(Number(text.at(-1)));
  }
});

test('no scenario writes the size of a quorum as the second number of a count', () => {
  expect(files.filter(({ text }) => text.includes('{have} of {need}')).map(({ path }) => path)).toEqual([]);
});

test.each(['queue-for-one', 'queue-fills'])('in %s, the drop is clear of the requests that wait', (id) => {
  const { trace, frame } = lessonOf(id);
  const loss = trace.kind.indexOf(KIND.lose);
  const dropped = lineOf(frame, trace.partner[loss]!, loss);
  const passing = frame.strokes.filter(({ x1, y1, x2, y2 }) => x2 > x1 && y1 < dropped.y1 && y2 > dropped.y2);
  const gapsPx = passing
    .filter(({ x2 }) => x2 > dropped.x2)
    .map(({ x1, y1, x2, y2 }) => x1 + ((x2 - x1) * (dropped.y2 - y1)) / (y2 - y1) - dropped.x2);
  expect(gapsPx.length).toBeGreaterThan(1);
  expect(Math.min(...gapsPx)).toBeGreaterThan(10);
});

test.each([
  ['saga-seen-between', ['charge alice']],
  ['saga-ok', ['charge alice', 'charged']],
  ['saga-no-pivot', ['charge alice', 'charged', 'refund alice']],
])('in %s, the messages of “card” are about a payment', (id, labels) => {
  const { trace } = lessonOf(id);
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const ofCard = events.filter((event) =>
    [event, trace.partner[event]!].some((end) => end >= 0 && nodeOf(trace, end) === 'card'),
  );
  const sends = ofCard.filter((event) => trace.kind[event] === KIND.send);
  expect(sends.map((send) => phraseTextOf(trace, send))).toEqual(expect.arrayContaining(labels));
  const captions = ofCard.map((event) => eventCaption(trace, event));
  expect(captions.filter((text) => /\bbook(?:s|ing)?\b|capacity/.test(text))).toEqual([]);
});

test.each([
  ['last-write-loses', 2],
  ['clock-interval-wait', 4],
  ['reply-lost', 0],
])('%s has a clock face at each of its %i readings', (id, count) => {
  const { trace, shapes } = lessonOf(id);
  const dials = shapes.filter(({ classes }) => classes.includes('dial'));
  expect(dials.map(({ event }) => trace.kind[event])).toEqual(Array.from({ length: count }, () => KIND.clock));
});

test.each([
  [900, 'clock 20 ms ahead'],
  [360, '20 ms ahead'],
  [200, '+20 ms'],
])('at a width of %i, the player labels the skewed clock as “%s”', (widthPx, text) => {
  const { trace } = lessonOf('last-write-loses');
  const heads = layOutSteps(trace, { events: storyEvents(trace), minLanePx: 50 }, widthPx)
    .heads()
    .split('</g>');
  expect(heads.filter((head) => head.includes(text))).toEqual([expect.stringContaining('>node-1<')]);
});

test('in last-write-loses, each replicated write has its timestamp', () => {
  const { trace, frame } = lessonOf('last-write-loses');
  const sends = frame.events.filter(
    (event) => trace.kind[event] === KIND.send && labelOf(trace, event) === 'Replicate',
  );
  expect(sends.map((send) => arrowText(frame, { send, end: trace.partner[send]! }).name)).toEqual([
    expect.stringMatching(/timestamp 22\sms/),
    expect.stringMatching(/timestamp 12\sms/),
  ]);
});

test('in fan-out-tail, the picture of the question has no sign of the slow response', () => {
  const { trace } = lessonOf('fan-out-tail');
  const { lastShown } = poseForVisit('fan-out-tail', trace)!;
  const { draw, drawUntil, heads, steps } = layOutSteps(trace, { events: storyEvents(trace) }, 900);
  const delay = />[^<]*(?:slow|waits for news|\d\ss\b)/;
  expect(heads(lastShown) + drawUntil(lastShown)).not.toMatch(delay);
  expect(draw(steps.length - 1)).toMatch(delay);
});

test('the question that its answer overtakes is not gray', () => {
  const { trace, shapes } = lessonOf('answer-before-question');
  const arrows = shapes.filter(
    ({ classes, event }) =>
      classes.includes('message') && `${labelOf(trace, event)} to ${nodeOf(trace, event)}` === 'Update to west',
  );
  expect(new Set(arrows.map(({ classes }) => classes.includes('muted')))).toEqual(new Set([false]));
});

test('a partition has the label that its scenario gives it', () => {
  const texts = lessonOf('told-it-is-dead').texts.map(({ text }) => text);
  expect(texts.join(' ')).toContain('one-way partition from node-1');
});
