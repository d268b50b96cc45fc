/** Draws the heads of a run's lanes: an icon beside each name, or a coloured box for the service of a span trace. */
import { ICON_PATHS, ICON_PX } from '../../../src/diagram/content/heads/icons';
import type { RunRows } from '../../../src/diagram/content/sequence/rows';
import type { SequenceSigns } from '../../../src/diagram/content/sequence/signs';
import type { Subtitle } from './head-subtitles';
import { LINE_PX, boxAt } from './layout/metrics';
import type { Plan } from './layout/plan';
import { ICON_GAP_PX, headWidthPx } from './layout/spread-lanes';
import type { MermaidPicture } from './mermaid-svg';
import { element, glyphAt, rectAttributes, setAttributes, setText } from './svg-elements';

const SUBTITLE_TOP_PX = 16;
const SUBTITLE_GAP_PX = 4;

/** Returns the subtitles, which a simulation rewrites at each step. */
export function drawIconHeads(
  picture: MermaidPicture,
  texts: RunRows['heads'],
  signs: SequenceSigns,
  { fonts, lanes }: Plan,
): Subtitle[] {
  return picture.lanes.map(({ box, head, text: nameText }, lane) => {
    const [name = '', ...subtitles] = texts[lane]!;
    const { colour, icon } = signs.heads[lane]!;
    const x = lanes.xOf(lane);
    const shiftPx = (ICON_PX + ICON_GAP_PX) / 2;
    nameText.classList.add('name');
    setText(nameText, [name], x + shiftPx, 1);
    box!.replaceWith(
      glyphAt('icon', ICON_PATHS[icon], x - shiftPx - fonts.bold.widthPx(name) / 2, (LINE_PX - ICON_PX) / 2),
    );
    if (colour !== '') head.dataset['colour'] = colour;
    const [text, tooltip] = [element('text', { class: 'subtitle' }), element('title', {})];
    setText(text, subtitles, x, SUBTITLE_TOP_PX);
    head.append(text, tooltip);
    const leftPx = (lane === 0 ? 2 : 1) * (x - lanes.xOf(lane - 1));
    const rightPx = (lane === lanes.count - 1 ? 2 : 1) * (lanes.xOf(lane + 1) - x);
    return { name, text, tooltip, maxPx: Math.min(leftPx, rightPx) - SUBTITLE_GAP_PX };
  });
}

/** `colours` has the name of a CSS variable for each lane. */
export function drawServiceHeads(
  picture: MermaidPicture,
  texts: RunRows['heads'],
  colours: readonly string[],
  { fonts, lanes }: Plan,
): void {
  for (const [lane, { box, text }] of picture.lanes.entries()) {
    const [x, lines] = [lanes.xOf(lane), texts[lane]!];
    setText(text, lines, x, (picture.lanesTop - lines.length * LINE_PX) / 2);
    setAttributes(box!, rectAttributes(boxAt(x, 0, headWidthPx(lines, fonts) + SUBTITLE_GAP_PX, picture.lanesTop)));
    box!.style.stroke = `var(--${colours[lane]})`;
    box!.style.fill = `color-mix(in srgb, ${box!.style.stroke} 22%, var(--ground))`;
  }
}
