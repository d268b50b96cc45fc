// @module-tag slow
/** The rules of a story, on the bundled scenarios, the logs and the sample protocols, in the editor of a laptop. */
import { beforeAll, expect, test } from 'vitest';
import { pathOf } from '../../../src/notes/course/paths';
import { bundledFiles, bundledGallery, idOf, isFlagship } from '../../bundled';
import { IS_FULL, quarterOf } from '../../sampling';
import { drawStory } from './drawing';
import type { Drawing } from './drawing';
import {
  missingMessages,
  omittedEssentials,
  silentReceivers,
  strayLabels,
  tallLabels,
  unexplainedIgnores,
  unstatedWaits,
  wrongRings,
} from './rules';
import { RECORDED_LOGS, recordedLogStory, sampleLogStory, sampleProtocolStories, scenarioStory } from './stories';
import type { Story } from './stories';

/** The diagram in a window of 1280 × 720 with the side bar open. */
const LAPTOP = { timeDirection: 'down', size: { acrossPx: 644, alongPx: 460 } } as const;

/** A sample includes these stories, in which labels compete for space or a broadcast is partly lost. */
const DENSE_STORIES = [
  'rolling-upgrade-loses-field',
  'commit-one-no',
  'kafka-truncates-by-epoch',
  'flapping-once-more',
  'lease-pause',
];

let drawn: readonly (readonly [Story, Drawing])[];
beforeAll(() => {
  const scenarios = bundledFiles('.scenario.yaml').filter(
    (file, k) => IS_FULL || k % 10 === 0 || isFlagship(file) || DENSE_STORIES.includes(idOf(file.path)),
  );
  const stories = [
    ...scenarios.map(scenarioStory),
    ...sampleProtocolStories(),
    sampleLogStory(),
    ...quarterOf(RECORDED_LOGS).map(recordedLogStory),
  ];
  drawn = stories.map((story) => [story, drawStory(story.trace, story.noted, LAPTOP)]);
}, 300_000);

const drawingOf = (id: string): Drawing => drawn.find(([story]) => story.id === id)![1];

test.each([
  ['the two longest waits outside of blocks are breaks', unstatedWaits, 'See src/diagram/strips/breaks.ts.'],
  ['a label touches its own dot or arrow', strayLabels, 'Shorten the phrase in `says`, or see src/diagram/placement.'],
  ['a label has at most three lines', tallLabels, 'See src/diagram/placement/place.ts.'],
  ['no receiver of a broadcast seems silent', silentReceivers, 'See rule 2 in src/trace/story/story.ts.'],
  ['the label of a fault, a noted event or the ring is drawn', omittedEssentials, 'See src/diagram/draw/essential.ts.'],
  ['“ignored” has its reason on each node', unexplainedIgnores, 'See src/diagram/placement/importance.ts.'],
  ['a vote has its response, and a value its message', missingMessages, 'See the rules in src/trace/story/story.ts.'],
  [
    'a story has one ring, at a visible event',
    wrongRings,
    'Set `at` in the verdict, or see src/diagram/ring-event.ts.',
  ],
])('%s', (rule, check, fix) => {
  const found = drawn.flatMap(([story, drawing]) => check(story, drawing).map((each) => `${story.id}: ${each}`));
  expect(found, `Rule: ${rule}. ${fix}`).toEqual([]);
});

test('no story on a path omits a label, except in the background of its finished picture', () => {
  const gallery = bundledGallery();
  const onPath = gallery.scenarios.filter((each) => pathOf(gallery, each.chapter).includes(each)).map(({ id }) => id);
  const found = drawn
    .filter(([{ id }]) => onPath.includes(id))
    .flatMap(([{ id, trace, noted }, finished]) => {
      const unfinished = drawStory(trace, noted, { ...LAPTOP, isUnfinished: true });
      const foreground = finished.omitted.filter(({ event }) => !finished.isInBackground(event));
      return [...unfinished.omitted, ...foreground].map(({ text }) => `${id}: ${text}`);
    });
  expect(found, 'Shorten the phrase in `says`, or see src/diagram/placement.').toEqual([]);
});

test('the cause of an election gets space before its other effects', () => {
  const { omitted } = drawingOf('kafka-truncates-by-epoch');
  expect(omitted.filter(({ text }) => /^(?:no heartbeat|elects)/.test(text))).toEqual([]);
});

test('the long waits in the pause of lease-pause are bands, which do not cut it', () => {
  expect(drawingOf('lease-pause').frame.waits.map(({ isBand }) => isBand)).toEqual([true, true]);
});

test('the sample log fits one window', () => {
  expect(drawingOf('redis-split-brain.log').fits).toBe(true);
});
