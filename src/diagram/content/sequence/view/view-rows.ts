/** Converts the statements of a run to the rows of its diagram. */
import { truncateText } from '../../../../base/wording/text';
import { KIND } from '../../../../trace/trace';
import type { Scene } from '../../../scene/scene';
import { isFutureHidden } from '../../../scene/viewpoint';
import { valueColoursOf } from '../../colours/value-colours';
import { markAt } from '../../labels/calls';
import { runningCountsOf } from '../../labels/quorum-text';
import type { TextFrame } from '../../text-frame';
import { plainLine, plainName } from '../plain-text';
import type { ArrowRow, NoteRow, Row } from '../rows';
import { isLine } from '../statements';
import type { Arrow, Note, SequenceContent } from '../statements';
import { withCompactEffects, withSharedLabels } from './broadcasts';
import { withBlocks, withDepartures } from './linked-rows';
import { entryListOf } from './list-entries';
import { branchesOfLines } from './row-ranges';
import type { Walls } from './sign-notes';
import { lineColour } from './signs';

type Line = Arrow | Note;

/** Above this total length, each paragraph is truncated to its share, but not below the min. */
const MAX_TOTAL_CHARS = 100_000;
const MIN_PARAGRAPH_CHARS = 80;

export interface RowFacts {
  readonly walls: Walls;
  /** The running count at each delivery of a vote. */
  readonly counts: ReadonlyMap<number, string>;
  /** The whole run, because a client's colour depends on the clients that a hidden future omits. */
  readonly run: Scene;
  /** The titles of the lists inside the ring. Their content is the result, so each lane shows all their entries. */
  readonly ringedLists: readonly string[];
}

/** The rows of the whole story, and the index of each shown line among them. */
interface WholeRows {
  readonly rows: readonly Row[];
  readonly indices: readonly number[];
}

/** `whole` is set if the future is hidden. */
export function rowsOf(frame: TextFrame, content: SequenceContent, facts: RowFacts, whole?: WholeRows): Row[] {
  const lines = content.statements.filter(isLine);
  const branches = branchesOfLines(content.statements);
  const values = valueColoursOf(facts.run);
  const { background } = content;
  const explained = new Set<string>();
  const maxChars = maxCharsOf(lines);
  const rows = lines.map((line, k): Row => {
    const isInRing = content.ring?.lines.includes(line) === true;
    const subject = (line.is === 'note' ? line.valueEvent : undefined) ?? line.events[0] ?? -1;
    const common = {
      line: whole?.indices[k] ?? k,
      events: line.events,
      paragraphs: line.paragraphs.map((text) => plainLine(truncateText(text, maxChars))),
      colour: line.colour ?? lineColour(facts.run, values, line),
      isBackground: !isInRing && background?.has(subject) === true,
      branches: branches[k]!,
      isRinged: isInRing && !(line.is === 'note' && line.isResult === true),
      hasFailed: line.hasFailed === true,
      ...(line.signs && { signs: line.signs }),
      blockLanes: [],
      reservedLanes: whole?.rows[whole.indices[k]!]?.blockLanes,
      horizontalText: line.horizontalText && plainLine(truncateText(line.horizontalText, maxChars)),
    };
    if (line.is === 'arrow') return Object.assign(common, arrowFields(frame, line, facts));
    const lists = (line.lists ?? []).map((list) =>
      entryListOf(frame.scene, values, list, explained, facts.ringedLists.includes(list.change.figure.title)),
    );
    return Object.assign(common, noteFields(frame, line, lines[k - 1], facts), { lists });
  });
  const isSloped = (k: number): boolean => (lines[k] as Arrow).isSloped === true;
  const bundled = withSharedLabels(frame.scene, withDepartures(rows, isSloped), whole?.rows);
  return withBlocks(withCompactEffects(bundled));
}

