/** Draws a row as one group, with its name for screen readers. */
import type { NoteRow } from '../../content/sequence/rows';
import { CROSS, DIAL } from '../../frame/glyphs';
import { isMarkerRow } from '../layout/block-widths';
import { centreX, centreY, moved } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { isCaption } from '../layout/row-text';
import type { EntryBox } from '../layout/row-text';
import { DIAL_PX } from '../layout/text-space';
import type { Travel } from '../motion';
import { rowName } from '../row-name';
import { drawArrow } from './arrows';
import { glyphAt, named, node, rect, textAt, textIn } from './svg-node';
import type { SvgNode } from './svg-node';
import { blockClass } from './blocks';
import { drawCallSigns } from './call-signs';
import { drawSlopeEnd } from './slopes';
import { drawVotes } from './votes';

export type Emphasis = '' | 'seq-lit' | 'muted';

const RADIUS_PX: { readonly [Look in NoteRow['look']]?: number } = { clock: 9, reading: 9, result: 5, point: 8 };

export function drawRow(layout: SequenceLayout, k: number, emphasis: Emphasis, travel?: Travel): SvgNode {
  const row = layout.diagram.rows[k]!;
  if (isMarkerRow(row)) return drawMarker(layout, k, emphasis);
  const drawMessage = layout.boxes[k]!.slope === undefined ? drawArrow : drawSlopeEnd;
  const parts = row.is === 'arrow' ? drawMessage(layout, row, k, emphasis, travel) : drawNote(layout, row, k, emphasis);
  const className = `${row.is === 'arrow' ? 'seq-message' : 'seq-note'} ${emphasis === 'seq-lit' ? 'highlighted' : ''}`;
  const attributes = { 'data-line': row.line, ...(row.is === 'note' && { 'data-look': row.look }) };
  return named(node('g', className, attributes, [...parts, ...drawCallSigns(layout, k)]), rowName(layout.diagram, k));
}

/** A block or a slope shows the position. The invisible box gives a screen reader its place. */
function drawMarker(layout: SequenceLayout, k: number, emphasis: Emphasis): SvgNode {
  const { boxes, diagram } = layout;
  const className = `seq-marker ${emphasis === 'seq-lit' ? 'highlighted' : ''}`;
  const marker = node('g', className, { 'data-line': diagram.rows[k]!.line }, [
    rect('seq-unframed', boxes[k]!),
    ...drawCallSigns(layout, k),
  ]);
  return named(marker, rowName(diagram, k));
}

function drawNote(layout: SequenceLayout, row: NoteRow, k: number, emphasis: Emphasis): SvgNode[] {
  const { entries = [], remark, text } = layout.shapes[k]!;
  const [box, y] = [layout.boxes[k]!, layout.ys[k]!];
  if (row.look === 'destroyed') return [glyphAt('seq-destroyed', CROSS, layout.lanes.xOf(row.position), centreY(box))];
  const look = `${lookOf(layout, row)} ${emphasis}`;
  const hasText = text.lines.length > 0;
  return [
    ...drawVotes(layout, row, k, emphasis === 'muted'),
    rect(`seq-plate ${look} ${plateClass(layout, row)}`, box, RADIUS_PX[row.look] ?? 3),
    ...(hasText ? [textAt(`seq-note-text ${look}`, text.lines, centreX(text), y + text.top)] : []),
    ...entries.flatMap((entry) => drawEntry(moved(entry, centreX(text), y + text.top), emphasis)),
    ...(row.look === 'clock' ? [glyphAt(`seq-dial ${look}`, DIAL, box.left + 0.75 * DIAL_PX, centreY(box))] : []),
    ...(remark ? [textIn(`seq-remark ${row.votes ? 'seq-overlap-label' : ''}`, moved(remark, 0, y))] : []),
  ];
}

/** A wide block is the frame of its name. Above a bar, the name has a plate in the colour of that bar. */
function plateClass({ lanes }: SequenceLayout, { edge, paragraphs, signs }: NoteRow): string {
  if (signs?.isMissing === true) return 'seq-missing';
  if (edge !== undefined) return lanes.blocks.length > 0 ? 'seq-unframed' : `seq-block-plate ${blockClass(edge)}`;
  return paragraphs.length > 0 ? '' : 'seq-borderless';
}

function lookOf({ diagram: { result } }: SequenceLayout, { colour, look }: NoteRow): string {
  if (look === 'result') return `seq-result ${result!.look} ${result!.isAtCause ? 'hollow' : ''}`;
  if (look === 'clock' || look === 'reading') return 'seq-reading';
  if (look === 'edge') return `seq-block-name ${colour}`;
  if (look === 'point') return 'seq-point';
  if (look === 'wall') return 'seq-wall-title seq-borderless';
  return look === 'wait' ? 'seq-wait' : colour;
}

function drawEntry(box: EntryBox, emphasis: Emphasis): SvgNode[] {
  const { colour, isContext, look } = box.entry;
  if (isCaption(box.entry)) return [textIn(`seq-caption ${emphasis}`, box)];
  const isMuted = emphasis === 'muted';
  const classes = `${look} ${isMuted ? 'muted' : colour} ${isContext || isMuted ? '' : 'seq-changed'}`;
  // A hollow entry lets the highlight show through.
  const lit = emphasis === 'seq-lit' && look === 'pending' ? emphasis : '';
  return [rect(`seq-entry ${classes} ${lit}`, box), textIn(`seq-entry-text ${classes} ${lit}`, box)];
}
