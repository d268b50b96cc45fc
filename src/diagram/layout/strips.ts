/**
 * A lane widens to show what lasts: a strip with the node's state, and a block for each period such as a lease or a
 * pause. This file has the layout's types.
 */
import type { DrawnBlocks } from '../content/text-frame';
import type { Position } from '../structure/positions';

/** A text or a shape, relative to the top centre of its caption. */
export type Piece = {
  readonly className: string;
  readonly x: number;
  readonly y: number;
  /** The entry whose box or text this is. */
  readonly entry?: { readonly text: string; readonly look: string };
} & (
  | { readonly text: string; readonly event?: number | undefined; readonly hiddenBefore?: number | undefined }
  | { readonly d: string }
);

export interface Typeset {
  readonly pieces: readonly Piece[];
  readonly widthPx: number;
  readonly heightPx: number;
}

/** A range of a lane with one background. */
export interface Segment {
  /** The event that starts it. */
  readonly event: number;
  readonly from: Position;
  readonly to: Position;
  readonly className: string;
  /** The classes of a strip's look and colour. A block has none. */
  readonly style?: string;
  readonly isBlock?: true;
  readonly isHatched?: boolean | undefined;
  readonly isFilled?: boolean | undefined;
  /** The offset of its centre from the lane. */
  readonly x: number;
  readonly widthPx: number;
}

/** A typeset text, and its size across its lane and along the time axis. */
export interface Text {
  readonly typeset: Typeset;
  /** The offset of its centre from the lane. */
  readonly x: number;
  readonly acrossPx: number;
  readonly alongPx: number;
}

/** Text in a segment. It stands directly below `from`, and ends before `to`. */
export interface Caption extends Text {
  readonly event: number;
  readonly from: Position;
  readonly to: Position;
  /** True if it describes the whole period rather than its start, and so may stand anywhere before `to`. */
  readonly isOfPeriod: boolean;
  /** Set if the node never restarts. The text then prefers the start of its block, where each step draws it. */
  readonly isFinalCrash?: boolean;
  /** The track whose change it names, or ''. */
  readonly track: string;
  /** The events whose labels it replaces. */
  readonly replaced: readonly number[];
}

/** An outlined text that is centred on a mark: a clock reading or a rejection. */
export interface Card extends Text {
  readonly event: number;
  readonly at: Position;
  readonly className: string;
  readonly replaced: readonly number[];
}

/** A caption or a card with its centre and its top. */
export interface Placed {
  readonly content: Caption | Card;
  readonly node: number;
  readonly x: number;
  readonly top: number;
  /** False if no arrow crosses it. */
  readonly mayBeCrossed: boolean;
}

export interface LaneStrip {
  readonly node: number;
  readonly widthPx: number;
  readonly segments: readonly Segment[];
  /** In the order of their positions. */
  readonly captions: readonly Caption[];
  readonly cards: readonly Card[];
}

/** A long wait that is drawn as a break, above a row of a short story. */
export interface WaitBreak {
  readonly row: number;
  readonly isBand: boolean;
  /** The min distance from the middle of the break to the row. */
  readonly abovePx: number;
}

export interface Strips extends DrawnBlocks {
  /** The breaks of a short story. The texts of its strips avoid them. */
  readonly breaks?: readonly WaitBreak[];
  readonly lanes: readonly LaneStrip[];
  /** The texts of a window. Those of a short story are placed around its arrows, when it is drawn. */
  readonly placed?: readonly Placed[];
  /** The events whose labels a block or a card replaces. */
  readonly replaced: ReadonlySet<number>;
}
