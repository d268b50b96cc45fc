/** Makes space for a foot below a sequence diagram. */
import type { SequenceDiagram } from '../content/sequence/rows';
import type { Fonts } from '../sequence/layout/metrics';
import { layOutSequence } from '../sequence/layout/plan';
import type { SequenceLayout } from '../sequence/layout/plan';
import type { Foot } from './foot';

interface Viewport {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** `plain` is the layout without a foot. Returns undefined if the diagram would scroll, shrink or lose its blocks. */
export function layOutSequenceAbove(
  foot: Foot,
  diagram: SequenceDiagram,
  whole: Viewport,
  plain: SequenceLayout,
  fonts: Fonts,
): { readonly viewport: Viewport; readonly layout: SequenceLayout } | undefined {
  if (plain.excessPx + foot.heightPx > 0 || plain.widthPx > whole.widthPx) return undefined;
  const viewport = { ...whole, heightPx: whole.heightPx - foot.heightPx };
  const layout = layOutSequence(diagram, viewport, fonts);
  const keepsLanes = layout.widthPx <= whole.widthPx && layout.lanes.blocks.length >= plain.lanes.blocks.length;
  return layout.excessPx <= 0 && keepsLanes ? { viewport, layout } : undefined;
}
