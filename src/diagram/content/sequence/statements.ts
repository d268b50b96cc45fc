/** The content of a sequence diagram, before its texts are wrapped and escaped. A lane is an index from the left. */
import type { ValueChange } from '../values';
import type { BlockEdgeSign, CallSigns, ResultLook, Votes } from './rows';
import type { Position } from '../../structure/positions';
import type { ArrowStyle, NotePlace } from '../../../trace/authored';

/** A statement that has a row of its own. */
interface Line {
  /** Its position in the story. The lines of a diagram are not sorted by it. */
  readonly at: Position;
  /** The events that it shows. A click selects the first. */
  readonly events: readonly number[];
  /** Each paragraph starts on a new line. */
  readonly paragraphs: readonly string[];
  /** In an export: the author's caption. */
  readonly stepText?: string;
  /** The label of the fold whose first round has this line. */
  readonly loop?: string;
  /** True if it shows the failure of a recorded span from which no retry recovered. */
  readonly hasFailed?: boolean;
  /** The lanes whose participants an author destroys at this line. */
  readonly destroyed?: readonly number[] | undefined;
  /** In the view: the events of the partitions whose walls pass this line. */
  readonly partitions?: readonly number[];
  /** In the view: the position of the wall that stops this message, or that this note names. */
  readonly wall?: number | undefined;
  /** Set for both lines of a sloped message: the text that the line has if the message is drawn horizontally. */
  readonly horizontalText?: string;
  /** In a span trace: the colour class, and the signs around the text. */
  readonly colour?: string | undefined;
  readonly signs?: CallSigns | undefined;
}

export interface Arrow extends Line {
  readonly is: 'arrow';
  readonly from: number;
  readonly to: number;
  readonly send?: number;
  /** The label of a lost message without its fate, and whether that fate says more than “lost”. */
  readonly loss?: { readonly label: string; readonly hasReason: boolean };
  /** In the view: the text beside the cross. */
  readonly remark?: string;
  /** In the view: true if it starts at the row of its departure. */
  readonly isSloped?: boolean;
  readonly isResponse: boolean;
  readonly fate: 'delivered' | 'lost' | 'unknown';
  /** The head that the author of a diagram chose for a delivered message. */
  readonly head?: ArrowStyle['head'] | 'cross';
}

export interface Note extends Line {
  readonly is: 'note';
  /** Set if the note stands for the sends of messages whose arrows are further down. */
  readonly isSend?: true;
  /** `all` is for an event of the network or a long wait, and `margin` for a pinned note or the sentence. */
  readonly lane: number | 'all' | 'margin';
  /** In an export: true if it must not be wrapped, because a line break would end its value. */
  readonly keepsLines?: boolean;
  /** An author's note can extend to a later lane, or lie beside its lane. */
  readonly lastLane?: number;
  readonly side?: NotePlace['side'];
  /** The event that stores the last value of the note. */
  readonly valueEvent?: number | undefined;
  /** The events that cause its facts. The story may hide them. */
  readonly sources?: readonly number[];
  /** The time of a note on a lane. It is -Infinity for an initial state. */
  readonly us?: number | undefined;
  /** True if it states how long the request of its lane waits. */
  readonly isLongWait?: boolean;
  /** True for the label of the result. */
  readonly isResult?: boolean;
  /** Set if the note has votes, clock readings or lists. The view draws each part as a note with its `sign`. In an export, a further part begins with a form. */
  readonly parts?: readonly NotePart[];
  readonly sign?: NoteSign | undefined;
  /** In the view: the lists that are drawn as boxes below the paragraphs. */
  readonly lists?: readonly ChangedList[];
}

export interface ChangedList {
  /** '' if an earlier note or paragraph has named the list. */
  readonly name: string;
  /** True if its note has another state above it. */
  readonly followsState?: boolean;
  /** Its boxes are only the entries. */
  readonly change: ValueChange;
  /** The same in words. */
  readonly text: string;
}

export type NotePart = Pick<Note, 'paragraphs' | 'sign' | 'lists' | 'sources'>;

export type NoteSign =
  | { readonly is: 'reading'; readonly event: number; readonly hasDial: boolean }
  | ({ readonly is: 'votes' } & Votes)
  | ({ readonly is: 'edge'; readonly event: number } & BlockEdgeSign)
  /** The event is the send of a sloped message, or the invocation of the operation that has this linearization point. */
  | { readonly is: 'departure' | 'point'; readonly event: number };

/** The start or the end of an activation bar. */
export interface BarEdge {
  readonly is: 'activate' | 'deactivate';
  /** True for a bar that is drawn on top of another. By default, the bars of a lane merge. */
  readonly isNested?: boolean;
  readonly lane: number;
}

/** A period with a background: a partition, or an outage of one lane. */
export type Band = { readonly look: 'partition'; readonly start: number } | Outage;

/** A period in which the node of a lane makes no progress. */
export interface Outage {
  readonly look: 'down' | 'paused' | 'waits';
  readonly lane: number;
  /** True if it has not ended by the last line. */
  readonly isOngoing: boolean;
}

/** The start or the end of a band. Both edges have the same object. */
export interface BandEdge {
  readonly is: 'open' | 'close';
  readonly band: Band;
}

/** The start, a divider or the end of an author's block. */
export interface BlockEdge {
  readonly is: 'block';
  readonly keyword: string;
  readonly condition: string;
  /** At the start of a block: the author's keyword, which the view shows. Mermaid lacks some blocks of PlantUML. */
  readonly label?: string;
}

export type Statement = Arrow | Note | BarEdge | BandEdge | BlockEdge;

export interface SequenceContent {
  /** '' if the diagram has none. */
  readonly title: string;
  /** The lines of each lane's head. */
  readonly heads: readonly (readonly string[])[];
  /** The statements that declare the lanes, if they are not plain participants. */
  readonly declarations?: readonly string[] | undefined;
  /** From top to bottom. */
  readonly statements: readonly Statement[];
  /** Further lines that only reserve their width. */
  readonly spacers?: readonly (Arrow | Note)[];
  /** In the view: the events that an ending draws in gray. */
  readonly background?: ReadonlySet<number> | undefined;
  readonly ring: { readonly lines: readonly (Arrow | Note)[]; readonly look: ResultLook } | undefined;
}

export function isLine(statement: Statement): statement is Arrow | Note {
  return statement.is === 'arrow' || statement.is === 'note';
}

/** Whether a line only marks a position: the start of a slope, or the edge of a block without its name. */
export function isMarker(line: Arrow | Note): boolean {
  return (
    line.is === 'note' && line.paragraphs.length === 0 && (line.sign?.is === 'edge' || line.sign?.is === 'departure')
  );
}

export function touchesLane(line: Arrow | Note, lane: number): boolean {
  return line.is === 'arrow' ? line.from === lane || line.to === lane : line.lane === lane;
}
