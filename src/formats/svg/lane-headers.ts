/** Draws the heads of the lanes: in boxes on an exported page, and in a row on a screen. */
import { headFacts, settingOf } from '../../diagram/content/heads/head-facts';
import type { HeadFacts, HeadTime } from '../../diagram/content/heads/head-facts';
import { headSubtitle, headTooltip } from '../../diagram/content/heads/head-text';
import { ICON_SPACE_PX, iconPlaceOf } from '../../diagram/content/heads/icon-place';
import type { IconPlace } from '../../diagram/content/heads/icon-place';
import { ICON_PATHS, ICON_PX } from '../../diagram/content/heads/icons';
import { laneNameLines } from '../../diagram/content/heads/lane-names';
import type { Frame } from '../../diagram/frame/frame';
import { BOLD_WIDTH_FACTOR } from '../../diagram/frame/ruler';
import { fitText, fitsIn, textWidthPx } from '../../diagram/layout/labels';
import { laneX } from '../../diagram/layout/lanes';
import { nodeAt, nodesAt } from '../../diagram/structure/lane-list';
import { listText } from '../../trace/labels/wording';
import { px, xmlText } from './xml';

type HeadsFrame = Pick<Frame, 'scene' | 'lanes' | 'rightward'>;

/** The space of one head, which is `HEADS_PX` high and centred on `x`. */
interface HeadBox {
  readonly x: number;
  readonly top: number;
  readonly namePx: number;
  readonly subtitlePx: number;
  readonly nameClass: string;
  /** The font size for measuring the name, scaled up if it is bold. */
  readonly nameFontPx: number;
  readonly iconPlace: IconPlace;
}

export const HEADS_PX = 36;
const FONT_PX = 11;
const PAGE_NAME_PX = 12;
/** Width of a header box: the maximum for vertical lanes, and the fixed width for horizontal lanes. */
const MAX_PX = 150;
const RIGHTWARD_PX = 128;
/** A narrower lane of a page needs all of its width for its name. */
const NARROW_LANE_PX = 100;
/** A narrower lane of a screen has no room for a bold name. */
const BOLD_LANE_PX = 68;

/** Draws the header boxes, which end at `edge`. If time runs rightward, the lanes start at `top`. */
export function* drawPageHeads(frame: HeadsFrame, time: HeadTime, edge: number, top: number): Generator<string> {
  const { lanes, rightward } = frame;
  const isNarrow = !rightward && lanes.lanePx < NARROW_LANE_PX;
  const width = rightward ? RIGHTWARD_PX : Math.min(MAX_PX, lanes.lanePx - (isNarrow ? 2 : 16));
  const name = isNarrow
    ? { namePx: width, nameFontPx: FONT_PX * BOLD_WIDTH_FACTOR, nameClass: 'head-name' }
    : { namePx: width - 8, nameFontPx: PAGE_NAME_PX * BOLD_WIDTH_FACTOR, nameClass: 'head-name page-name' };
  const iconPlace = iconPlaceIn(frame, name);
  for (let index = 0; index < lanes.count; index++) {
    const facts = headFacts(frame.scene, nodeAt(lanes, index), time);
    const across = laneX(lanes, nodeAt(lanes, index));
    const [x, y] = rightward ? [edge - width / 2 - 6, top + across - HEADS_PX / 2] : [across, edge - HEADS_PX - 4];
    // A box grows for a long setting, such as an isolation level.
    const settingPx = textWidthPx(settingOf(frame.scene, nodeAt(lanes, index)) ?? '', FONT_PX);
    const grownPx = Math.min(Math.ceil(settingPx), lanes.lanePx);
    // An outer lane may stand in its margin.
    const boxPx = rightward ? width : Math.min(Math.max(width, grownPx), 2 * Math.min(x, lanes.widthPx - x) - 2);
    const subtitlePx = Math.min(Math.max(name.namePx, grownPx), boxPx);
    yield `<rect class="page-box" x="${px(x - boxPx / 2)}" y="${px(y)}" width="${px(boxPx)}" height="${HEADS_PX}" rx="5"/>`;
    yield `${drawContent(frame, index, facts, { ...name, iconPlace, x, top: y, subtitlePx })}\n`;
  }
}

