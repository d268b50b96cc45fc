/** Computes the logical clocks of a story from its drawn cards and arrows, as a student does. */
import { expect, test } from 'vitest';
import { storyOptions } from '../../src/formats/svg/story';
import { compareHybrid } from '../../src/trace/clocks/hybrid';
import { KIND } from '../../src/trace/trace';
import { bundledFiles, idOf } from '../bundled';
import { open } from '../formats/drawn';
import { mermaidSource, unwrapped } from '../formats/mermaid-source';
import { catalogueSample } from '../sampling';
import { drawStory } from './defects/drawing';
import { scenarioStory } from './defects/stories';
import type { Story } from './defects/stories';

const files = bundledFiles('.scenario.yaml');
const RAFT = files.find(({ path }) => idOf(path) === 'raft-election')!;
const scenarios = catalogueSample(files, (file) => file === RAFT).map((file) => [idOf(file.path), file] as const);

/** Returns the cards from top to bottom, each with the cards that precede it on its lane and by an arrow. */
function readPicture({ trace, noted }: Story, clocks: 'lamport' | 'vector') {
  const { frame, laneXs, rows, texts } = drawStory(trace, noted, { timeDirection: 'down', clocks });
  const xs = [...new Set(laneXs.filter(Number.isFinite))].sort((a, b) => a - b);
  const laneOf = (event: number): number => xs.indexOf(laneXs[trace.node[event]!]!);
  const chips = texts.filter(({ classes }) => classes.includes('chip'));
  const cards = rows.flatMap((row) =>
    xs.flatMap((_, lane) => {
      const events = row.events.filter((event) => laneOf(event) === lane);
      const text = chips.flatMap((chip) => (events.includes(chip.event) ? chip.text : [])).join(' ');
      return text === '' ? [] : [{ lane, events, numbers: text.match(/\d+/g)!.map(Number) }];
    }),
  );
  const cardOf = (event: number): number => cards.findIndex(({ events }) => events.includes(event));
  const arrows = frame.strokes.filter(({ to }) => trace.kind[to] === KIND.deliver);
  expect(arrows.filter(({ from, to }) => cardOf(from) < 0 || cardOf(to) < 0)).toEqual([]);
  const causesOf = (k: number): number[] =>
    [
      cards.findLastIndex(({ lane }, other) => other < k && lane === cards[k]!.lane),
      ...arrows.filter(({ to }) => cardOf(to) === k).map(({ from }) => cardOf(from)),
    ].filter((cause) => cause >= 0);
  return {
    arrows,
    xs,
    readings: frame.clocks.readings,
    cards: cards.map((card, k) => ({ ...card, causes: causesOf(k) })),
  };
}

test.each(scenarios)('the logical clocks of %s follow from its picture', (_id, file) => {
  const story = scenarioStory(file);
  const { arrows, cards, readings } = readPicture(story, 'lamport');
  for (const { numbers, causes } of cards)
    expect(numbers).toEqual([1 + Math.max(0, ...causes.map((cause) => cards[cause]!.numbers[0]!))]);
  for (const { from, to } of arrows)
    expect(compareHybrid(readings.hybrid(from)!, readings.hybrid(to)!)).toBeLessThan(0);

  // A vector counts the cards of each lane in the causal past. With many lanes, a card has a summary.
  const vectors = readPicture(story, 'vector');
  const pasts: Set<number>[] = [];
  for (const [k, { lane, numbers, causes }] of vectors.cards.entries()) {
    pasts.push(new Set([k, ...causes.flatMap((cause) => [...pasts[cause]!])]));
    const counts = vectors.xs.map(
      (_, each) => [...pasts[k]!].filter((card) => vectors.cards[card]!.lane === each).length,
    );
    const summary = [counts[lane], counts.filter(Boolean).length - 1].filter(Boolean);
    expect(numbers).toEqual(counts.length > 8 ? summary : counts);
  }
});

test('a log with vector clocks keeps its own values', () => {
  const { text } = bundledFiles('two-phase-commit.log')[0]!;
  const logged = JSON.parse(text.match(/\{".*?\}/g)!.at(-1)!) as Record<string, number>;
  const { trace } = open(text);
  const { cards } = readPicture({ id: 'log', trace, noted: [] }, 'vector');
  expect(cards.map(({ numbers }) => numbers)).toContainEqual(trace.header.nodes.map(({ id }) => logged[id]));
});

test('the sequence diagram has the clocks of the story, and an arrow has that of its send', () => {
  const story = scenarioStory(RAFT);
  const { trace, noted } = story;
  const source = unwrapped(mermaidSource(trace, { ...storyOptions(trace, noted), clock: { kind: 'lamport', trace } }));
  const countsOf = (pattern: RegExp): number[] => [...source.matchAll(pattern)].map(([, count]) => Number(count));
  expect(countsOf(/[^(]Lamport (\d+)/g)).toEqual(readPicture(story, 'lamport').cards.flatMap(({ numbers }) => numbers));
  expect(countsOf(/heartbeat, term 1 \(Lamport (\d+)/g)).toEqual([4, 4, 4, 4]);
});
