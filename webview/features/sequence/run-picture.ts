/** Shows the sequence diagram of a run in an SVG element. */
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { paintSvg } from '../../ui/sequence/paint';
import type { Picture } from './sequence-picture';
import { element, setAttributes } from './svg-elements';

/** Reuses the elements of the `previous` picture of a run, because a step changes few of them. */
export function runPicture(layout: SequenceLayout, previous: Picture | undefined): Picture {
  const { boxes, headsPx, heightPx, widthPx } = layout;
  const svg = previous?.layout
    ? previous.svg
    : (element('svg', { class: 'sequence', role: 'presentation' }) as SVGSVGElement);
  setAttributes(svg, { viewBox: `0 0 ${widthPx} ${heightPx}`, width: widthPx, height: heightPx });
  return {
    svg,
    boxes,
    headsPx,
    layout,
    show: (step) => paintSvg(svg, drawSequence(layout, { ...step, opensFolds: true })),
  };
}
