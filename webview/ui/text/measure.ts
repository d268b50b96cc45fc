/** Measures and caches text widths in the diagram's font. */
import { fitText } from '../../../src/diagram/layout/labels';
import type { Ruler as DiagramRuler } from '../../../src/diagram/frame/ruler';

export interface Ruler extends DiagramRuler {
  /** Sets the font and clears the cache. */
  reset(font: string): void;
}

const MAX_CACHE_SIZE = 4000;

export function createRuler(): Ruler {
  const context = document.createElement('canvas').getContext('2d');
  const widths = new Map<string, number>();
  let fontPx = 11;

  function widthPx(text: string): number {
    let width = widths.get(text);
    if (width === undefined) {
      width = /\d./.test(text)
        ? widthByTokens(text)
        : (context?.measureText(text).width ?? text.length * fontPx * 0.55);
      if (widths.size > MAX_CACHE_SIZE) widths.clear();
      widths.set(text, width);
    }
    return width;
  }

  /** Measures digits separately, because whole numbers rarely hit the cache. Digits have no kerning or ligatures. */
  function widthByTokens(text: string): number {
    let width = 0;
    for (const token of text.match(/\d|\D+/g) ?? []) width += widthPx(token);
    return width;
  }

  return {
    widthPx,
    fit(text, maxPx) {
      const width = widthPx(text);
      if (width <= maxPx) return text;
      // `fitText` assumes an average font, so correct its estimate with the measured width.
      let budgetPx = maxPx;
      for (let attempt = 0; attempt < 4; attempt++) {
        const fitted = fitText(text, budgetPx, fontPx);
        const actual = widthPx(fitted);
        if (actual <= maxPx || fitted.length <= 2) return fitted;
        budgetPx *= (maxPx / actual) * 0.98;
      }
      return fitText(text, budgetPx * 0.8, fontPx);
    },
    reset(font) {
      widths.clear();
      if (context !== null) context.font = font;
      fontPx = Number(/([\d.]+)px/.exec(font)?.[1] ?? 11);
    },
  };
}