function maxCharsOf(lines: readonly Line[]): number {
  const texts = lines.flatMap(({ paragraphs }) => paragraphs);
  if (texts.reduce((sum, { length }) => sum + length, 0) <= MAX_TOTAL_CHARS) return Infinity;
  return Math.max(MIN_PARAGRAPH_CHARS, Math.floor(MAX_TOTAL_CHARS / texts.length));
}

type OwnFields<R extends Row> = Omit<R, Exclude<keyof Row, 'is'> | 'lists'>;

function arrowFields({ scene }: TextFrame, arrow: Arrow, { counts, run }: RowFacts): OwnFields<ArrowRow> {
  const { events, fate, from, isResponse, remark = counts.get(events[0]!), send = events[0]!, to, wall } = arrow;
  const isInFlight = fate === 'unknown' && isFutureHidden(scene.seenBy);
  const end = fate === 'lost' ? 'cross' : 'head';
  const head = fate === 'unknown' ? 'open' : (arrow.head ?? 'filled');
  const isHighlighted = (event: number): boolean => run.sentence?.highlight?.events.includes(event) === true;
  const evidence = arrow.isSloped === true && [send, ...events].some(isHighlighted) && { isEvidence: true };
  return {
    is: 'arrow',
    send,
    isResponse,
    head,
    from,
    to,
    wall,
    remark,
    end: isInFlight ? 'envelope' : end,
    ...evidence,
  };
}

function noteFields(frame: TextFrame, note: Note, previous: Line | undefined, facts: RowFacts): OwnFields<NoteRow> {
  const { events, lane, lastLane, partitions = [], sign, valueEvent, wall } = note;
  const { count } = frame.lanes;
  const look = lookOf(note);
  if (typeof lane !== 'number')
    return { is: 'note', look, position: wall ?? (count - 1) / 2, bounds: [-1, count], isEffect: false };
  const hasWallAt = (position: number): boolean =>
    partitions.some((start) => facts.walls.get(start)!.position === position);
  const boundAt = (side: number): number => (hasWallAt(lane + side / 2) ? lane + side / 2 : lane + side);
  const rightBound = lastLane === undefined ? boundAt(1) : lastLane + 1;
  const followsArrival = previous?.is === 'arrow' && previous.to === lane && events.includes(previous.events[0]!);
  return {
    is: 'note',
    look,
    position: lane,
    lastLane,
    bounds: [note.side === 'right' ? lane : boundAt(-1), note.side === 'left' ? lane : rightBound],
    isEffect: followsArrival && look === 'plain' && sign === undefined && valueEvent !== undefined,
    votes: sign?.is === 'votes' ? sign : undefined,
    edge: sign?.is === 'edge' ? sign : undefined,
    sources: note.sources,
    isSimultaneous: note.us !== undefined && previous?.is === 'note' && previous.us === note.us,
  };
}

function lookOf({ destroyed, events, isLongWait, isResult, lane, sign, wall }: Note): NoteRow['look'] {
  if (isResult === true) return 'result';
  if (destroyed !== undefined) return 'destroyed';
  if (wall !== undefined) return 'wall';
  if (isLongWait === true) return 'reading';
  if (sign?.is === 'reading') return sign.hasDial ? 'clock' : 'reading';
  if (sign !== undefined && sign.is !== 'votes') return sign.is;
  if (typeof lane === 'number') return 'plain';
  return events.length === 0 ? 'wait' : 'network';
}

export function ringedListsOf({ ring }: SequenceContent): string[] {
  const lists = ring?.lines.flatMap((line) => (line.is === 'note' ? (line.lists ?? []) : [])) ?? [];
  return lists.map(({ change }) => change.figure.title);
}

/** A count stands at the last delivery before it. A count that is drawn as a note needs no second label. */
export function countsOf(frame: TextFrame): Map<number, string> {
  const counts = new Map<number, string>();
  for (const { count, event, text } of runningCountsOf(frame)) {
    const delivery = markAt(frame, event).findLast(
      (each) => each < count && frame.scene.columns.kind[each] === KIND.deliver,
    );
    if (delivery !== undefined) counts.set(delivery, plainName(text));
  }
  return counts;
}
