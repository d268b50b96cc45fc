/** A sequence diagram as plain data, before its layout. A lane is an index from the left. */
import type { ArrowStyle } from '../../../trace/authored';
import type { Look } from '../../../trace/figures/data';
import type { QuorumRow } from '../../../trace/quorums/quorum-row';
import type { HeadFacts } from '../heads/head-facts';
import type { HeadIcon } from '../heads/icons';
import type { Period } from '../tracks/track';

export interface SequenceDiagram {
  readonly heads: readonly Head[];
  /** True if a view replaces the subtitles with those of the current step. */
  readonly hasPresentHeads: boolean;
  readonly rows: readonly Row[];
  /** The rows of the whole story, if the future is hidden. They only reserve their space. */
  readonly whole: readonly Row[] | undefined;
  /** True if later steps add rows that are not known yet. */
  readonly isOpenEnded: boolean;
  readonly bars: readonly Bar[];
  /** In the order of their starts. */
  readonly blocks: readonly Block[];
  /** The partitions that no wall shows. */
  readonly bands: readonly RowRange[];
  readonly walls: readonly (RowRange & Wall)[];
  readonly result: SequenceResult | undefined;
  /** The result of an incident in words. A scenario has its sentence in its scene. */
  readonly sentence?: { readonly text: string; readonly look: ResultLook } | undefined;
  /** Says which part of a large run the diagram has. */
  readonly omission?: string | undefined;
}

export interface Head extends Pick<HeadFacts, 'colour'> {
  readonly icon: HeadIcon;
  /** The owner of the lane is first. It is empty for a lane that exists only in the drawing, such as a broker. */
  readonly nodes: readonly number[];
  /** An author's name can have several lines. */
  readonly name: readonly string[];
  readonly subtitles: readonly string[];
  /** True for a span trace, whose many lanes need narrow heads. */
  readonly hasIconAbove?: boolean;
}

export interface Bar extends RowRange {
  readonly lane: number;
  /** The number of bars beneath it. */
  readonly depth: number;
  /** Set for a client's operation, and for each bar with a `look`: its colour class. */
  readonly colour?: string;
  /** In a span trace: a handler, a handler whose span is missing, or a wait for a response that does not come. */
  readonly look?: 'handler' | 'missing' | 'waiting';
}

/** A period of one lane. Each of its edges is a row. */
export interface Block {
  readonly lane: number;
  readonly kind: Period['kind'];
  readonly isMinor: boolean;
  /** The number of blocks around its start. */
  readonly depth: number;
  readonly start: number;
  /** Undefined if it outlasts the rows. */
  readonly end: number | undefined;
}

export interface BlockEdgeSign {
  /** Both edges of a block have the same id, at every step. */
  readonly id: string;
  readonly side: 'start' | 'end';
  readonly kind: Period['kind'];
  readonly isMinor: boolean;
  readonly name: string;
  /** The event whose handler starts or ends the period. */
  readonly trigger: number;
}

/** A loop, or one branch of an author's block. The branches of a block have the same `frame`. */
export interface Branch {
  readonly id: number;
  readonly frame: number;
  readonly keyword: string;
  readonly label: string;
}

/** `to` is exclusive. */
export interface RowRange {
  readonly from: number;
  readonly to: number;
}

interface Wall {
  /** 1.5 is between the lanes 1 and 2. */
  readonly position: number;
  /** The accessible name, which has both sides. */
  readonly name: string;
}

export type Row = ArrowRow | NoteRow;

interface RowBase {
  /** Identifies the row at every step. It is the index in the whole story, if that has the row. */
  readonly line: number;
  /** The events that it shows. A click selects the first. */
  readonly events: readonly number[];
  readonly paragraphs: readonly string[];
  /** The colour class, or ''. */
  readonly colour: string;
  /** True if an ending draws it in gray. */
  readonly isBackground: boolean;
  /** The enclosing branches, outermost first. */
  readonly branches: readonly Branch[];
  readonly isRinged: boolean;
  readonly hasFailed: boolean;
  /** The lanes that have a block at this row. */
  readonly blockLanes: readonly number[];
  /** The same in the whole story. A text keeps clear of these, so that it stays in place when a timer's block appears. */
  readonly reservedLanes?: readonly number[] | undefined;
  /** Set for both rows of a sloped message: the text that the row has if the message is drawn horizontally. */
  readonly horizontalText?: string | undefined;
  readonly signs?: CallSigns | undefined;
}

