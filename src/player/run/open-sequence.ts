/** The sequence diagram of an embedded run, at each of its steps. */
import { runToEnd } from '../../base/job';
import { headFacts, stepTime } from '../../diagram/content/heads/head-facts';
import type { HeadFacts } from '../../diagram/content/heads/head-facts';
import { diagramOfEvents, sequenceBefore } from '../../diagram/content/sequence/event-diagram';
import { frameOf } from '../../diagram/content/sequence/frame';
import type { Row, RowRange, SequenceDiagram } from '../../diagram/content/sequence/rows';
import { withDepartures } from '../../diagram/content/sequence/view/linked-rows';
import type { Scene } from '../../diagram/scene/scene';
import { sequenceHighlight } from '../../diagram/sequence/highlight';
import type { SequenceHighlight } from '../../diagram/sequence/highlight';
import { ownersOf } from '../../diagram/structure/part';
import type { SvgNote } from '../../formats/svg/options';
import { badgesOf } from '../../formats/svg/sequence';
import type { StepHighlight } from '../../trace/highlight';
import type { Run } from '../deck';
import { partOf } from './open-run';
import type { OpenRun } from './open-run';
import { unpackLines } from './packed-lines';
import type { SequenceLayout } from '../../diagram/sequence/layout/plan';
import { lettersOfNotes } from '../../formats/svg/letters';
import { sequenceLetters } from '../../formats/svg/sequence-letters';
import type { PlacedLetter } from '../../formats/svg/letters';

export interface OpenSequence {
  readonly whole: SequenceDiagram;
  /** Returns the diagram that ends at the event `last`. */
  until(last: number, showsResult: boolean): SequenceDiagram;
  highlightIn(diagram: SequenceDiagram, highlight: StepHighlight): SequenceHighlight;
  /** Returns the numbers of some notes, at their rows of the whole diagram. */
  badgesOf(notes: readonly SvgNote[]): ReturnType<typeof badgesOf>;
  /** Returns the letters of the remarks up to the event `last`. */
  lettersIn(layout: SequenceLayout, last: number, badges?: ReturnType<typeof badgesOf>): PlacedLetter[];
  headsAt(diagram: SequenceDiagram, last: number): readonly HeadFacts[];
}

/** Max length of a story that is laid out as a whole while its future is hidden. */
const MAX_STEADY_EVENTS = 500;

const sequences = new WeakMap<Run, OpenSequence>();

export function openSequence(open: OpenRun): OpenSequence {
  if (!sequences.has(open.run)) sequences.set(open.run, createSequence(open));
  return sequences.get(open.run)!;
}

function createSequence(open: OpenRun): OpenSequence {
  const { run, trace } = open;
  const scene = authoredScene(open);
  const visible = { ...partOf(run), story: run.everything !== true, letters: lettersOfNotes(run.notes) };
  const part = { ...visible, laneOwners: ownersOf(trace, visible), notes: run.notes };
  const story = frameOf(scene, run.events, part);
  const whole = diagramOfEvents(scene, part);
  const wholeEvents = run.events.length <= MAX_STEADY_EVENTS ? run.events : undefined;
  return {
    whole,
    until(last, showsResult) {
      if (run.authored !== undefined) return firstRows(whole, last);
      return runToEnd(sequenceBefore(trace, scene, { ...part, hiddenFrom: last + 1, showsResult, wholeEvents }));
    },
    highlightIn: ({ rows }, highlight) => sequenceHighlight(story, rows, highlight),
    badgesOf: (notes) => badgesOf(story, whole.rows, notes),
    lettersIn(layout, last, badges) {
      const letters = visible.letters.filter(({ event }) => event <= last);
      return sequenceLetters(story, layout, letters, badges);
    },
    headsAt({ hasPresentHeads, heads }, last) {
      const time = stepTime(scene, story.axis, last);
      return hasPresentHeads ? heads.map(({ nodes }) => headFacts(scene, nodes[0]!, time)) : [];
    },
  };
}

function authoredScene({ run: { authored }, scene }: OpenRun): Scene {
  if (authored === undefined) return scene;
  const authoredParticipants = authored.participants.map((participant) => participant ?? undefined);
  return { ...scene, authoredLines: unpackLines(authored.lines), authoredParticipants };
}

/** An author's rows are in the order of their events. */
function firstRows(whole: SequenceDiagram, last: number): SequenceDiagram {
  const count = whole.rows.findLastIndex(({ events }) => events.some((event) => event <= last)) + 1;
  const rows = withMessagesInFlight(whole.rows, count);
  const clipped = <R extends RowRange>(ranges: readonly R[]): R[] =>
    ranges
      .filter(({ from }) => from < count)
      .map((range) => (range.to > count ? { ...range, to: rows.length } : range));
  const blocks = whole.blocks
    .filter(({ start }) => start < count)
    .map((block) => ({ ...block, end: (block.end ?? count) < count ? block.end : undefined }));
  const [walls, bands] = [clipped(whole.walls), clipped(whole.bands)];
  return {
    ...whole,
    rows,
    whole: whole.rows,
    bars: clipped(whole.bars),
    blocks,
    walls,
    bands,
    result: whole.result?.lines.every((line) => line < count) ? whole.result : undefined,
  };
}

/** Returns the first `count` rows, and below them an envelope for each late message that has not arrived. */
function withMessagesInFlight(whole: readonly Row[], count: number): Row[] {
  const shown = whole.slice(0, count);
  const inFlight = whole.slice(count).flatMap((row): Row | [] => {
    if (row.is !== 'arrow' || row.departure === undefined || row.departure >= count) return [];
    const { blockLanes, branches } = shown.at(-1)!;
    const withoutFate = { end: 'envelope', head: 'open', remark: undefined, wall: undefined, isRinged: false } as const;
    return { ...row, ...withoutFate, events: [row.send], departure: undefined, blockLanes, branches };
  });
  inFlight.sort((a, b) => a.events[0]! - b.events[0]!);
  return withDepartures([...shown, ...inFlight], (k) => k >= count);
}
