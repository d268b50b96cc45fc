// @module-tag slow
/** Checks the messages, votes and clocks in the pictures of the lessons against their traces. */
import { expect, test } from 'vitest';
import { arrowText } from '../../../src/diagram/content/labels/arrow-text';
import { layOutSteps } from '../../../src/formats/svg/steps';
import { isOnPath } from '../../../src/notes/course/paths';
import { poseForVisit } from '../../../src/notes/predictions/all';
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
    const message = JSON.stringify([labelOf(trace, send), (trace.detail(send) as EventDetails['send']).body]);
    const { name, suffix } = arrowText(frame, { send, end: trace.partner[send]! });
    labels.set(message, (labels.get(message) ?? new Set<string>()).add(name + suffix));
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
