/** The sequence diagram of a handout. A large one takes the whole width, and continues on further sheets. */
import { shownSentence } from '../../diagram/content/result/sentence';
import { drawSequence } from '../../diagram/sequence/draw/picture';
import type { SvgNode } from '../../diagram/sequence/draw/svg-node';
import { layOutSequence } from '../../diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../diagram/sequence/layout/plan';
import { footBlock } from '../../formats/svg/foot';
import { svgTextOf } from '../../formats/svg/node-text';
import type { SvgNote } from '../../formats/svg/options';
import { px } from '../../formats/svg/xml';
import { causeHighlight } from '../../trace/highlight';
import type { Html } from '../deck';
import type { OpenRun } from '../run/open-run';
import { openSequence } from '../run/open-sequence';
import { letterNodes } from '../../formats/svg/letters';

/** The largest diagram that is legible beside its notes. */
const MAX_COLUMN = { widthPx: 560, heightPx: 900 };
const SHEET_WIDTH_PX = 720;
/** The height of one sheet's rows, relative to its width. It leaves space for the heads and a heading. */
const SHEET_RATIO = 1.1;

/** The rows [from, to), and their vertical extent. */
interface Sheet {
  readonly from: number;
  to: number;
  readonly top: number;
  bottom: number;
}

export function sequenceHtml(name: string, open: OpenRun, columnPx: number, notes: readonly SvgNote[]): Html {
  const { whole, highlightIn, badgesOf, lettersIn } = openSequence(open);
  const narrow = layOutSequence(whole, { widthPx: columnPx });
  const fitsColumn = narrow.widthPx <= MAX_COLUMN.widthPx && narrow.heightPx <= MAX_COLUMN.heightPx;
  const isWide = !fitsColumn || open.run.authored !== undefined;
  const layout = isWide ? layOutSequence(whole, { widthPx: SHEET_WIDTH_PX }) : narrow;
  const cause = open.point === undefined ? undefined : causeHighlight(shownSentence(open.scene)!);
  const step = { highlight: cause && highlightIn(whole, cause), isEnding: cause !== undefined };
  const badges = badgesOf(notes);
  const letters = lettersIn(layout, Infinity, badges);
  const sheets = sheetsOf(layout, isWide ? SHEET_RATIO * layout.widthPx : Infinity);
  const pictures = sheets.map((sheet, k) => {
    const ownBadges = badges.filter(({ row }) => row >= sheet.from && row < sheet.to);
    const nodes = drawSequence(layout, { ...step, badges: ownBadges });
    nodes.splice(-1, 0, ...letterNodes(letters.filter(({ y }) => y >= sheet.top && y < sheet.bottom)));
    const label = k === 0 ? name : `${name}, continued`;
    const foot = footBlock(k === sheets.length - 1 ? open.layOutFoot(layout.widthPx) : undefined, Infinity);
    const footY = layout.headsPx + sheet.bottom - sheet.top;
    const viewBox = `0 0 ${px(layout.widthPx)} ${px(footY + foot.heightPx)}`;
    const className = isWide ? 'p-picture p-whole-width' : 'p-picture';
    return `<svg class="${className}" role="group" aria-label="${label}" viewBox="${viewBox}">${sheetSvg(layout, nodes, sheet)}${foot.draw(footY)}</svg>`;
  });
  return pictures.join('');
}

function sheetsOf({ boxes, headsPx, heightPx }: SequenceLayout, maxPx: number): Sheet[] {
  const sheets: Sheet[] = [{ from: 0, to: 0, top: headsPx, bottom: headsPx }];
  for (const [k, { top, bottom }] of boxes.entries()) {
    const sheet = sheets.at(-1)!;
    if (k > 0 && bottom - sheet.top > maxPx)
      sheets.push({ from: k, to: k + 1, top: Math.min(top, sheet.bottom), bottom });
    else [sheet.to, sheet.bottom] = [k + 1, Math.max(sheet.bottom, bottom)];
  }
  sheets.at(-1)!.bottom = heightPx;
  return sheets;
}

/** A label can be level with the row above it, so each sheet has only its own rows. */
function sheetSvg({ headsPx, widthPx }: SequenceLayout, nodes: readonly SvgNode[], sheet: Sheet): Html {
  const ownRows = (layer: SvgNode): SvgNode =>
    layer.className === 'seq-rows' ? { ...layer, content: layer.content.slice(sheet.from, sheet.to) } : layer;
  const [width, height] = [px(widthPx), px(sheet.bottom - sheet.top)];
  const clip = `y="${headsPx}" width="${width}" height="${height}" viewBox="0 ${px(sheet.top)} ${width} ${height}"`;
  return `${svgTextOf(nodes.slice(-1))}<svg ${clip}>${svgTextOf(nodes.slice(0, -1).map(ownRows))}</svg>`;
}