/** The signs of a row of a span trace. */
export interface CallSigns {
  /** Replaces the first paragraph if that needs several lines, so that a line break separates its parts. */
  readonly parts?: readonly string[] | undefined;
  /** The text in the gutter. */
  readonly time?: string | undefined;
  /** The number of its request, in a diagram of several. */
  readonly request?: number | undefined;
  /** 1 for the first run of a repeated write. */
  readonly ordinal?: number | undefined;
  /** The colour class of those two numbers. A failure makes only the arrow red. */
  readonly runColour?: string | undefined;
  /** True for a publish or a delivery, which ends in an envelope. */
  readonly isQueued?: boolean | undefined;
  /** True for the note of a handler whose span is missing. */
  readonly isMissing?: boolean | undefined;
  /** The other calls of the handler that the row starts. Its text stands beside the row. */
  readonly fold?: FoldTarget | undefined;
  /** The fold whose count is in the row's own text, and the one whose count is in the title of its frame. */
  readonly counted?: FoldTarget | undefined;
  readonly loop?: FoldTarget | undefined;
}

/** A count of calls that are not drawn. A click on it draws them. */
export interface FoldTarget {
  readonly id: number | 'all';
  readonly text: string;
  /** The accessible name. */
  readonly name: string;
}

export interface ArrowRow extends RowBase {
  readonly is: 'arrow';
  readonly from: number;
  readonly to: number;
  readonly send: number;
  readonly isResponse: boolean;
  readonly head: ArrowStyle['head'] | 'cross';
  readonly end: 'head' | 'cross' | 'envelope';
  /** The position of the wall that stops the message. */
  readonly wall?: number | undefined;
  /** The text beyond the end: “lost”, or the votes so far. */
  readonly remark?: string | undefined;
  /** Set if it slopes: the row of its send. Its own row is that of its arrival. */
  readonly departure?: number | undefined;
  /** True if it slopes and the verdict highlights it. */
  readonly isEvidence?: boolean;
  /** True if an arrow of the same broadcast directly above it has its label. */
  readonly sharesLabel?: boolean;
}

export interface NoteRow extends RowBase {
  readonly is: 'note';
  readonly look:
    | 'plain'
    | 'result'
    | 'reading'
    | 'clock'
    | 'wall'
    | 'network'
    | 'wait'
    | 'destroyed'
    | 'edge'
    | 'departure'
    | 'point';
  /** A lane, or the position of a wall. */
  readonly position: number;
  /** An author's note can extend to a later lane. */
  readonly lastLane?: number | undefined;
  /** The positions of the adjacent lanes or walls. The edges of the picture are -1 and the number of lanes. */
  readonly bounds: readonly [number, number];
  /** True if it is the state that the arrow above it leaves. It may then stand beside the arrowhead. */
  readonly isEffect: boolean;
  readonly votes?: Votes | undefined;
  readonly edge?: BlockEdgeSign | undefined;
  /** The row of the arrow whose arrival is this edge. */
  readonly arrival?: number | undefined;
  /** True if it happens at the instant of the note before it, so that both can be level. */
  readonly isSimultaneous?: boolean;
  /** The events that cause its facts. The story may hide them. */
  readonly sources?: readonly number[] | undefined;
  /** The changed lists, below the paragraphs. */
  readonly lists: readonly EntryList[];
}

export interface EntryList {
  readonly entries: readonly ListEntry[];
  /** The same in words. */
  readonly text: string;
}

/** A `plain` entry is a text between the boxes, such as the name of the list. */
export interface ListEntry {
  readonly text: string;
  readonly look: Look;
  readonly colour: string;
  /** True if it has not changed, and only shows the position of the changed entries. */
  readonly isContext: boolean;
}

export interface Votes {
  readonly event: number;
  readonly ticks: readonly Tick[];
  readonly state: QuorumRow['state'];
  /** The colour class of the operation, or ''. */
  readonly colour: string;
  /** The accessible name, which has all voters. */
  readonly name: string;
  /** The event of the previous quorum, and the lanes that are in both. */
  readonly overlap?: { readonly event: number; readonly lanes: readonly number[] } | undefined;
}

export interface Tick {
  readonly lane: number;
  readonly voters: readonly string[];
  readonly vote: 'granted' | 'refused' | 'missing';
  /** The granted votes of a shared lane, unless all of its nodes have granted or refused. */
  readonly share?: { readonly count: number; readonly of: number };
}

/** A `statement` of the recorded order claims no fault. */
export type ResultLook = 'failure' | 'remedy' | 'outcome' | 'statement';

export interface SequenceResult {
  readonly look: ResultLook;
  /** True if the ring marks only a cause of the result. The label is then hollow. */
  readonly isAtCause: boolean;
  /** The ascending lines inside the ring, including the label. */
  readonly lines: readonly number[];
  /** The line of the label, or -1. */
  readonly label: number;
}