export function drawScreenHeads(frame: HeadsFrame, time: HeadTime, widthPx: number): string {
  const { lanes } = frame;
  const { count, lanePx } = lanes;
  const name =
    lanePx < BOLD_LANE_PX
      ? { namePx: lanePx, nameFontPx: FONT_PX, nameClass: 'head-name narrow' }
      : { namePx: lanePx - 2, nameFontPx: FONT_PX * BOLD_WIDTH_FACTOR, nameClass: 'head-name' };
  const iconPlace = iconPlaceIn(frame, name);
  const heads = Array.from({ length: count }, (_, index) => {
    const x = laneX(lanes, nodeAt(lanes, index));
    // An outer lane can be less than half a lane from the edge of the picture.
    const subtitlePx = Math.min(lanePx, 2 * x, 2 * (widthPx - x));
    return drawScreenHead(frame, index, time, { ...name, iconPlace, x, top: 0, subtitlePx });
  });
  return `${heads.join('')}<path class="head-rule" d="M0 ${HEADS_PX - 0.5}h${px(widthPx)}"/>`;
}

function iconPlaceIn({ scene, lanes }: HeadsFrame, name: Pick<HeadBox, 'namePx' | 'nameFontPx'>): IconPlace {
  return iconPlaceOf(scene, lanes, (takenPx) => fitsIn(name.namePx - takenPx, name.nameFontPx));
}

function drawScreenHead(frame: HeadsFrame, index: number, time: HeadTime, box: HeadBox): string {
  const { scene, lanes } = frame;
  const node = nodeAt(lanes, index);
  const facts = headFacts(scene, node, time);
  const idOf = (member: number): string => scene.columns.nodes[member]!.id;
  const members = nodesAt(lanes, index).toSorted((a, b) => a - b);
  const tooltip = `<title>${xmlText(headTooltip(facts, listText(members.map(idOf))))}</title>`;
  const className = `head ${facts.colour}`.trim();
  return `<g class="${className}" data-node="${xmlText(idOf(node))}">${tooltip}${drawContent(frame, index, facts, box)}</g>`;
}

function drawContent({ scene, lanes }: HeadsFrame, index: number, facts: HeadFacts, box: HeadBox): string {
  const { x, top, namePx, nameFontPx, subtitlePx, iconPlace } = box;
  const names = laneNameLines(scene.columns, lanes, index, fitsIn(namePx, nameFontPx));
  const nameClass = `${box.nameClass} ${facts.colour}`.trim();
  const lines = names.map((name) => ({ className: nameClass, text: fitText(name, namePx, nameFontPx) }));
  const subtitle = headSubtitle(facts, names.join(''), fitsIn(subtitlePx, FONT_PX));
  if (names.length === 1 && subtitle !== '' && iconPlace !== 'above') {
    const className = facts.clock.isWrong ? 'head-role wrong-clock' : 'head-role';
    lines.push({ className, text: fitText(subtitle, Math.max(namePx, subtitlePx), FONT_PX) });
  }
  const baselines = iconPlace === 'above' ? [31] : [16, 30];
  const firstLinePx = textWidthPx(lines[0]!.text, nameFontPx);
  const isBeside = iconPlace === 'beside';
  const iconLeft = x - (isBeside ? firstLinePx + ICON_SPACE_PX : ICON_PX) / 2;
  // The width of a name is an estimate, so a centred name could touch its icon.
  const centred = { x, anchor: 'middle' };
  const places = [isBeside ? { x: iconLeft + ICON_SPACE_PX, anchor: 'start' } : centred, centred];
  const texts = lines.map(
    ({ className, text }, k) =>
      `<text class="${className}" x="${px(places[k]!.x)}" y="${px(top + baselines[k]!)}" text-anchor="${places[k]!.anchor}">${xmlText(text)}</text>`,
  );
  return (iconPlace === 'none' ? '' : drawIcon(facts, iconLeft, top + 3)) + texts.join('');
}

function drawIcon({ icon, colour }: HeadFacts, left: number, top: number): string {
  const className = `head-icon ${colour}`.trim();
  return `<path class="${className}" transform="translate(${px(left)} ${px(top)})" d="${ICON_PATHS[icon]}"/>`;
}
