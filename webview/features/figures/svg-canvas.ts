/** A layer that collects the shapes and texts of a figure, and renders them as one SVG element. */
import { html, svg } from 'lit';
import type { TemplateResult } from 'lit';
import { isolateRtl } from '../../../src/base/wording/bidi';
import type { Layer } from '../../../src/diagram/frame/layer';
import { pathAt } from '../../../src/diagram/layout/relative-path';
import { round } from '../../../src/diagram/layout/round';

export interface SvgCanvas {
  readonly layer: Layer;
  template(widthPx: number, heightPx: number): TemplateResult;
}

export function createSvgCanvas(): SvgCanvas {
  const paths = new Map<string, string>();
  const texts: TemplateResult[] = [];
  const shape: Layer['path'] = (_key, className, d, x = 0, y = 0) =>
    void paths.set(className, (paths.get(className) ?? '') + pathAt(d, round(x), round(y)));
  return {
    layer: {
      begin() {},
      path: shape,
      glyph: shape,
      text: (_key, className, content, x, y, anchor = 'start') =>
        void texts.push(
          svg`<text class=${className} x=${round(x)} y=${round(y)} text-anchor=${anchor}>${isolateRtl(content)}</text>`,
        ),
      end() {},
    },
    template: (widthPx, heightPx) =>
      html`<svg class="picture" width=${widthPx} height=${heightPx} aria-hidden="true">${[...paths].map(([className, d]) => svg`<path class=${className} d=${d}></path>`)}${texts}</svg>`,
  };
}
