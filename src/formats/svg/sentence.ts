/** The bar with the one sentence about the run, below the diagram of an SVG export. */
import { BOLD_WIDTH_FACTOR } from '../../diagram/frame/ruler';
import type { Sentence } from '../../trace/lesson';
import type { FigureBlock } from './figures';
import { wrapText } from './notes';
import { LEFT_PX } from './page';
import { px, xmlText } from './xml';
import { lookOfSentence } from '../../diagram/content/result/sentence';

const LINE_PX = 17;
const PADDING_PX = 7;
const MARGIN_PX = 12;
/** In a wide export, the sentence stays at the left, where a viewer opens it. */
const MAX_WIDTH_PX = 1_200;

export function layOutSentence(sentence: Sentence, pagePx: number): FigureBlock {
  const widthPx = Math.min(pagePx, MAX_WIDTH_PX) - 2 * LEFT_PX;
  const lines = wrapText(sentence.text, (widthPx - 2 * PADDING_PX) / BOLD_WIDTH_FACTOR);
  const barPx = lines.length * LINE_PX + 2 * PADDING_PX;
  const look = lookOfSentence(sentence);
  return {
    heightPx: barPx + MARGIN_PX,
    draw(top) {
      const texts = lines.map((line, k) => {
        const y = top + PADDING_PX + (k + 0.75) * LINE_PX;
        return `<text class="page-sentence ${look}" x="${px(LEFT_PX + widthPx / 2)}" y="${px(y)}">${xmlText(line)}</text>\n`;
      });
      const bar = `<rect class="page-bar ${look}" x="${LEFT_PX}" y="${px(top)}" width="${px(widthPx)}" height="${barPx}" rx="4"/>\n`;
      return bar + texts.join('');
    },
  };
}
