/**
 * Glyphs of the event marks, each centred on (0, 0) in a box of about 14 pixels. Every kind has its own shape, so that
 * colour is never the only cue.
 */
import type { Origin } from '../trace/compare/merged';
import { mapKinds } from '../trace/kinds';
import type { EventKind } from '../trace/trace';
import { round } from './round';

/** A path, and the CSS class that determines whether it is filled or outlined. */
export interface Glyph {
  readonly d: string;
  readonly look: 'solid' | 'line' | 'paper';
}

export const GLYPHS: { readonly [K in EventKind]: Glyph } = mapKinds(({ glyph }) => glyph);

/** Variants selected by an event's details: a refused vote, and a tally without a quorum. */
export const REFUSED = 'M-5 -5h10v10h-10zM-2.500 -2.500L2.500 2.500M2.500 -2.500L-2.500 2.500';
export const NOT_REACHED = 'M-6.500 0a6.500 6.500 0 1 0 13 0a6.500 6.500 0 1 0 -13 0zM-3.200 0H3.200';
/** Struck-through variants for a failed operation and for lost writes. */
export const FAILED = `${GLYPHS.return.d}M-3.500 -6L3 6`;
export const WRITES_LOST = `${GLYPHS.disk.d}M-6 -7L6 7M6 -7L-6 7`;
/** The mark of everything that a node does in one step of a story. */
export const DOT = 'M-3.800 0a3.800 3.800 0 1 0 7.600 0a3.800 3.800 0 1 0 -7.600 0z';
/** An ellipsis for simultaneous events that do not fit. */
export const MORE = 'M-4 0h0.01M0 0h0.01M4 0h0.01';
/** A page with a folded corner, for notes pinned to an event. */
export const BADGE = 'M-6.500 -7H6.500V3.500L3 7H-6.500zM-3.500 -3H3.500M-3.500 0.500H3.500';
/** Glyph per origin, for the gutter and for text. Origins without a glyph are not highlighted. */
export const ORIGIN_GLYPHS: { readonly [O in Origin]?: string } = { left: '−', right: '+', changed: '~', moved: '≈' };

/** Returns diagonal hatching for a box at (0, 0). The pattern stays visible in forced-colours mode. */
export function hatching(width: number, height: number, gap: number): string {
  let d = '';
  for (let offset = gap; offset < width + height; offset += gap) {
    const x1 = Math.min(offset, width);
    const y1 = offset - x1;
    const y2 = Math.min(offset, height);
    const x2 = offset - y2;
    if (y1 < height) d += `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  }
  return d;
}
