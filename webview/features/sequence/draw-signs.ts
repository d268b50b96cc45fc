/** Adds the colours, the result and the highlight to the lines of a picture. */
import type { SequenceResult, SequenceSigns } from '../../../src/diagram/content/sequence/signs';
import { TICK_PX } from '../../../src/diagram/quorums/ticks';
import { padded, unionOf } from './layout/metrics';
import { RING_PAD_PX } from './layout/pack-rows';
import type { LineBox } from './line-boxes';
import type { MermaidPicture } from './mermaid-svg';
import { rect } from './svg-elements';

const HIGHLIGHT_PAD_PX = { x: 4, note: 3, arrow: 1 };
const RADIUS_PX = 6;

/** A highlighted vote, as its line and its lane. */
export type TickRef = readonly [line: number, lane: number];

/** Call once for a picture. */
export function drawSigns(picture: MermaidPicture, lines: readonly LineBox[], signs: SequenceSigns): void {
  if (signs.result !== undefined) drawResult(picture, lines, signs.result);
  for (const [line, colour] of signs.colours.entries())
    if (colour !== '') lines[line]!.group.dataset['colour'] = colour;
}

/** The ring replaces the background that an export has. The ring of a single note lies on its border. */
function drawResult({ heads }: MermaidPicture, lines: readonly LineBox[], result: SequenceResult): void {
  const ringed = result.lines.filter((line) => line !== result.label).map((line) => lines[line]!);
  const isNote = ringed.length === 1 && ringed[0]!.isNote;
  const box = isNote ? ringed[0]! : padded(unionOf(ringed), RING_PAD_PX.x, RING_PAD_PX.y - 1);
  heads.before(rect(`decisive ${result.look}`, box, RADIUS_PX - 2));
  const label = lines[result.label]?.group;
  label?.classList.add('result-label', result.look);
  label?.classList.toggle('hollow', result.isAtCause);
}

/** A line with highlighted ticks has no highlight of its own. */
export function drawHighlight(
  svg: SVGSVGElement,
  lines: readonly LineBox[],
  highlight: readonly number[],
  ticks: readonly TickRef[],
): void {
  for (const box of svg.querySelectorAll('.highlight')) box.remove();
  for (const group of svg.querySelectorAll('.highlighted')) group.classList.remove('highlighted');
  const aboveTints = svg.querySelector(':scope > :not(.partition, .failed)')!;
  for (const index of highlight) {
    const line = lines[index];
    if (line === undefined) continue;
    const votes = ticks.flatMap(([each, lane]) => (each === index ? (line.ticks?.get(lane) ?? []) : []));
    aboveTints.before(
      ...votes.map((tick) => rect('highlight', padded(tick, HIGHLIGHT_PAD_PX.x), TICK_PX + HIGHLIGHT_PAD_PX.x)),
    );
    if (votes.length > 0) continue;
    line.group.classList.add('highlighted');
    aboveTints.before(
      rect('highlight', padded(line, HIGHLIGHT_PAD_PX.x, HIGHLIGHT_PAD_PX[line.isNote ? 'note' : 'arrow']), RADIUS_PX),
    );
  }
}
