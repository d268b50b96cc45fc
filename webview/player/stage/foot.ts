/** The clock ruler or the tallies below the diagram of a step. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import type { Foot } from '../../../src/diagram/foot/foot';
import { svgTextOf } from '../../../src/formats/svg/node-text';

export function footTemplate(foot: Foot | undefined, last: number, scale: number): TemplateResult | typeof nothing {
  if (foot === undefined) return nothing;
  const { heightPx, widthPx } = foot;
  const content = guard([foot, last], () => unsafeSVG(svgTextOf(foot.draw(last))));
  return html`<svg class="p-picture p-foot" width=${widthPx * scale} height=${heightPx * scale}
    viewBox="0 0 ${widthPx} ${heightPx}">${content}</svg>`;
}
