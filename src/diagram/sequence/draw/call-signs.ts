/** Draws the signs of a span trace: times, the numbers of requests and of repeated writes, and the counts of folds. */
import type { ArrowRow, FoldTarget } from '../../content/sequence/rows';
import { DISC_PX, GUTTER_GAP_PX, discWidthPx } from '../layout/call-signs';
import { LINE_PX, boxAt, centreY, moved, padded, unionOf } from '../layout/metrics';
import type { Box, Label } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { group, rect, textAt, textIn } from './svg-node';
import type { SvgNode } from './svg-node';

const BUTTON_PAD_PX = { x: 3, y: 2 };

/** The number of a request stands in a disc before the label. */
export function drawCallLabel(row: ArrowRow, look: string, label: Label): SvgNode[] {
  const text = textIn(`seq-label ${look}`, { ...label, left: label.left + discWidthPx(row) });
  if (row.signs?.request === undefined) return [text];
  const disc = boxAt(label.left + DISC_PX / 2, centreY(label) - DISC_PX / 2 - 1, DISC_PX, DISC_PX);
  return [text, ...drawNumber({ ...disc, lines: [String(row.signs.request)] }, row.signs.runColour, DISC_PX / 2)];
}

export function drawCallSigns({ diagram, lanes, shapes, ys }: SequenceLayout, k: number): SvgNode[] {
  const { signs } = diagram.rows[k]!;
  if (signs === undefined) return [];
  const { body, row, sideSigns = [] } = shapes[k]!;
  const y = ys[k]! + (row.is === 'note' ? centreY(body) : 0);
  return [
    ...(signs.time ? [textAt('seq-time', [signs.time], lanes.xOf(-1) - GUTTER_GAP_PX, y - LINE_PX / 2)] : []),
    ...sideSigns
      .map((sign) => moved(sign, 0, ys[k]!))
      .flatMap((sign) => (sign.kind === 'fold' ? textIn('seq-count', sign) : drawNumber(sign, signs.runColour, 5))),
  ];
}

function drawNumber(label: Label, colour = '', radiusPx: number): SvgNode[] {
  return [rect(`seq-number ${colour}`, label, radiusPx), textIn('seq-number', label)];
}

/** The buttons are a layer of their own, because a row is one image for a screen reader. */
export function drawFoldButtons({ diagram, frames, shapes, ys }: SequenceLayout): SvgNode[] {
  const buttons = diagram.rows.flatMap(({ signs }, k) => {
    if (signs === undefined) return [];
    const { sideSigns = [], text } = shapes[k]!;
    const count = sideSigns.find(({ kind }) => kind === 'fold');
    const frame = signs.loop && frames.find(({ firstRow }) => firstRow === k);
    return [
      ...(frame ? [foldButton(signs.loop, unionOf([frame.tab, frame.title]))] : []),
      ...(signs.counted ? [foldButton(signs.counted, moved(text, 0, ys[k]!))] : []),
      ...(count ? [foldButton(signs.fold!, moved(count, 0, ys[k]!))] : []),
    ];
  });
  return buttons.length === 0 ? [] : [group('', buttons)];
}

function foldButton({ id, name }: FoldTarget, box: Box): SvgNode {
  const button = rect('seq-fold', padded(box, BUTTON_PAD_PX.x, BUTTON_PAD_PX.y), 4);
  const attributes = { ...button.attributes, 'data-fold': id, role: 'button', tabindex: 0, 'aria-label': name };
  return { ...button, attributes };
}
