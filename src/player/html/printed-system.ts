/** The picture of a lesson's system in a handout. */
import { ESTIMATED_FONTS } from '../../diagram/sequence/layout/metrics';
import { SYSTEM_NAME, drawSystem } from '../../diagram/system/draw';
import { svgTextOf } from '../../formats/svg/node-text';
import type { Html, Question } from '../deck';
import type { OpenRun } from '../run/open-run';
import { systemOf } from '../run/open-system';

/** The style sheet scales the picture to about 0.8 of this size. */
const SIZE = { widthPx: 480, heightPx: 300 };

/** Returns '' if the lesson opens on its lanes. */
export function systemHtml(open: OpenRun, questions: readonly Pick<Question, 'lastShown'>[]): Html {
  const system = systemOf(open, questions);
  const picture = system && drawSystem(system, ESTIMATED_FONTS, SIZE, 0.8);
  if (picture === undefined) return '';
  const { widthPx, heightPx, viewBox, nodes } = picture;
  const size = `width="${Math.round(widthPx)}" height="${Math.round(heightPx)}" viewBox="${viewBox}"`;
  return `<svg class="p-picture p-system" role="group" aria-label="${SYSTEM_NAME}" ${size}>${svgTextOf(nodes)}</svg>`;
}
