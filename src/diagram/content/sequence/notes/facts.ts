/** Converts what a story draws on its lanes to text: labels, cards, rows of ticks, blocks and strips. */
import { addTo } from '../../../../base/structures/collections';
import { markAt } from '../../labels/calls';
import { recovers, shownSentence } from '../../result/sentence';
import { isLabelDeferred, markLabel } from '../../labels/mark-label';
import { originGlyphOf } from '../../origin-glyphs';
import type { WholePeriod } from '../../periods';
import { isSuperseded } from '../../labels/quorum-text';
import type { StripRange } from '../../range';
import { recordedCardsIn } from '../../clocks/readings';
import type { CardContent } from '../../clocks/readings';
import { rejectionCards } from '../../rejections';
import { isUnmarkedCheck, ringedEvent } from '../../result/ring-event';
import { nodesIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import { eventsShownByBox, valueChangesOf } from '../../values';
import type { ValueChange } from '../../values';
import type { Scene } from '../../../scene/scene';
import { isClusterLog } from '../../../../trace/cluster/report';
import { isMessageEvent, isPartitionOrHeal } from '../../../../trace/kinds';
import { quorumChanges, quorumRowAt } from '../../../../trace/quorums/quorum-changes';
import { KIND } from '../../../../trace/trace';
import type { MessageLine } from '../messages/message-line';
import type { ClockText } from '../clocks';
import { clockForm } from './forms';
import type { Fact, Paragraph } from './note-text';
import { isFault, periodFacts } from './period-facts';
import { valueTexts } from './values';
import { voteParagraphs } from './votes';

/** Max length of a note or a sentence. A longer one would crowd the events out of Mermaid's limit. */
export const MAX_TEXT_CHARS = 10_000;

export interface FactSources {
  readonly frame: TextFrame;
  /** The frame of the whole story. What it tells further down has no text while the future is hidden either. */
  readonly whole: TextFrame;
  readonly range: StripRange;
  readonly periods: readonly WholePeriod[];
  /** In the view: the periods that are drawn as blocks. */
  readonly blocks: ReadonlySet<WholePeriod> | undefined;
  readonly messages: readonly MessageLine[];
  /** False to keep each count and violation, of which a story has only the last state. */
  readonly isStory: boolean;
  readonly clockText: ClockText | undefined;
}

type ValuesByNode = ReadonlyMap<number, readonly ValueChange[]>;

export function factsOf(sources: FactSources): Fact[] {
  const { blocks, frame, range, periods } = sources;
  const readings = recordedCardsIn(frame.scene, range);
  const rejections = rejectionCards(frame.scene, range);
  const values = valueChangesOf(frame.scene, range, nodesIn(frame));
  const replaced = new Set([
    ...[...readings, ...rejections].flatMap((card) => card.replaced),
    ...replacedByPeriods(sources),
    ...replacedByValues(sources, values),
  ]);
  return [
    ...clockFacts(sources),
    ...readings.map((card) => readingFact(sources, card)),
    ...rejections.map((card) => factAt(sources, card.event, { text: cardText(card) })),
    ...eventFacts(sources, replaced),
    ...periodFacts(frame, range, periods, blocks),
    ...valueFacts(frame.scene, values),
  ];
}

function factAt({ frame, range }: FactSources, event: number, paragraph: Paragraph): Fact {
  return { node: frame.scene.columns.node[event]!, at: range.positionOf(event), event, ...paragraph };
}

/** Returns the events whose labels say no more than their period. */
function replacedByPeriods({ blocks, frame: { scene }, periods, whole }: FactSources): Set<number> {
  const replaced = new Set(periods.flatMap((each) => each.replaced));
  const faults = periods.map(({ period }) => period).filter(isFault);
  const starts = new Set(faults.map(({ from }) => from));
  // The end of a fault keeps its label in an export, which has no blocks, and if the verdict marks it.
  const marked = eventsOfVerdict(whole);
  for (const { to } of faults)
    if ((blocks === undefined || marked.includes(to)) && !starts.has(to)) replaced.delete(to);
  for (const { period } of blocks ?? [])
    if (period.kind === 'timer' && scene.details.description(period.to) === `${period.lines[0]} ends`)
      replaced.add(period.to);
  // A log's phrase for a fault says no more than its period.
  if (isClusterLog(scene.info.header)) for (const start of starts) replaced.add(start);
  return replaced;
}

/** The edge of a block has no text that the ring or the highlight could enclose. */
function eventsOfVerdict(whole: TextFrame): number[] {
  return [...markAt(whole, ringedEvent(whole)), ...(shownSentence(whole.scene)?.highlight?.events ?? [])];
}

/** Returns the disk writes whose labels say no more than the written value. */
function replacedByValues({ frame: { scene }, range }: FactSources, values: ValuesByNode): number[] {
  return [...values.values()]
    .flat()
    .filter(({ event, boxes }) => scene.columns.kind[event] === KIND.disk && boxes.length > 0)
    .flatMap(({ event }) => eventsShownByBox(scene, range, event));
}

/** The events of a mark have the same text, which its note has only once. */
function clockFacts(sources: FactSources): Fact[] {
  return sources.frame.events.flatMap((event) => {
    const text = sources.clockText?.(event);
    return text ? [factAt(sources, event, { text })] : [];
  });
}

function readingFact(sources: FactSources, card: CardContent): Fact {
  const { event, items, time } = card;
  const remarks = items.slice(1).flatMap((item) => ('text' in item ? item.text : []));
  const form = time === undefined ? undefined : clockForm(time, remarks);
  const hasDial = items.some((item) => 'text' in item && item.hasDial === true);
  return factAt(sources, event, { text: cardText(card), form, sign: { is: 'reading', event, hasDial } });
}

/** Without a clock face, an uncertainty interval needs a name. */
function cardText({ isInterval, items }: CardContent): string {
  const text = items.flatMap((item) => ('text' in item ? item.text : [])).join(', ');
  return isInterval ? `clock ${text}` : text;
}

function valueFacts(scene: Scene, values: ValuesByNode): Fact[] {
  return [...values].flatMap(([node, changes]) =>
    valueTexts(changes, scene.info.header).map((value) => ({ ...value, node })),
  );
}

function eventFacts(sources: FactSources, replaced: ReadonlySet<number>): Fact[] {
  const { frame, isStory, whole } = sources;
  const arrowTexts = arrowTextsByEvent(sources);
  const ringed = ringedEvent(whole);
  return frame.events.flatMap((event) => {
    if (frame.axis.foldOf?.(event) !== undefined) return [];
    const isOmitted = replaced.has(event) || (isStory && isShownLater(whole, event, ringed));
    const label = isOmitted ? '' : labelOf(frame, event, arrowTexts);
    return withVotes(sources, event, label).map((paragraph) => factAt(sources, event, paragraph));
  });
}

/** Returns the name and the two nodes of each arrow, for both of its events. A label need not repeat them. */
function arrowTextsByEvent({ frame, messages }: FactSources): Map<number, string[]> {
  const { label, labels, node, nodes } = frame.scene.columns;
  const texts = new Map<number, string[]>();
  for (const { events, name } of messages) {
    const ends = events.map((end) => nodes[node[end]!]!.id);
    // The short label of an operation stands for its whole name.
    const wholeName = frame.scene.explanation === undefined ? [] : [labels[label[events[0]!]!]];
    const text = [name, ...wholeName, ...ends].join(' ');
    for (const event of events) addTo(texts, event, text);
  }
  return texts;
}

/** Whether a later count or the sentence stands for an event of a story. */
function isShownLater(frame: TextFrame, event: number, ringed: number): boolean {
  if (isUnmarkedCheck(frame, event)) return true;
  // A ringed violation with a mark of its own needs a note. Otherwise the ring would be on an unrelated line.
  const isRingedViolation = event === ringed && frame.scene.columns.kind[event] === KIND.violation;
  if (isRingedViolation && markAt(frame, event).length === 1) return false;
  return isLabelDeferred(frame, event);
}

/** Returns '' if an event needs no label on its lane. */
function labelOf(frame: TextFrame, event: number, arrowTexts: ReadonlyMap<number, readonly string[]>): string {
  const { scene } = frame;
  if (hasOwnLine(scene, event)) return '';
  const arrowsAtMark = (): string[] => markAt(frame, event).flatMap((each) => arrowTexts.get(each) ?? []);
  const label = markLabel(frame, event, arrowsAtMark, MAX_TEXT_CHARS);
  if (label === undefined) return '';
  return `${signOf(scene, event)} ${label.text}`.trim();
}

/** A message is an arrow, and a partition is a note across all lanes. */
function hasOwnLine({ columns }: Scene, event: number): boolean {
  const kind = columns.kind[event]!;
  return isMessageEvent(kind) || isPartitionOrHeal(kind);
}

function signOf(scene: Scene, event: number): string {
  const isFailure = scene.columns.kind[event] === KIND.violation && !recovers(scene, event);
  return isFailure ? '✗' : originGlyphOf(scene, event);
}

/** Adds the row of ticks of an event to its label. A story has only the last row of a round. */
function withVotes({ frame, isStory, whole }: FactSources, event: number, label: string): Paragraph[] {
  const { scene } = frame;
  const row = quorumRowAt(scene.tracks.of(quorumChanges.id, scene.columns.node[event]!), event);
  const hasVotes = row !== undefined && !(isStory && isSuperseded(whole, event));
  if (hasVotes) return voteParagraphs(frame, event, row, label);
  return label === '' ? [] : [{ text: label }];
}
