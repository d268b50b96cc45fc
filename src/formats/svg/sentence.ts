/** The bar with the one sentence about the run, below the diagram of an SVG export. */
import { BOLD_WIDTH_FACTOR } from '../../diagram/frame/ruler';
import type { SequenceDiagram } from '../../diagram/content/sequence/rows';
import type { Sentence } from '../../trace/lesson';
import type { FigureBlock } from './figures';
import { wrapText } from './notes';
import { LEFT_PX } from './page';
import { px, xmlText } from './xml';
import { lookOfSentence } from '../../diagram/content/result/sentence';

type LineParts = readonly [before: string, marked: string, after: string];

const LINE_PX = 17;
const PADDING_PX = 7;
const MARGIN_PX = 12;
/** In a wide export, the sentence stays at the left, where a viewer opens it. */
const MAX_WIDTH_PX = 1_200;

/** `phrase` is the part of the sentence that names the highlight of the picture. */
export function layOutSentence(
  sentence: Sentence | NonNullable<SequenceDiagram['sentence']>,
  pagePx: number,
  phrase = '',
): FigureBlock {
  const widthPx = Math.min(pagePx, MAX_WIDTH_PX) - 2 * LEFT_PX;
  const lines = wrapText(sentence.text, (widthPx - 2 * PADDING_PX) / BOLD_WIDTH_FACTOR);
  const barPx = lines.length * LINE_PX + 2 * PADDING_PX;
  const look = 'look' in sentence ? sentence.look : lookOfSentence(sentence);
  return {
    heightPx: barPx + MARGIN_PX,
    draw(top) {
      const positionOf = (k: number): string =>
        `x="${px(LEFT_PX + widthPx / 2)}" y="${px(top + PADDING_PX + (k + 0.75) * LINE_PX)}"`;
      const marks = splitAtPhrase(lines, phrase).map((parts, k) => drawPhrase(parts, positionOf(k)));
      const texts = lines.map(
        (line, k) => `<text class="page-sentence ${look}" ${positionOf(k)}>${xmlText(line)}</text>\n`,
      );
      const bar = `<rect class="page-bar ${look}" x="${LEFT_PX}" y="${px(top)}" width="${px(widthPx)}" height="${barPx}" rx="4"/>\n`;
      return bar + marks.join('') + texts.join('');
    },
  };
}

/** The phrase can continue on the next line. */
function splitAtPhrase(lines: readonly string[], phrase: string): LineParts[] {
  let offset = lines.join(' ').indexOf(phrase);
  if (offset < 0) return [];
  return lines.map((line) => {
    const [start, end] = [Math.max(0, offset), Math.max(0, offset + phrase.length)];
    offset -= line.length + 1;
    return [line.slice(0, start), line.slice(start, end), line.slice(end)];
  });
}

/**
 * The viewer's font is unknown, so the highlight is a wide stroke of the phrase in an unfilled copy of its line. The
 * stroked overline gives it a straight upper edge.
 */
function drawPhrase([before, marked, after]: LineParts, position: string): string {
  if (marked === '') return '';
  const spans = `<tspan>${xmlText(before)}</tspan><tspan class="page-phrase">${xmlText(marked)}</tspan><tspan>${xmlText(after)}</tspan>`;
  return `<text class="page-underlay" ${position} aria-hidden="true">${spans}</text>\n`;
}
