/** The geometry of one row, relative to its y. */
import type { Row } from '../../content/sequence/rows';
import type { Box, Label } from './metrics';
import type { EntryBox } from './row-text';
import type { Segment } from './segments';

export interface SideSign extends Label {
  readonly kind: 'ordinal' | 'fold';
}

export interface Shape {
  readonly row: Row;
  readonly text: Label;
  readonly entries?: readonly EntryBox[];
  /** The box of a note, or an arrow with its label. */
  readonly box: Box;
  /** The part that shows when the row happens: an arrow without its label, or a note with its ticks. */
  readonly body: Box;
  /** The boxes that no other row may touch. Those of an arrow start with its label, its line and its end. */
  readonly parts: readonly Box[];
  /** The number of a repeated write and the count of a fold, beside the row. */
  readonly sideSigns?: readonly SideSign[] | undefined;
  readonly remark?: Label | undefined;
  /** The end of an arrow, or the centre of a note's lane in its row of ticks. */
  readonly point: { readonly x: number; readonly y: number };
  /** True for a note beside the arrowhead of the previous row. */
  readonly isBeside?: boolean;
  /** The line of a sloped arrow. It is set after the rows are packed. */
  readonly slope?: Segment;
  /** True if a slope passes behind its label. */
  readonly isCrossed?: boolean;
  /** True for the name at the start of a wide block. Later rows can be level with it. */
  readonly isHeading?: boolean;
}
