/** Draws the heads of the lanes: an icon beside each name, or above it. */
import type { HeadFacts } from '../../content/heads/head-facts';
import { headSubtitle, headTooltip } from '../../content/heads/head-text';
import { ICON_PATHS, ICON_PX } from '../../content/heads/icons';
import { fitsIn } from '../../layout/labels';
import { LINE_PX } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { ICON_GAP_PX } from '../layout/spread-lanes';
import { glyphAt, group, node, rect, textAt } from './svg-node';
import type { SvgNode } from './svg-node';

const TOP_PX = 8;
const SUBTITLE_TOP_PX = 24;
const SUBTITLE_GAP_PX = 4;

/** `present` has the facts of each lane at the current step, which replace the subtitles. */
export function drawHeads(layout: SequenceLayout, present: readonly HeadFacts[]): SvgNode {
  const { diagram, headsPx, widthPx } = layout;
  const heads = diagram.heads.map(({ hasIconAbove }, lane) =>
    group('seq-head', hasIconAbove === true ? stackedHead(layout, lane) : iconHead(layout, lane, present[lane])),
  );
  return group('seq-heads', [rect('seq-paper', { left: 0, right: widthPx, top: -1, bottom: headsPx }), ...heads]);
}

function iconHead(layout: SequenceLayout, lane: number, facts: HeadFacts | undefined): SvgNode[] {
  const { colour, icon, name, subtitles } = layout.diagram.heads[lane]!;
  const x = layout.lanes.xOf(lane);
  const subtitleTop = SUBTITLE_TOP_PX + (name.length - 1) * LINE_PX;
  const shiftPx = (ICON_PX + ICON_GAP_PX) / 2;
  const iconX = x - shiftPx - Math.max(...name.map((line) => layout.fonts.bold.widthPx(line))) / 2;
  return [
    glyphAt(`seq-icon ${colour}`, ICON_PATHS[icon], iconX, TOP_PX + (LINE_PX - ICON_PX) / 2),
    textAt(`seq-name ${colour}`, name, x + shiftPx, TOP_PX + 1),
    textAt('seq-subtitle', facts ? [presentSubtitle(layout, lane, name[0]!, facts)] : subtitles, x, subtitleTop),
    ...(facts ? [node('title', '', {}, headTooltip(facts, name[0]!))] : []),
  ];
}

function presentSubtitle({ lanes }: SequenceLayout, lane: number, name: string, facts: HeadFacts): string {
  const x = lanes.xOf(lane);
  const leftPx = (lane === 0 ? 2 : 1) * (x - lanes.xOf(lane - 1));
  const rightPx = (lane === lanes.count - 1 ? 2 : 1) * (lanes.xOf(lane + 1) - x);
  const fits = fitsIn(Math.min(leftPx, rightPx) - SUBTITLE_GAP_PX);
  // The name of a block can scroll out of view, so the role has priority over its round.
  const hasRound = fits(headSubtitle(facts, name, () => true));
  return headSubtitle(hasRound ? facts : { ...facts, round: '' }, name, fits);
}

function stackedHead({ diagram, lanes }: SequenceLayout, lane: number): SvgNode[] {
  const { icon, name, subtitles } = diagram.heads[lane]!;
  const [x, nameTop] = [lanes.xOf(lane), TOP_PX + ICON_PX];
  return [
    glyphAt('seq-icon', ICON_PATHS[icon], x - ICON_PX / 2, nameTop - ICON_PX - ICON_GAP_PX),
    textAt('seq-name', name, x, nameTop),
    ...(subtitles.length === 0 ? [] : [textAt('seq-subtitle', subtitles, x, nameTop + name.length * LINE_PX)]),
  ];
}
